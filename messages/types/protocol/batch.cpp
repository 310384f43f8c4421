#include "messages/types/protocol/batch.hpp"

#include <algorithm>
#include <type_traits>

namespace vigie {

Command command_of(const BatchStep& step) {
  return std::visit([](const auto& command) { return Command(command); }, step.command);
}

std::optional<BatchStep> batch_step(const Command& command) {
  return std::visit(
      []<class C>(const C& one) -> std::optional<BatchStep> {
        if constexpr (std::is_constructible_v<BatchStep::Command, std::in_place_type_t<C>, C>) {
          return BatchStep{one};
        } else {
          return std::nullopt;
        }
      },
      command);
}

std::vector<Command> commands_in(const Command& command) {
  const auto* batch = std::get_if<Batch>(&command);
  if (!batch) return {command};
  std::vector<Command> commands;
  for (const BatchStep& step : batch->steps) commands.push_back(command_of(step));
  return commands;
}

bool has_submit(const Command& command) {
  const auto* batch = std::get_if<Batch>(&command);
  if (!batch) return std::holds_alternative<Submit>(command);
  return std::ranges::any_of(batch->steps, [](const BatchStep& step) {
    return std::holds_alternative<Submit>(step.command);
  });
}

}  // namespace vigie
