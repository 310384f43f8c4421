// The forms of what a person can do with an exam. The board sends the browser those whose check in
// the room passes, and the consoles take their commands and help from the same table.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/action.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {

/// One exam, as a node has shown it to one user.
struct Situation {
  const replies::ExamRow& exam;
  /// Null for a row of a list, which lacks the actions and choices that only the details determine.
  const replies::ExamDetail* details;
  const Directory& directory;
  std::string_view user;  ///< person_label()
  Role role = Role::none;
  bool has_local_room = false;  ///< the user's centre has one

  /// Null unless the node says that its check passes.
  const replies::CheckedAction* checked(replies::ActionName name) const;
};

/// A value that the user supplies.
struct FieldDefinition {
  std::string_view key;  ///< the command's member
  replies::FieldKind kind = replies::FieldKind::text;
  std::size_t bytes_max = 0;
  std::vector<std::string> (*options)(const Situation&) = nullptr;
  bool is_optional = false;
  /// If set, the field is asked only when the action's first field has this value.
  std::string_view only_for = {};
};

/// How an action is typed in a console: the word, the exam's number, then the fields in order.
struct ConsoleCommand {
  std::string_view word, arguments, meaning;
  /// If set, the value of the action's first field, which is then not typed.
  std::string_view choice = {};
  Set<Role> except = {};  ///< roles that have the action, but not this word
};

/// A command that one console parses itself, because it depends on what that console has shown: the
/// open exam, a draft, a change to acknowledge.
struct ConsoleStep {
  std::string_view usage, meaning;
  std::string_view variant = {};  ///< distinguishes the steps of one action
};

constexpr Set<Role> by(auto... roles) { return Set<Role>::of(roles...); }

struct ActionDefinition {
  replies::ActionName name;
  CommandNumber command;
  Json fixed = {};  ///< constant members of the command
  /// Members of the command that repeat what the user was shown.
  Json (*shown)(const Situation&) = nullptr;
  std::vector<FieldDefinition> fields = {};
  bool is_dangerous = false;
  std::vector<ConsoleCommand> console = {};
  std::vector<ConsoleStep> steps = {};
};

/// In the order of the consoles' help. `cancel` has a row for each of its two words.
std::span<const ActionDefinition> action_table();
std::string command_name(CommandNumber command);

/// The actions that the room accepts now.
std::vector<replies::Action> valid_actions(const Situation& situation);

// action_outline.cpp
/// Whether the role can ever have the action in that state or, without one, in any state.
bool permits(replies::ActionName action, Role role, std::optional<ExamState> state = {});
/// The API's older `allows`: the commands whose permission and occasion hold for one of `roles`, in
/// the order of their numbers, then close_task if there is a task. The room may still refuse them.
std::vector<std::string> allowed_commands(Situation situation, Set<Role> roles);

}  // namespace vigie::presentation
