// I30. The commands say what is an instruction and what is a receipt; the room's own functions for
// instructions are not used.
#include <algorithm>
#include <optional>

#include "tests/sim/safety_rules.hpp"

namespace vigie::sim {
namespace {

bool is_hospital_user(Role role) { return role == Role::requester || role == Role::technologist; }

/// What a successful command tells the hospital.
std::optional<InstructionKind> instruction_in(const Command& command, Role sender,
                                              const Exam& exam) {
  if (std::holds_alternative<ReviseProtocol>(command)) return InstructionKind::protocol;
  if (std::holds_alternative<AskInfo>(command)) return InstructionKind::question;
  if (std::holds_alternative<WantImages>(command)) return InstructionKind::more_images;
  if (std::holds_alternative<Hold>(command) && sender != Role::node && !exam.parent)
    return InstructionKind::hold;
  const auto* message = std::get_if<PostMessage>(&command);
  if (message && is_hospital_user(message->to) && !is_hospital_user(sender))
    return InstructionKind::message;
  return std::nullopt;
}

/// Whether this command can be the receipt that the instruction now shows.
/// @param is_assumed_seen A command without `through` covers it (T76).
bool explains_receipt(const Command& command, Role sender, const Instruction& one,
                      bool is_assumed_seen) {
  const auto covers = [&](std::uint32_t through) {
    return through == 0 ? is_assumed_seen : one.number <= through;
  };
  if (const auto* call = std::get_if<RecordCall>(&command))
    return one.via == ReceivedVia::phoned && covers(call->through);
  if (const auto* ack = std::get_if<AckInstructions>(&command)) {
    return sender == one.to && covers(ack->through) &&
           one.via == (ack->only_opened ? ReceivedVia::opened : ReceivedVia::acknowledged);
  }
  if (const auto* close = std::get_if<CloseTask>(&command))
    return close->task == TaskKind::call_technologist;
  if (std::holds_alternative<DeliveryResult>(command))
    return one.kind == InstructionKind::protocol && one.via == ReceivedVia::feed;
  if (std::holds_alternative<AckProtocol>(command)) return one.kind == InstructionKind::protocol;
  if (std::holds_alternative<ProvideInfo>(command)) return one.kind == InstructionKind::question;
  return one.kind == InstructionKind::message && sender == one.to;
}

/// A P0's feed has a few seconds to acknowledge a protocol.
Millis time_before_call(const Exam& exam, const Instruction& one, const Rules& rules) {
  if (one.needs_person) return 0_ms;
  if (exam.urgency != Urgency::p0) return rules.protocol_ack;
  return one.kind == InstructionKind::protocol ? 5_s : 0_ms;
}

}  // namespace

SafetyRules::BeforeCommand SafetyRules::before_command(const room::State& state,
                                                       const Proposal& proposal) {
  const Exam* exam = state.exams().find(state.resolve(exam_of(proposal.command)));
  if (!exam || state.scalars().level < Level{12} || has(exam->flags, ExamFlag::moved)) return {};
  const room::Session* sender = state.sessions().find(proposal.session);
  return {sender ? sender->role : Role::node,
          exam->id,
          exam->state,
          exam->state_since,
          exam->instructions,
          exam->to_hospital};
}

void SafetyRules::check_instruction_is_recorded(const LedgerRules::Entry& entry,
                                                const BeforeCommand& before) {
  const Exam* exam = entry.state.exams().find(before.exam);
  if (!exam || entry.answer.code != Errc::ok || entry.answer.duplicate) return;
  const auto kind = instruction_in(entry.command, before.role, *exam);
  if (!kind) return;
  count(SafetyCase::local_instruction, entry.state.local_room() != 0);
  const auto added = std::ranges::find_if(exam->to_hospital, [&](const Instruction& one) {
    return one.kind == kind && one.is_pending() &&
           std::ranges::count(before.instructions, one.number, &Instruction::number) == 0;
  });
  if (added == exam->to_hospital.end())
    return fail("I30", std::string(name_of(entry.command)) + " left no pending instruction",
                entry.state, exam->id);
  const bool withdraws_injection = kind == InstructionKind::protocol &&
                                   exam->instructions == no_injection_text &&
                                   before.protocol_text != no_injection_text;
  const bool is_late_hold =
      kind == InstructionKind::hold && exam->held_from >= ExamState::protocolled;
  count(SafetyCase::injection_withdrawn, withdraws_injection);
  if ((withdraws_injection || is_late_hold) && !added->needs_person)
    fail("I30", "a withdrawn injection or a late hold needs no person", entry.state, exam->id);
}

void SafetyRules::check_receipts(const LedgerRules::Entry& entry, const BeforeCommand& before) {
  const Exam* exam = entry.state.exams().find(before.exam);
  if (!exam) return;
  const bool has_moved_on = exam->state != before.state ||
                            exam->state_since != before.state_since ||
                            exam->first_image_at == entry.state.scalars().at;
  for (const Instruction& old : before.instructions) {
    if (!old.is_pending()) continue;
    const auto now = std::ranges::find_if(exam->to_hospital, [&](const Instruction& one) {
      return one.kind == old.kind && one.message == old.message;
    });
    if (now == exam->to_hospital.end()) {
      if (!has_moved_on) fail("I30", "a pending instruction was dropped", entry.state, exam->id);
      continue;
    }
    count(SafetyCase::instruction_filed, now->via == ReceivedVia::feed);
    count(SafetyCase::instruction_opened, now->via == ReceivedVia::opened);
    count(SafetyCase::instruction_acknowledged, now->via == ReceivedVia::acknowledged);
    count(SafetyCase::instruction_phoned, now->via == ReceivedVia::phoned);
    const bool is_oldest = std::ranges::none_of(before.instructions, [&](const Instruction& one) {
      return one.is_pending() && one.to == old.to && one.number < old.number;
    });
    const bool is_assumed_seen = is_oldest || entry.state.scalars().level < Level{13};
    if (!now->is_pending() && !explains_receipt(entry.command, before.role, *now, is_assumed_seen))
      fail("I30", std::string(name_of(entry.command)) + " counts as a receipt", entry.state,
           exam->id);
  }
}

void SafetyRules::check_call_task(const room::State& state, const Exam& exam) {
  const FedTime now = state.scalars().at;
  const bool has_unfired_deadlines = !state.due().empty() && state.due().begin()->first <= now;
  if (has(exam.flags, ExamFlag::moved) || has_unfired_deadlines) return;
  for (const Instruction& one : exam.to_hospital) {
    if (one.needs_person && (one.via == ReceivedVia::feed || one.via == ReceivedVia::opened))
      fail("I30", "an instruction counts as received, and no person confirmed it", state, exam.id);
    if (!one.is_pending() || now < one.at + time_before_call(exam, one, state.directory().rules))
      continue;
    count(SafetyCase::instruction_overdue, true);
    if (std::ranges::count(exam.tasks, TaskKind::call_technologist, &Task::kind) == 0)
      fail("I30", "an overdue instruction has no call task", state, exam.id);
  }
}

}  // namespace vigie::sim
