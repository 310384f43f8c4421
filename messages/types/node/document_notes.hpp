// When the room sends a report again under another identity, it writes an order_updated note.
// delivery::document_of() derives the ids of CDA documents from these texts: never change them.
#pragma once

#include "messages/types/exam.hpp"

namespace vigie {

/// Below level 11.
inline constexpr char undated_document_note[] = "le document déjà remis est remplacé";
inline constexpr char replaced_document_note[] = "un nouveau document remplace celui déjà remis";
inline constexpr char reissued_document_note[] = "le document non classé est réémis";
inline constexpr char moved_document_note[] = "un nouveau document va au dossier du bon patient";

/// The row went to a chart from which the report is, or has to be, withdrawn.
inline bool is_in_wrong_chart(const Exam& exam, const Delivery& row) {
  if (row.chart == 0 || row.chart > exam.former_charts.size()) return false;
  const FormerChart& chart = exam.former_charts[row.chart - 1u];
  return chart.is_other_person || !chart.has_report;
}

}  // namespace vigie
