// Answers the MLLP listener's exam lookups (ExamLookup) from the room's state.
#pragma once

#include <vector>

#include "actors/core/room/state.hpp"
#include "messages/types/node/exam_lookup.hpp"

namespace vigie::room {

/// The exams that each query means, as ExamLookup says it.
std::vector<std::vector<Exam>> look_up(const State& state, const std::vector<ExamQuery>& queries);

}  // namespace vigie::room
