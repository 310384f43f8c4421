#include "nodes/vigie/text/service_notices.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "messages/support/text.hpp"
#include "messages/workflow/alerts.hpp"
#include "messages/workflow/exam_name.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"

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

std::string local_state_text(const std::string& site, const LocalStatus& status, bool is_active) {
  const std::string since = " depuis " + clock_text(status.since);
  switch (status.state) {
    case LocalState::awaiting:
      return site + " attend" + since + " une CONFIRMATION POUR FONCTIONNER EN AUTONOMIE";
    case LocalState::open:
      if (!is_active) {
        return site + " fonctionne en autonomie" + since + " ; vous êtes dans la salle commune";
      }
      return site + " FONCTIONNE EN AUTONOMIE" + since +
             " : les nouvelles demandes sont traitées ici, dans la salle d'attente locale ; "
             "partagee : la salle commune, telle qu'elle était à " +
             clock_text(status.shared_as_of);
    case LocalState::returning:
      return site + " EST DE NOUVEAU EN SERVICE" + since +
             " : tout passe par la salle commune, sauf les lectures locales en cours ; la salle "
             "locale ferme quand la liaison est stable (ou : rejoindre)";
    case LocalState::closed:
      break;
  }
  return (site.empty() ? "le centre" : site) + " ne fonctionne pas en autonomie";
}

std::string confirmation_text(const replies::LocalRoom& reply) {
  if (reply.steady_in_ms) {
    return fmt::format(
        "salle locale : {} examen(s), {} message(s) HL7 ; liaison jugée stable dans {}",
        reply.exams, reply.stored_messages, duration_in_french(reply.steady_in_ms->value));
  }
  if (reply.state != LocalState::awaiting && !reply.may_confirm.value_or(false)) return {};
  if (reply.may_confirm.value_or(false)) {
    return "vérifiez par téléphone que les autres centres sont bien injoignables, puis confirmer : "
           "les demandes de ses hôpitaux seront lues ici jusqu'au retour de la liaison";
  }
  const std::string names = reply.confirmers ? support::join(*reply.confirmers, ", ") : "";
  return "la confirmation revient à " +
         (names.empty() ? "un chef de site, un chef de garde ou, à défaut, un radiologue du centre"
                        : names);
}

std::string shared_room_summary(const replies::ExamList& list) {
  std::uint32_t all = 0;
  std::vector<std::string> urgent;
  for (const auto& [urgency, by_state] : list.counts) {
    std::uint32_t waiting = 0;
    for (const auto& [state, count] : by_state) {
      all += count;
      if (!is_in_hand(state)) waiting += count;
    }
    if (waiting == 0 || urgency > Urgency::p1) continue;
    urgent.push_back(fmt::format("{} {}", waiting, name_of(urgency)));
  }
  const auto vital = std::ranges::count_if(list.exams, [](const replies::ExamRow& row) {
    return row.urgency > Urgency::p1 && presentation::waiting_urgency(row) == Urgency::p0;
  });
  if (vital > 0) urgent.insert(urgent.begin(), fmt::format("{} d'urgence vitale", vital));
  if (all == 0) return {};
  return fmt::format(
      "salle commune, à la coupure : {} examen{} en cours{} (partagee)", all, all == 1 ? "" : "s",
      urgent.empty() ? "" : ", dont " + support::join(urgent, " et ") + " SANS LECTEUR");
}

std::string exam_row_text(const replies::ExamRow& row) {
  std::string text =
      fmt::format("{} {} {}, {}, {}{}", row.exam, name_of(row.urgency), state_text(row),
                  row.establishment, presentation::exam_name(row), side_text(name_of(row.side)));
  if (row.withheld == replies::Withheld::reason_required) {
    text += ", côté masqué (voir " + row.exam + " --reason MOTIF)";
  }
  for (const auto& change : row.stored_changes.value_or(std::vector<std::string>())) {
    text += ", " + in_french(Group::code, "stored_" + change);
  }
  return text;
}

std::string phone_prompt(const std::string& phone) {
  return "TÉLÉPHONEZ le résultat " + (phone.empty() ? "à l'hôpital" : "au " + phone);
}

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
  const std::string reports =
      is_at_hospital() ? "" : " ; un compte rendu signé est gardé ici (voir aussi : autonomie)";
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

std::vector<ServiceNotices::Line> ServiceNotices::on_status(const replies::Status& status) {
  std::vector<Line> lines;
  if (is_at_hospital()) return lines;
  for (const replies::HospitalAttempts& attempts : status.hospitals_trying) {
    const std::string& name =
        attempts.establishment.empty() ? attempts.feed : attempts.establishment;
    const std::int64_t age_ms = attempts.first_ms.value;
    const std::string reminder = fmt::format("{} {}", name, age_ms / hospital_reminder_ms);
    if (!reported_hospitals_.insert(reminder).second) continue;
    const std::string phone = phone_to_call(place_, attempts.establishment);
    Json row = replies::to_json(attempts);
    if (hospital_named(place_, attempts.establishment)) row["callback_phone"] = phone;
    lines.push_back({row, fmt::format("{}{} ESSAIE D'ENVOYER une demande depuis {} : téléphonez {}",
                                      bell_for(Alert::chime), name, duration_in_french(age_ms),
                                      phone.empty() ? "à l'hôpital" : "au " + phone)});
  }
  return lines;
}

std::string centre_text(const replies::CentreStatus& site, const Place& place) {
  const std::string name = site.site, via = site.via;
  std::string text = name + " : ";
  if (site.in_service) {
    text += via.empty() ? "en service" : "en service, relayé par " + via;
  } else {
    text += "HORS SERVICE, " +
            in_french(Group::service, site.extras.name("service_problem", site.service_problem));
  }
  if (site.closed_posts > 0) text += fmt::format(", postes fermés : {}", site.closed_posts);
  if (site.degraded) text += ", en mode dégradé";
  const std::string phone = phone_of_centre(place, name);
  return phone.empty() ? text : text + ", téléphone " + phone;
}

}  // namespace vigie::cli
