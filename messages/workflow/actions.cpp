#include "messages/workflow/actions.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace vigie::presentation {
namespace {

replies::ActionField field_of(const FieldDefinition& definition, const Situation& s) {
  replies::ActionField field{std::string(definition.key), definition.kind, definition.bytes_max,
                             definition.is_optional};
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
  const replies::CheckedAction* checked = s.checked(row.name);
  if (row.shown) action.fixed.update(row.shown(s));
  for (const FieldDefinition& definition : row.fields) {
    replies::ActionField field = field_of(definition, s);
    if (action.fields.empty() && checked && !checked->options.empty())
      field.options = checked->options;
    const bool has_options = field.options && !field.options->empty();
    if (definition.options && !definition.is_optional && !has_options) return std::nullopt;
    if (!definition.only_for.empty()) {
      const replies::ActionField& first = action.fields.front();
      field.when = {first.key, std::string(definition.only_for)};
      if (!std::ranges::contains(*first.options, field.when->value)) continue;
    }
    action.fields.push_back(std::move(field));
  }
  return action;
}

}  // namespace

std::string command_name(CommandNumber command) {
  return std::string(command_info(static_cast<std::size_t>(command)).name);
}

const replies::CheckedAction* Situation::checked(replies::ActionName name) const {
  if (!exam.checked) return nullptr;
  const auto found = std::ranges::find(exam.checked->actions, name, &replies::CheckedAction::name);
  return found == exam.checked->actions.end() ? nullptr : &*found;
}

std::vector<replies::Action> valid_actions(const Situation& s) {
  using enum replies::ActionName;
  std::vector<replies::Action> actions;
  for (const ActionDefinition& row : action_table()) {
    const bool needs_details = row.name == ack_protocol || row.name == acquisition_partial ||
                               row.command == CommandNumber::settle_late;
    if ((needs_details && !s.details) || (row.name == read_here && !s.has_local_room)) continue;
    if (!s.checked(row.name)) continue;
    if (std::ranges::contains(actions, row.name, &replies::Action::name)) continue;
    if (auto action = action_of(row, s)) actions.push_back(std::move(*action));
  }
  return actions;
}

}  // namespace vigie::presentation
