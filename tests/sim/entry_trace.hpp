// One line of `--trace` for each entry that a shared or local room applies.
#pragma once

#include <string>

#include "actors/core/room/room.hpp"

namespace vigie::sim {

/// The room, the index, the command with its text or order, the reply and the events.
/// @param state After the entry.
std::string describe_entry(const room::State& state, const Proposal& proposal, const Answer& answer,
                           const room::Effects& effects);

}  // namespace vigie::sim
