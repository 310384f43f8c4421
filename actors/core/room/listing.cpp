#include "actors/core/room/listing.hpp"

#include <algorithm>
#include <array>
#include <tuple>

#include "actors/core/room/idle.hpp"
#include "actors/core/room/rules/levels.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/protocol/request_rank.hpp"

namespace vigie::room {

Urgency listed_urgency(const State& state, const ExamBrief& brief) {
  const bool may_have_cue = brief.has_follow_up && brief.state < ExamState::protocolled;
  return may_have_cue ? waiting_urgency(*state.exams().find(brief.id)) : brief.urgency;
}

std::function<bool(const ExamBrief&)> late_filter(const State& state, const Directory& directory,
                                                  FedTime now) {
  const Rules& rules = directory.rules;
  std::array shortest = {rules.target_p0, rules.target_p1, rules.target_p2, rules.target_p3};
  auto longest = shortest;
  for (const Agreement& agreement : directory.agreements) {
    for (std::size_t urgency = 0; urgency < urgency_count; ++urgency) {
      const Millis target = agreement.targets[urgency];
      if (target > 0_ms) shortest[urgency] = std::min(shortest[urgency], target);
      longest[urgency] = std::max(longest[urgency], target);
    }
  }
  return [=, &state, &directory](const ExamBrief& brief) {
    if (!brief.is_open) return false;
    if (brief.deadline) return brief.deadline < now;
    const auto urgency = static_cast<std::size_t>(brief.urgency);
    const Millis age = now - brief.received_at;
    if (brief.state != ExamState::requested || age <= shortest[urgency]) return false;
    return age > longest[urgency] || is_late(*state.exams().find(brief.id), directory, now);
  };
}

Listing list_exams(const State& state, const std::function<bool(const ExamBrief&)>& matches) {
  using Rank = std::tuple<bool, bool, Urgency, bool, ExamId>;
  std::vector<Rank> ranks;
  Listing listing;
  state.briefs().each([&](const ExamBrief& exam) {
    if (!matches(exam)) return;
    ++listing.counts[static_cast<std::size_t>(exam.state)][static_cast<std::size_t>(exam.urgency)];
    const bool is_finished = !exam.is_open && !exam.has_task;
    const bool needs_person = exam.has_task || exam.is_pinned;
    const bool is_idle = levels::knows_idle_exams(state.scalars().level) &&
                         idle_since(state, exam, state.scalars().at);
    ranks.emplace_back(is_idle, is_finished, listed_urgency(state, exam), !needs_person, exam.id);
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
