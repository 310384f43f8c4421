// The room compares a new exam with its possible twins by numbers and traits
// (actors/core/room/rules/twins.hpp). Only the entry node can read their names and wordings.
#pragma once

#include "actors/core/room/state/state.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::hospital {

/// Sets the `twins` of a Submit, also within a Batch, and of an ImportExams.
/// @param shared If `state` is a local room: the node's copy of the shared one, whose exams only
/// these verdicts make known there.
void compare_with_twins(const room::State& state, const room::State* shared, Command& command);

}  // namespace vigie::hospital
