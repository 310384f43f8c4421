// The reply to QueryKind::kept with the argument `reports:` or `reports:EXAM`.
#pragma once

#include <vector>

#include "messages/replies/exam.hpp"

namespace vigie::replies {

struct StoredExam {
  ExamNumber exam;
  /// Oldest first. They are provisional: another centre may have changed or reported the exam.
  std::vector<ReportRow> reports;
  Extras extras = {};
};

struct StoredExams {
  std::vector<StoredExam> exams;
  Extras extras;
};

}  // namespace vigie::replies
