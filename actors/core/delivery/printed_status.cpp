#include "actors/core/delivery/printed_status.hpp"

#include <algorithm>

#include "actors/core/delivery/report_versions.hpp"
#include "messages/hl7/reports/report.hpp"

namespace vigie::delivery {
namespace {

std::string version_label(const Report& report) {
  return report.version ? "VERSION " + std::to_string(report.version.value) : "PRÉLIMINAIRE";
}

/// The first withdrawal after `report`; nullptr: there is none.
const Report* withdrawal_of(const Exam& exam, const Report& report) {
  const auto found = std::ranges::find_if(exam.reports, [&](const Report& later) {
    return later.kind == ReportKind::withdrawal && later.version > report.version;
  });
  return found == exam.reports.end() ? nullptr : &*found;
}

}  // namespace

PrintedStatus status_as_signed(const Exam& exam, const Report& report) {
  const std::string version = " · " + version_label(report);
  if (!message_outdated_by(report, exam).empty()) {
    return {"SUSPENDU" + version, "SUSPENDU", PrintedTone::danger,
            std::string(hl7::recall_headline), std::string(hl7::recall_explanation)};
  }
  if (report.kind == ReportKind::preliminary) {
    return {"PRÉLIMINAIRE", "PRÉLIMINAIRE", PrintedTone::caution, "COMPTE RENDU PRÉLIMINAIRE",
            "Le compte rendu définitif suivra et pourra en différer."};
  }
  if (report.kind == ReportKind::withdrawal) {
    return {"RETIRÉ" + version, "RETIRÉ", PrintedTone::danger, "COMPTE RENDU RETIRÉ",
            "Ne tenez compte d’aucune version précédente de ce compte rendu."};
  }
  if (is_provisional(exam)) {
    return {"PRÉLIMINAIRE", "PRÉLIMINAIRE", PrintedTone::caution, std::string(provisional_headline),
            std::string(provisional_explanation)};
  }
  if (report.kind == ReportKind::addendum) {
    return {"ADDENDUM" + version,
            {},
            PrintedTone::caution,
            "COMPTE RENDU COMPLÉTÉ PAR UN ADDENDUM",
            "Cette version remplace les précédentes. L’addendum figure en premier."};
  }
  if (before(exam, report).empty()) return {"DÉFINITIF" + version, {}, PrintedTone::plain, {}, {}};
  return {"RECTIFICATIF" + version,
          {},
          PrintedTone::caution,
          "COMPTE RENDU RECTIFICATIF",
          "Cette version annule et remplace les précédentes."};
}

PrintedStatus status_now(const Exam& exam, const Report& report) {
  const ReportVersion newest = newest_version(exam);
  if (newest <= report.version) return status_as_signed(exam, report);
  const std::string refer = "Consultez la version " + std::to_string(newest.value) + ".";
  if (withdrawal_of(exam, report) != nullptr || report.kind == ReportKind::withdrawal) {
    return {"RETIRÉ · " + version_label(report), "RETIRÉ", PrintedTone::danger,
            "COMPTE RENDU RETIRÉ : NE PAS UTILISER", "Ce compte rendu a été retiré. " + refer};
  }
  return {"REMPLACÉ · " + version_label(report), "REMPLACÉ", PrintedTone::danger,
          "VERSION REMPLACÉE : NE PAS UTILISER", "Un compte rendu plus récent existe. " + refer};
}

}  // namespace vigie::delivery
