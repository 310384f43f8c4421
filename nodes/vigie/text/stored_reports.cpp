#include "nodes/vigie/text/stored_reports.hpp"

#include <algorithm>

#include "messages/workflow/labels.hpp"

namespace vigie::cli {
namespace {

constexpr const char* must_call = ", TÉLÉPHONEZ";
constexpr const char* beside_it = " : VOTRE TEXTE EST GARDÉ À CÔTÉ, ";

/// @param call How much they are to call; empty: they need not.
std::string kept_text(const Json& row, const std::string& call, bool works_alone) {
  const bool is_signed = row.value("kind", "") == "signed";
  const bool revises = row.value("revises", false);
  const std::string urgency = row.value("urgency", ""), phone = row.value("callback_phone", "");
  std::string text = row.value("exam", "") + " : ";
  text += is_signed ? "signé" : "compte rendu préliminaire";
  text += ", gardé ici, pas encore transmis";
  const bool goes_preliminary = works_alone && is_signed;
  text += goes_preliminary ? " ; l'hôpital le reçoit comme PRÉLIMINAIRE s'il est joignable"
          : revises        ? " ; l'hôpital a encore L'ANCIEN compte rendu"
          : row.value("follows_preliminary", false) ? " ; l'hôpital n'a que votre préliminaire"
                                                    : " ; l'hôpital n'a rien reçu";
  const bool is_urgent = goes_preliminary || revises || urgency == "p0" || urgency == "p1";
  if (!is_urgent && call.empty()) return text;
  text += is_urgent ? must_call : call;
  if (!phone.empty()) text += " au " + phone;
  const std::string hospital = row.value("establishment", "");
  return hospital.empty() ? text : text + " (" + hospital + ')';
}

/// About a text that lies beside its exam.
std::string what_to_do(const Json& exam) {
  const std::string number = exam.value("exam", ""), state = exam.value("state", "");
  const bool is_final = state == "VALIDATED" || state == "DELIVERED" || state == "CLOSED";
  return is_final ? " ; le compte rendu signé est de " + exam.value("reader", "")
                  : " ; si l'examen est à vous, adopter " + number + " en fait le compte rendu";
}

}  // namespace

std::string late_receipt_text(const std::string& standing, bool has_local_room) {
  if (standing.ends_with("_preliminary")) return "l'hôpital l'a reçu comme PRÉLIMINAIRE";
  if (standing.ends_with("_final")) return "l'hôpital l'a reçu comme DÉFINITIF";
  return has_local_room || standing == "late_unsure"
             ? "l'hôpital a pu le recevoir comme PRÉLIMINAIRE"
             : "l'hôpital ne l'a pas";
}

std::string signed_text(const std::string& exam, const Answer& answer, bool has_local_room) {
  if (answer.code == Errc::stale) {
    return exam + beside_it + late_receipt_text("late", has_local_room) + " (voir " + exam + ')';
  }
  const std::string more = text_of(answer.reason, Language::french);
  return "compte rendu signé : " + exam + (more.empty() ? "" : " ; " + more);
}

std::string filed_text(const Json& row, const Json& exam, bool has_local_room) {
  const std::string number = row.value("exam", "");
  if (exam.empty()) {
    return number + " : clos entre-temps, VOTRE TEXTE EST GARDÉ À PART, " +
           late_receipt_text("late", has_local_room) + " ; chef de garde : rouvrir " + number;
  }
  const std::string there = number + " : enregistré (voir " + number + ")";
  for (const Json& report : exam.value("reports", Json::array())) {
    if (report.value("report", "") != row.value("report", "")) continue;
    if (report.value("kind", "") != "late") {
      const Json all = exam.value("deliveries", Json::array());
      if (all.empty()) return there;
      const bool is_there = std::all_of(all.begin(), all.end(), [](const Json& one) {
        return one.value("state", "") == "acked";
      });
      return number +
             (is_there ? " : transmis à l'hôpital" : " : enregistré, en cours d'envoi à l'hôpital");
    }
    const std::string standing = presentation::report_standing(exam, report);
    return number + beside_it + late_receipt_text(standing, has_local_room) + " (voir " + number +
           ')' + what_to_do(exam);
  }
  const bool is_replaced =
      row.value("kind", "") == "preliminary" && !exam.value("reports", Json::array()).empty();
  if (!is_replaced) return there;
  return number + " : votre texte préliminaire est remplacé par celui d'après (voir " + number +
         ")";
}

bool has_report(const Json& exam, const std::string& report) {
  const Json all = exam.value("reports", Json::array());
  return std::any_of(all.begin(), all.end(),
                     [&](const Json& one) { return one.value("report", "") == report; });
}

bool has_text(const Json& exam, const std::string& author, const Draft& draft) {
  const Json all = exam.value("reports", Json::array());
  return std::any_of(all.begin(), all.end(), [&](const Json& one) {
    const bool is_enough = one.value("kind", "") != "preliminary" || draft.word == "preliminaire";
    return is_enough && one.value("author", "") == author && one.value("text", "") == draft.text;
  });
}

std::vector<Json> StoredReports::elsewhere(const std::string& site) const {
  std::vector<Json> rows;
  for (const auto& [report, known] : kept_) {
    if (known.first != site) rows.push_back(known.second);
  }
  return rows;
}

std::string StoredReports::call_about(const Json& row) const {
  if (row.value("kind", "") != "signed") return {};
  const auto known = critical_.find(row.value("report", ""));
  if (known == critical_.end()) return " ; si c'est un résultat critique, TÉLÉPHONEZ";
  return known->second ? must_call : "";
}

bool StoredReports::has_signed(const std::string& exam) const {
  return std::any_of(kept_.begin(), kept_.end(), [&](const auto& one) {
    const Json& row = one.second.second;
    return row.value("exam", "") == exam && row.value("kind", "") == "signed";
  });
}

std::vector<StoredReports::Saying> StoredReports::take(const std::string& site, const Json& reply,
                                                       bool works_alone) {
  std::vector<Saying> said;
  std::map<std::string, std::pair<std::string, Json>> now;
  for (const Json& row : reply.value("kept", Json::array())) {
    const std::string report = row.value("report", "");
    now[report] = {site, row};
    if (kept_.contains(report)) continue;
    said.push_back({"kept", row, kept_text(row, call_about(row), works_alone)});
  }
  for (auto& [report, known] : kept_) {
    if (now.contains(report)) continue;
    if (known.first != site) {
      now[report] = known;
      continue;
    }
    const std::string exam = known.second.value("exam", "");
    said.push_back({"filed",
                    {{"exam", exam}, {"report", report}, {"kind", known.second.value("kind", "")}},
                    {}});
  }
  kept_ = std::move(now);
  return said;
}

}  // namespace vigie::cli
