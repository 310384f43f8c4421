#include "actors/core/room/listing.hpp"

#include <algorithm>
#include <tuple>

#include "actors/core/room/levels.hpp"
#include "messages/types/limits.hpp"

namespace vigie::room {

bool awaits_report(const Exam& exam) {
  return is_open(exam) || has_task(exam, TaskKind::new_report);
}

Listing list_exams(const State& state, const std::function<bool(const Exam&)>& matches) {
  using Rank = std::tuple<bool, Urgency, bool, ExamId>;
  std::vector<Rank> ranks;
  Listing listing;
  for (const auto& [id, slot] : state.exams().slots()) {
    const Exam& exam = slot.record;
    if (!matches(exam)) continue;
    ++listing.counts[static_cast<std::size_t>(exam.state)][static_cast<std::size_t>(exam.urgency)];
    const bool is_finished = !is_open(exam) && exam.tasks.empty();
    const bool needs_person = !exam.tasks.empty() || has(exam.flags, ExamFlag::pinned);
    ranks.emplace_back(is_finished, exam.urgency, !needs_person, id);
  }
  listing.matching = ranks.size();
  const std::size_t listed = std::min(ranks.size(), limits::hand_over_count);
  const auto end = ranks.begin() + static_cast<std::ptrdiff_t>(listed);
  if (end != ranks.end() && levels::lists_most_urgent(state.scalars().level)) {
    std::partial_sort(ranks.begin(), end, ranks.end());
  }
  for (auto at = ranks.begin(); at != end; ++at) listing.exams.push_back(std::get<ExamId>(*at));
  return listing;
}

}  // namespace vigie::room
