// Selects the exams of a list that cannot show all of them. Queries and the hand-over of the duty
// use the same selection, so a duty head is never required to have seen an exam that was not
// listed.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "actors/core/room/state/state.hpp"

namespace vigie::room {

/// waiting_urgency(), without decoding an ordinary exam.
Urgency listed_urgency(const State& state, const ExamBrief& brief);

struct Listing {
  std::vector<ExamId> exams;  ///< at most limits::hand_over_count
  std::size_t matching = 0;   ///< listed or not
  ExamCounts counts{};        ///< of all matching exams
};

/// is_late() for briefs. It decodes a request only if the answer depends on its agreement.
std::function<bool(const ExamBrief&)> late_filter(const State& state, const Directory& directory,
                                                  FedTime now);

/// The exams for which `matches` holds, by id. If they are too many, the most urgent ones in order
/// of urgency; exams that need no more work follow, and idle ones come last. Cost: one pass over
/// the briefs.
Listing list_exams(const State& state, const std::function<bool(const ExamBrief&)>& matches);

}  // namespace vigie::room
