// What the log says of a change of the directory: who made it, how much, and each key of it.
#pragma once

#include "messages/types/command.hpp"
#include "messages/types/directory.hpp"

namespace vigie::actors {

/// Could it change the directory?
bool concerns_directory(const Command& command);

/// @param proposal Which made `now` of `before`.
void note_directory(const Directory& before, const Directory& now, const Proposal& proposal);

}  // namespace vigie::actors
