// The table of what a person can do with an exam. The board sends the actions that are valid now
// to the browser, which draws them, and the consoles take their commands and help from it.
//
// The room still decides. tests/nodes/board/actions_test.cpp checks that the two agree.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/action.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/command.hpp"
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

  /// ExamState::closed for any exam of the archive, even a cancelled one.
  ExamState state() const;
  bool has(replies::Fact fact) const;
  bool has(ExamFlag flag) const { return exam.has(flag); }
  bool has(TaskKind task) const { return exam.has(task); }
  bool has(ExamState wanted) const { return state() == wanted; }
  bool is_hospital() const { return role == Role::requester || role == Role::technologist; }
};

/// A value that the user supplies.
struct FieldDefinition {
  std::string_view key;  ///< the command's member
  replies::FieldKind kind = replies::FieldKind::text;
  std::size_t bytes_max = 0;
  /// The values that are valid now.
  std::vector<std::string> (*options)(const Situation&) = nullptr;
  bool is_optional = false;
  /// If set, the field is asked only when the action's first field has this value.
  std::string_view only_for = {};
  bool is_paragraph = false;  ///< below level 10 it takes only limits::name_bytes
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

using States = Set<ExamState, std::uint32_t>;

/// The states in which the room accepts a command from some roles.
struct Permission {
  Set<Role> roles;
  std::uint32_t states = 0;  ///< States::bits
};

struct ActionDefinition {
  replies::ActionName name;
  CommandNumber command;
  std::vector<Permission> permissions;
  /// What must have happened to the exam, such as the request that the action answers.
  bool (*occasion)(const Situation&) = nullptr;
  /// The rest of the room's rule. An action that would change nothing is not valid either.
  bool (*condition)(const Situation&) = nullptr;
  Json fixed = {};  ///< constant members of the command
  /// Members of the command that repeat what the user was shown.
  Json (*shown)(const Situation&) = nullptr;
  std::vector<FieldDefinition> fields = {};
  bool is_dangerous = false;
  std::vector<ConsoleCommand> console = {};
  bool is_in_allows = true;  ///< see allowed_commands()
  std::vector<ConsoleStep> steps = {};

  bool is_for(Role role) const;
};

/// In the order of the consoles' help. A name occurs at most once for each role.
std::span<const ActionDefinition> action_table();

/// Whether the role has the action in that state or, without one, in any state. This is all that an
/// event lets a client check: the action's other conditions need the exam.
bool permits(replies::ActionName action, Role role, std::optional<ExamState> state = {});

/// The actions that the room accepts now.
std::vector<replies::Action> valid_actions(const Situation& situation);

/// The API's older `allows`: the commands whose permission and occasion hold for one of `roles`, in
/// the order of their numbers, then close_task if there is a task. The room may still refuse them.
std::vector<std::string> allowed_commands(Situation situation, Set<Role> roles);

}  // namespace vigie::presentation
