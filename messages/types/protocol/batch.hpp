// Access to the commands inside a Batch (command.hpp).
#pragma once

#include <optional>
#include <vector>

#include "messages/types/protocol/command.hpp"

namespace vigie {

Command command_of(const BatchStep& step);
/// Nothing: a batch cannot hold that command.
std::optional<BatchStep> batch_step(const Command& command);
/// Copies of a Batch's commands, in order; for any other command, a copy of itself.
std::vector<Command> commands_in(const Command& command);
/// True for a Submit, and for a Batch that holds one.
bool has_submit(const Command& command);

}  // namespace vigie
