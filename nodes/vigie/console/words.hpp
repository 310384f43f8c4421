// The commands that several consoles share. Those about one exam come from the action table
// (messages/workflow/actions.hpp): their roles, help and arguments.
#pragma once

#include <functional>
#include <variant>
#include <vector>

#include "messages/replies/action.hpp"
#include "messages/types/protocol/command.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/console/command_table.hpp"

namespace vigie::cli {

using replies::ActionName;
using ActionHandler = std::function<void(const TypedLine&, const Result<Command>&)>;

/// The shared commands of `role`. Each parses its line and passes the result to `handler`.
/// @param place Must outlive the table.
/// @param on_roster Gets the commands that name a shift, which cannot be parsed without the current
/// roster. If unset, they are left out.
CommandTable action_commands(Role role, const Place& place, const ActionHandler& handler,
                             const LineHandler& on_roster = {});

/// A command that the console parses itself, with the word and help of the action's ConsoleStep.
TableRow step_command(ActionName action, const LineHandler& handler, std::string_view variant = {});

/// The word that is typed for one of the action's choices.
std::string action_word(ActionName action, std::string_view choice);

/// Parses a line that begins with one of the shared commands of `role`.
/// @param place Its directory must be known.
/// @errors bad_value: what is missing or unknown, in French.
Result<Command> command_in(const TypedLine& line, Role role, const Place& place,
                           const std::vector<Shift>& roster = {});

/// Null for an error or another command.
template <class C>
const C* command_as(const Result<Command>& parsed) {
  return parsed ? std::get_if<C>(&*parsed) : nullptr;
}

}  // namespace vigie::cli
