#include "nodes/vigie/text/stored_reports.hpp"

#include <algorithm>
#include <utility>

#include "messages/workflow/labels.hpp"

namespace vigie::cli {
namespace {

constexpr const char* must_call = ", TÉLÉPHONEZ";
constexpr const char* beside_it = " : VOTRE TEXTE EST GARDÉ À CÔTÉ, ";

/// @param call How much they are to call; empty: they need not.
std::string unforwarded_text(const replies::KeptReport& row, const std::string& call,
                             bool works_alone) {
  const bool is_signed = row.kind == replies::KeptKind::signed_;
  const bool revises = row.revises;
  const std::string& phone = row.callback_phone;
  std::string text = row.exam + " : ";
  text += is_signed ? "signé" : "compte rendu préliminaire";
  text += ", gardé ici, pas encore transmis";
  const bool is_signed_alone = works_alone && is_signed;
  text += is_signed_alone && !row.withheld
              ? " ; l'hôpital le reçoit comme PRÉLIMINAIRE s'il est joignable"
          : revises                 ? " ; l'hôpital a encore L'ANCIEN compte rendu"
          : row.follows_preliminary ? " ; l'hôpital n'a que votre préliminaire"
                                    : " ; l'hôpital n'a rien reçu";
  const bool is_urgent =
      is_signed_alone || revises || row.urgency == Urgency::p0 || row.urgency == Urgency::p1;
  if (!is_urgent && call.empty()) return text;
  text += is_urgent ? must_call : call;
  if (!phone.empty()) text += " au " + phone;
  const std::string& hospital = row.establishment;
  return hospital.empty() ? text : text + " (" + hospital + ')';
}

/// About a text that lies beside its exam.
std::string what_to_do(const replies::ExamRow& exam) {
  return is_final(exam.state)
             ? " ; le compte rendu signé est de " + exam.reader
             : " ; si l'examen est à vous, adopter " + exam.exam + " en fait le compte rendu";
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

std::string forwarded_text(const replies::KeptReport& row, const replies::ExamDetail& exam,
                           bool has_local_room) {
  const std::string& number = row.exam;
  if (exam.exam.empty()) {
    return number + " : clos entre-temps, VOTRE TEXTE EST GARDÉ À PART, " +
           late_receipt_text("late", has_local_room) + " ; chef de garde : rouvrir " + number;
  }
  const std::string there = number + " : enregistré (voir " + number + ")";
  for (const auto& report : exam.reports) {
    if (report.report != row.report) continue;
    if (report.held) return number + " : texte NON ENVOYÉ, à renvoyer (voir " + number + ')';
    if (report.kind != ReportKind::late) {
      auto texts = exam.deliveries;
      std::erase_if(texts, [](const auto& one) { return !one.version && !one.preliminary; });
      if (texts.empty()) return there;
      const bool is_there = std::ranges::all_of(texts, [](const auto& delivery) {
        return delivery.state == replies::DeliveryStatus::acked;
      });
      return number +
             (is_there ? " : transmis à l'hôpital" : " : enregistré, en cours d'envoi à l'hôpital");
    }
    const std::string standing = presentation::report_standing(exam, report);
    return number + beside_it + late_receipt_text(standing, has_local_room) + " (voir " + number +
           ')' + what_to_do(exam);
  }
  const bool is_replaced = row.kind == replies::KeptKind::preliminary && !exam.reports.empty();
  if (!is_replaced) return there;
  return number + " : votre texte préliminaire est remplacé par celui d'après (voir " + number +
         ")";
}

bool has_report(const replies::ExamDetail& exam, ReportId report) {
  return std::ranges::contains(exam.reports, report, &replies::ReportRow::report);
}

bool has_text(const replies::ExamDetail& exam, const std::string& author, const Draft& draft) {
  const auto is_region = [&](const replies::RegionRow& one) {
    return one.author == author && one.text == draft.text;
  };
  if ((exam.submitted || is_final(exam.state)) && std::ranges::any_of(exam.regions, is_region))
    return true;
  return std::ranges::any_of(exam.reports, [&](const replies::ReportRow& one) {
    if (one.drafted_by == author && (one.draft == draft.text || one.text == draft.text))
      return true;
    const bool is_enough =
        one.kind != ReportKind::preliminary || draft.word == "preliminaire" || exam.submitted;
    return is_enough && !one.held && one.author == author && one.text == draft.text;
  });
}

std::vector<replies::KeptReport> StoredReports::elsewhere(const std::string& site) const {
  std::vector<replies::KeptReport> rows;
  for (const auto& [report, known] : stored_) {
    if (known.site != site) rows.push_back(known.report);
  }
  return rows;
}

std::string StoredReports::call_about(const replies::KeptReport& row) const {
  if (row.kind != replies::KeptKind::signed_) return {};
  const auto known = critical_.find(row.report);
  if (known == critical_.end()) return " ; si c'est un résultat critique, TÉLÉPHONEZ";
  return known->second ? must_call : "";
}

bool StoredReports::has_signed(const std::string& exam) const {
  return std::any_of(stored_.begin(), stored_.end(), [&](const auto& one) {
    const replies::KeptReport& row = one.second.report;
    return row.exam == exam && row.kind == replies::KeptKind::signed_;
  });
}

std::vector<StoredReports::Notice> StoredReports::take(const std::string& site,
                                                       const replies::KeptReports& reply,
                                                       bool works_alone) {
  std::vector<Notice> notices;
  std::map<ReportId, Stored> now;
  for (const replies::KeptReport& row : reply.kept) {
    now[row.report] = {site, row};
    if (stored_.contains(row.report)) continue;
    notices.push_back({row, false, unforwarded_text(row, call_about(row), works_alone)});
  }
  for (const auto& [report, known] : stored_) {
    if (known.site != site) now.emplace(report, known);
    if (!now.contains(report)) notices.push_back({known.report, true});
  }
  stored_ = std::move(now);
  return notices;
}

}  // namespace vigie::cli
