#include "messages/types/protocol/command.hpp"

#include <algorithm>
#include <array>

#include "messages/types/base/limits.hpp"

namespace vigie {
namespace {

using enum Role;
constexpr std::uint16_t everyone = for_everyone;

constexpr std::uint16_t bits(std::uint16_t all) { return all; }
template <class... Roles>
  requires(std::is_same_v<Roles, Role> && ...)
constexpr std::uint16_t bits(Roles... roles) {
  return static_cast<std::uint16_t>(((1u << static_cast<unsigned>(roles)) | ... | 0u));
}

constexpr std::array<CommandInfo, std::variant_size_v<Command>> all = {
    CommandInfo{"unknown", everyone, "", ""},
#define COMMAND(Type, name, needs, roles, does, french) \
  CommandInfo{#name, bits roles, does, french},
#include "messages/types/protocol/commands.inc"
#undef COMMAND
};

// A node below level 10 could not decode the log entry of such a command, and its state would then
// differ from a newer node's, even if that one refuses the command.

bool has_memo_step(const Command& command) {
  const auto* batch = std::get_if<Batch>(&command);
  return batch && std::ranges::any_of(batch->steps, [](const BatchStep& step) {
           return std::holds_alternative<Remember>(step.command);
         });
}

bool has_paragraph(const Command& command) {
  const auto* ask = std::get_if<AskRead>(&command);
  const auto* tell = std::get_if<TellResult>(&command);
  return (ask && ask->question.size() > limits::name_bytes) ||
         (tell && tell->text.size() > limits::name_bytes);
}

}  // namespace

const CommandInfo& command_info(std::size_t number) { return all.at(number); }

ReportId report_of(const FileReport& kept) {
  return std::visit([](const auto& report) { return report.report; }, kept.report);
}

ExamId exam_of(const FileReport& kept) {
  return std::visit([](const auto& report) { return report.exam; }, kept.report);
}

Result<void> check_level(const Command& command, Level level) {
  if (level < Level{10} && has_paragraph(command)) {
    return error_of(Errc::too_large, Why::paragraph_size, {std::to_string(limits::name_bytes)});
  }
  if (level < Level{10} && has_memo_step(command)) {
    return error_of(Errc::level_too_low, Why::needs_level_10,
                    {"remember", std::to_string(level.value)});
  }
  const auto* accept = std::get_if<Accept>(&command);
  const auto* revise = std::get_if<ReviseProtocol>(&command);
  const Checklist answers = accept ? accept->checklist : revise ? revise->checklist : Checklist{};
  if (level < Level{11} && answers != Checklist{}) {
    return error_of(Errc::level_too_low, Why::needs_level_11,
                    {"checklist", std::to_string(level.value)});
  }
  const auto* close = std::get_if<CloseTask>(&command);
  if (level < Level{12} && close && close->same_patient)
    return error_of(Errc::level_too_low, Why::no_proposed_identity);
  const auto* sign = std::get_if<Sign>(&command);
  if (level < Level{12} && sign && sign->countersigns)
    return error_of(Errc::level_too_low, Why::cannot_countersign);
  const auto* complete = std::get_if<AcquisitionComplete>(&command);
  const bool has_dose = complete && !complete->dose.empty();
  const bool has_instructions =
      (accept && !accept->instructions.empty()) || (revise && !revise->instructions.empty());
  if (level >= Level{9} || (!has_dose && !has_instructions)) return {};
  return error_of(Errc::level_too_low, Why::needs_level_9,
                  {has_dose ? "dose" : "instructions", std::to_string(level.value)});
}

ExamId exam_of(const Command& command) {
  return std::visit(
      [](const auto& c) -> ExamId {
        if constexpr (requires { c.exam.id; }) {
          return c.exam.id;
        } else if constexpr (requires { ExamId{c.exam}; }) {
          return c.exam;
        } else {
          return {};
        }
      },
      command);
}

ReportId report_in(const Command& command) {
  return std::visit(
      [](const auto& c) -> ReportId {
        if constexpr (requires { ReportId{c.report}; }) return c.report;
        return {};
      },
      command);
}

}  // namespace vigie
