// The status of a report version, as its PDF shows it.
#pragma once

#include <string>

#include "actors/core/delivery/printed_report.hpp"
#include "messages/types/exam.hpp"

namespace vigie::delivery {

struct PrintedStatus {
  std::string label;      ///< on every page
  std::string watermark;  ///< empty for a report that is final and current
  PrintedTone tone = PrintedTone::plain;
  std::string headline, explanation;  ///< of a notice on the first page; empty: none
};

PrintedStatus status_as_signed(const Exam& exam, const Report& report);
/// The same, unless a later version replaces, completes or withdraws `report`.
PrintedStatus status_now(const Exam& exam, const Report& report);

}  // namespace vigie::delivery
