#include "messages/types/protocol/command.hpp"

#include <array>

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

}  // namespace

const CommandInfo& command_info(std::size_t number) { return all.at(number); }

ReportId report_of(const FileReport& kept) {
  return std::visit([](const auto& report) { return report.report; }, kept.report);
}

ExamId exam_of(const FileReport& kept) {
  return std::visit([](const auto& report) { return report.exam; }, kept.report);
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
