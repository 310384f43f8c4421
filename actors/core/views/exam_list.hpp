// QueryKind::exams, in two steps. The first needs the room and is short. The second formats up to
// 1,000 rows, which takes tens of milliseconds, and can run on another thread.
#pragma once

#include <string>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/action.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::views {

struct ListedExam {
  Exam exam;
  Disclosure disclosure = Disclosure::hidden;
  std::optional<replies::CheckedActions> checked = {};

  /// False also for the stand-in of a closed exam, which has no patient.
  bool shows_patient() const {
    return disclosure == Disclosure::clinical && exam.state != ExamState::closed;
  }
};

struct ExamList {
  std::vector<ListedExam> rows;  ///< at most limits::hand_over_count
  std::size_t matching = 0;      ///< listed or not
  ExamCounts counts{};           ///< of all matching exams
};

/// Cost: one pass over the room's briefs, and a copy of each listed exam.
/// @errors bad_value: `filter` is not one of those in messages/README.md.
Result<ExamList> select_exams(const View& view, const std::string& filter, const Viewer& viewer);

/// Of `view.state` it reads only the scalars.
Json exam_list_json(const View& view, const ExamList& list, const Viewer& viewer);

}  // namespace vigie::views
