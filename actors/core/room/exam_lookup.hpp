// Answers the MLLP listener's exam lookups (ExamLookup) from the room's state.
#pragma once

#include <vector>

#include "actors/core/room/state.hpp"
#include "messages/types/node/exam_lookup.hpp"

namespace vigie::room {

/// The exams that each query means, as ExamLookup says it. The rule of Batch repeats these lookups,
/// so a change to what they find needs a new level.
std::vector<std::vector<Exam>> look_up(const State& state, const std::vector<ExamQuery>& queries);

/// A checksum of what an HL7 message's plan depends on: the exams, their states and their orders.
Bits128 fingerprint(const std::vector<std::vector<Exam>>& found);

}  // namespace vigie::room
