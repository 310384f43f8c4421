#include "nodes/vigie/text/service_notices.hpp"

#include <utility>

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/offer.hpp"

namespace vigie::cli {
namespace {

constexpr Millis no_centre_after{5'000};  // longer than a failover
constexpr std::int64_t hospital_reminder_ms = 300'000;

std::string phone_of_centre(const Place& place, const std::string& name) {
  const Site* site = place.directory ? place.directory->site_named(name) : nullptr;
  return site ? site->phone : std::string();
}

std::string duration_in_french(std::int64_t ms) {
  return ms < 120'000 ? std::to_string(ms / 1000) + " s" : std::to_string(ms / 60'000) + " min";
}

}  // namespace

bool ServiceNotices::is_at_hospital() const {
  return place_.client.role == Role::requester || place_.client.role == Role::technologist;
}

std::string ServiceNotices::phone_advice() const {
  if (!is_at_hospital()) return {};
  const std::string phone = phone_of_centre(place_, centre_);
  return " ; vos demandes n'arrivent pas à la garde : TÉLÉPHONEZ" +
         (phone.empty() ? "" : " au " + phone);
}

std::string ServiceNotices::on_connection(const client::ConnectionNews& news, BootTime now) {
  const bool is_cut_off = !cut_off_since_.empty();
  if (news.up) {
    centre_ = news.site;
    failed_centres_.clear();
    disconnected_at_ = {};
    const bool was_silent = std::exchange(is_cut_centre_silent_, false);
    return is_cut_off && !was_silent ? std::string() : "connecté à " + news.site;
  }
  if (failed_centres_.empty() && !centre_.empty() && !is_cut_off) disconnected_at_ = now;
  const bool loses_cut_centre = is_cut_off && news.site == centre_ && news.is_silent();
  if (loses_cut_centre && !std::exchange(is_cut_centre_silent_, true)) disconnected_at_ = now;
  const Why why = news.reason.reason.why;
  const bool is_repeated = !failed_centres_.insert(news.site).second;
  if ((is_cut_off || is_repeated) && why != Why::key_revoked) return {};
  // The full text asks whether the key is in the directory, and a centre has accepted it.
  if (why == Why::no_answer && !centre_.empty()) return news.site + " : pas de réponse";
  return news.site + " : " + text_of(news.reason, Language::french);
}

std::string ServiceNotices::on_centre_news(const std::string& site, const CentreNews& news) {
  if (news.has_leader) {
    // The local room's own notice says when the centre stops working alone.
    const bool is_back = on_attached() && news.local.room == 0;
    return is_back ? site + " est de nouveau en service" : std::string();
  }
  if (!cut_off_since_.empty()) return {};
  cut_off_since_ = clock_text(news.since);
  if (news.local.state == LocalState::open) return {};  // the local room has its own notice
  const std::string reports = is_at_hospital() ? "" : " ; un compte rendu signé est gardé ici";
  return bell_for(Alert::chime) + site + " EST COUPÉ des autres centres depuis " + cut_off_since_ +
         " : l'affichage date de ce moment, rien n'est enregistré" + reports + phone_advice();
}

bool ServiceNotices::on_attached() {
  reported_hospitals_.clear();
  return !std::exchange(cut_off_since_, {}).empty();
}

std::string ServiceNotices::on_tick(BootTime now) {
  if (!disconnected_at_ || now - disconnected_at_ < no_centre_after) return {};
  disconnected_at_ = {};
  return bell_for(Alert::chime) + "AUCUN CENTRE NE RÉPOND" + phone_advice();
}

std::vector<ServiceNotices::Line> ServiceNotices::on_status(const Json& status) {
  std::vector<Line> lines;
  if (is_at_hospital()) return lines;
  for (Json row : status.value("hospitals_trying", Json::array())) {
    const std::string hospital = row.value("establishment", "");
    const std::string name = hospital.empty() ? row.value("feed", "") : hospital;
    const auto age_ms = row.value("first_ms", std::int64_t{0});
    const std::string reminder = name + ' ' + std::to_string(age_ms / hospital_reminder_ms);
    if (!reported_hospitals_.insert(reminder).second) continue;
    name_phone(row, place_);
    const std::string phone = row.value("callback_phone", "");
    lines.push_back({row, bell_for(Alert::chime) + name + " ESSAIE D'ENVOYER une demande depuis " +
                              duration_in_french(age_ms) + " : téléphonez" +
                              (phone.empty() ? " à l'hôpital" : " au " + phone)});
  }
  return lines;
}

std::string centre_text(const Json& site, const Place& place) {
  const std::string name = site.value("site", ""), via = site.value("via", "");
  std::string text = name + " : ";
  if (site.value("in_service", false)) {
    text += via.empty() ? "en service" : "en service, relayé par " + via;
  } else {
    text += "HORS SERVICE, " + in_french(Group::service, site.value("service_problem", ""));
  }
  const int closed = site.value("closed_posts", 0);
  if (closed > 0) text += ", postes fermés : " + std::to_string(closed);
  if (site.value("degraded", false)) text += ", en mode dégradé";
  const std::string phone = phone_of_centre(place, name);
  return phone.empty() ? text : text + ", téléphone " + phone;
}

}  // namespace vigie::cli
