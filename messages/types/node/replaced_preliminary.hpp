#pragma once

#include "messages/types/base/limits.hpp"
#include "messages/types/exam.hpp"

namespace vigie {

/// A later preliminary report has replaced it, and lacks some of its words. The exam keeps it only
/// so that the final report can quote them (T75): it is not shown or sent.
inline bool is_replaced_preliminary(const Report& text) {
  return text.kind == ReportKind::preliminary && text.settled && text.basis.is_set &&
         !text.basis.is_inferred;
}

/// They leave half of the list to the texts that follow.
inline bool has_space_for_replaced(const Exam& exam) {
  return exam.reports.size() < limits::reports_per_exam / 2;
}

}  // namespace vigie
