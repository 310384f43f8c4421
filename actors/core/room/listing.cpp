#include "actors/core/room/listing.hpp"

#include <algorithm>
#include <tuple>

#include "actors/core/room/levels.hpp"
#include "messages/types/limits.hpp"

namespace vigie::room {

bool is_late(const State& state, const ExamBrief& brief, const Directory& directory, FedTime now) {
  if (!brief.is_open) return false;
  if (brief.deadline) return brief.deadline < now;
  return brief.state == ExamState::requested &&
         is_late(*state.exams().find(brief.id), directory, now);
}

Listing list_exams(const State& state, const std::function<bool(const ExamBrief&)>& matches) {
  using Rank = std::tuple<bool, Urgency, bool, ExamId>;
  std::vector<Rank> ranks;
  Listing listing;
  state.briefs().each([&](const ExamBrief& exam) {
    if (!matches(exam)) return;
    ++listing.counts[static_cast<std::size_t>(exam.state)][static_cast<std::size_t>(exam.urgency)];
    const bool is_finished = !exam.is_open && !exam.has_task;
    const bool needs_person = exam.has_task || exam.is_pinned;
    ranks.emplace_back(is_finished, exam.urgency, !needs_person, exam.id);
  });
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
