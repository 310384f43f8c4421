#include "tests/sim/entry_trace.hpp"

#include <format>
#include <utility>

#include "actors/core/room/rules/local_room.hpp"
#include "tests/sim/hospital_orders.hpp"

namespace vigie::sim {
namespace {

std::string describe_order(const Request& order) {
  return std::format(" order={}/{} {} record={}", order.establishment.value, order.key.number,
                     to_string(ordered_in(order)), order.patient_key.high);
}

std::string describe_import(const ImportExams& import) {
  std::string line;
  for (const std::string& record : import.records) {
    const auto transfer = room::read_transfer(record);
    if (!transfer) continue;
    for (const Exam& exam : transfer->exams)
      line += std::format(" [{}{}]", exam.id.value, describe_order(exam.request));
  }
  return line;
}

template <class C>
std::string describe_arguments(const C& command) {
  std::string line;
  if constexpr (requires { command.exam.key.number; }) {
    if (!command.exam.id) line += " order=" + command.exam.key.number;
  }
  if constexpr (requires { command.side_check; }) {
    line += std::format(" {:?} report={} revision={}", command.text, command.report.value,
                        command.revision);
    if constexpr (requires { command.kind; }) line += std::format(" {}", name_of(command.kind));
  } else if constexpr (std::is_same_v<C, Submit>) {
    for (const Request& order : command.requests) line += describe_order(order);
  } else if constexpr (std::is_same_v<C, Amend>) {
    line +=
        std::format("{} {}", describe_order(command.request), name_of(command.assessment.impact));
  } else if constexpr (std::is_same_v<C, DeliveryResult>) {
    line += std::format(" {}/{} outcome={}", command.version.value, command.recipient,
                        std::to_underlying(command.outcome));
  } else if constexpr (std::is_same_v<C, ImportExams>) {
    line += describe_import(command);
  }
  return line;
}

}  // namespace

std::string describe_entry(const room::State& state, const Proposal& proposal, const Answer& answer,
                           const room::Effects& effects) {
  const auto arguments = [](const auto& one) { return describe_arguments(one); };
  const auto* forwarded = std::get_if<FileReport>(&proposal.command);
  const room::Session* session = state.sessions().find(proposal.session);
  const PersonId sender = forwarded ? forwarded->author : session ? session->person : PersonId{};
  std::string line =
      std::format("{} {} {} exam={} by={}{} -> {}", state.local_room() ? "local" : "shared",
                  state.scalars().index.value, name_of(proposal.command),
                  exam_of(proposal.command).value, sender.value,
                  forwarded ? std::visit(arguments, forwarded->report)
                            : std::visit(arguments, proposal.command),
                  errc_name(answer.code));
  for (const Event& event : effects.events)
    line += std::format(", {} {} {}", name_of(event.kind), event.exam.value, event.text);
  return line;
}

}  // namespace vigie::sim
