// A client has only the node's reply, not the room. Most rules need no more than the exam's state,
// flags and tasks. For the others the node adds `facts` (actors/core/views/exam_facts.cpp).
#include "messages/workflow/actions.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "messages/types/limits.hpp"
#include "messages/types/person_label.hpp"
#include "messages/workflow/risks.hpp"

namespace vigie::presentation {
namespace {

/// The user reads the exam, or has signed a version of its report.
bool is_users_exam(const Situation& s) {
  if (s.exam.reader == s.user) return true;
  if (!s.details || !is_final(s.exam.state)) return false;
  return std::ranges::any_of(s.details->reports, [&](const replies::ReportRow& report) {
    const Person* signer = s.directory.person(report.author_id);  // may have been renamed since
    const std::string name = signer ? person_label(s.directory, *signer) : report.author;
    return name == s.user && is_version(report.kind);
  });
}

/// For an older node, which sends no facts. In doubt an action is offered, and the room decides.
bool is_likely(const Situation& s, replies::Fact fact) {
  using enum replies::Fact;
  ExamState stage = s.exam.state;
  if (stage == ExamState::held) stage = s.exam.ready_at ? ExamState::ready : ExamState::requested;
  switch (fact) {
    case regulated:
      return stage >= ExamState::protocolled;
    case acquisition_begun:
      return stage >= ExamState::acquiring;
    case images_complete:
      return stage >= ExamState::ready;
    case question_open:
      return s.details ? open_question(*s.details).has_value() : stage == ExamState::needs_info;
    case withdrawn:
      return s.has(TaskKind::new_report);
    case wrote_version:
      return is_final(stage) && is_users_exam(s);
    case claimed_as_regulator:
    case claimed_as_assistant:
    case last_reader:
    case deliverable:
    case reopenable:
      return true;
    default:
      return false;
  }
}

/// The room refuses these from the staff of another hospital, whatever role they act in.
bool speaks_for_hospital(CommandNumber command) {
  using enum CommandNumber;
  constexpr CommandNumber all[] = {
      cancel,       provide_info, acquisition_started, acquisition_complete,
      ack_protocol, set_urgency,  ack_critical,        hand_over,
      ack_change};
  return std::ranges::count(all, command) > 0;
}

/// What the room checks before a command's own rule.
bool is_authorised(const Situation& s, CommandNumber command) {
  // The local room decides on this one, so the shared room's duty and level do not apply.
  if (command == CommandNumber::read_here) return !s.has(replies::Fact::other_hospital);
  if (s.role == Role::duty_head && s.has(replies::Fact::off_duty)) return false;
  if (command >= CommandNumber::ack_change && s.has(replies::Fact::below_level_9)) return false;
  return !s.has(replies::Fact::other_hospital) ||
         !(s.is_hospital() || speaks_for_hospital(command));
}

bool has_permission(const ActionDefinition& row, Role role, ExamState state) {
  return std::ranges::any_of(row.permissions, [&](const Permission& permission) {
    return permission.roles.contains(role) && States{permission.states}.contains(state);
  });
}

bool is_permitted(const ActionDefinition& row, const Situation& s, ExamState state) {
  return has_permission(row, s.role, state) && (!row.occasion || row.occasion(s));
}

std::string command_name(CommandNumber command) {
  return std::string(command_info(static_cast<std::size_t>(command)).name);
}

replies::ActionField field_of(const FieldDefinition& definition, const Situation& s) {
  replies::ActionField field{std::string(definition.key), definition.kind, definition.bytes_max,
                             definition.is_optional};
  if (definition.is_paragraph && !s.has(replies::Fact::takes_paragraphs))
    field.max_bytes = limits::name_bytes;
  // A thousand rows would each repeat the readers' names.
  if (definition.options && (s.details || definition.kind != replies::FieldKind::reader)) {
    field.options = definition.options(s);
  }
  // New instructions replace the old ones.
  if (s.details && field.key == "instructions") field.value = s.details->instructions;
  return field;
}

/// Nothing if a required field has no valid value.
std::optional<replies::Action> action_of(const ActionDefinition& row, const Situation& s) {
  replies::Action action{row.name, command_name(row.command), row.fixed, {}, row.is_dangerous};
  if (row.shown) action.fixed.update(row.shown(s));
  for (const FieldDefinition& definition : row.fields) {
    replies::ActionField field = field_of(definition, s);
    const bool has_options = field.options && !field.options->empty();
    if (definition.options && !definition.is_optional && !has_options) return std::nullopt;
    if (!definition.only_for.empty()) {
      const replies::ActionField& first = action.fields.front();
      field.when = {first.key, std::string(definition.only_for)};
      if (std::ranges::count(*first.options, field.when->value) == 0) continue;
    }
    action.fields.push_back(std::move(field));
  }
  return action;
}

}  // namespace

ExamState Situation::state() const {
  return details && details->archived.value_or(false) ? ExamState::closed : exam.state;
}

bool Situation::has(replies::Fact fact) const {
  return exam.facts ? std::ranges::count(*exam.facts, fact) > 0 : is_likely(*this, fact);
}

bool ActionDefinition::is_for(Role role) const {
  return std::ranges::any_of(permissions,
                             [&](const Permission& one) { return one.roles.contains(role); });
}

bool permits(replies::ActionName action, Role role, std::optional<ExamState> state) {
  return std::ranges::any_of(action_table(), [&](const ActionDefinition& row) {
    return row.name == action && (state ? has_permission(row, role, *state) : row.is_for(role));
  });
}

std::vector<replies::Action> valid_actions(const Situation& s) {
  std::vector<replies::Action> actions;
  for (const ActionDefinition& row : action_table()) {
    if (!is_permitted(row, s, s.state()) || !is_authorised(s, row.command)) continue;
    if (row.condition && !row.condition(s)) continue;
    if (auto action = action_of(row, s)) actions.push_back(std::move(*action));
  }
  return actions;
}

std::vector<std::string> allowed_commands(Situation s, Set<Role> roles) {
  std::set<CommandNumber> commands;
  for (int number = 1; number < role_count; ++number) {
    s.role = static_cast<Role>(number);
    if (!roles.contains(s.role) || (s.role == Role::reader && !is_users_exam(s))) continue;
    for (const ActionDefinition& row : action_table()) {
      if (row.is_in_allows && is_permitted(row, s, s.exam.state)) commands.insert(row.command);
    }
  }
  std::vector<std::string> names;
  for (const CommandNumber command : commands) names.push_back(command_name(command));
  if (!s.exam.tasks.empty()) names.push_back(command_name(CommandNumber::close_task));
  return names;
}

}  // namespace vigie::presentation
