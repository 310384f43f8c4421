#include "actors/core/room/rules/instructions.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"

namespace vigie::room {
namespace {

/// A working feed acknowledges within this time, so a P0's revision costs it no call.
constexpr Millis feed_answer_time = 5_s;
constexpr Millis call_length_max = 10_min;

bool is_enough(const Instruction& instruction, ReceivedVia via) {
  return instruction.is_pending() &&
         (!instruction.needs_person || via >= ReceivedVia::acknowledged);
}

bool was_shown(const Instruction& instruction, std::uint32_t through) {
  return through == 0 || instruction.number <= through;
}

ReceivedVia via_sender(Role role) {
  if (role == Role::node || role == Role::gateway) return ReceivedVia::feed;
  return role == Role::assistant ? ReceivedVia::phoned : ReceivedVia::acknowledged;
}

ReceivedVia via_screen(const AckInstructions& command) {
  return command.only_opened ? ReceivedVia::opened : ReceivedVia::acknowledged;
}

bool is_acked_by(const Instruction& instruction, Role role, const AckInstructions& command,
                 std::uint32_t through) {
  return instruction.to == role && was_shown(instruction, through) &&
         is_enough(instruction, via_screen(command));
}

/// Tells a sender who has omitted `through` that an instruction is still pending.
Answer with_rest(Answer answer, const Attempt& ctx, const Exam& exam,
                 const AckInstructions& command) {
  const auto is_left = [&](const Instruction& one) {
    return is_acked_by(one, ctx.role, command, 0);
  };
  if (command.through == 0 && std::ranges::any_of(exam.to_hospital, is_left))
    explain(answer, Why::newer_item);
  return answer;
}

void receive(Context& ctx, Exam& exam, Instruction& instruction, ReceivedVia via) {
  instruction.via = via;
  instruction.received_by = via == ReceivedVia::feed ? PersonId{} : ctx.by;
  instruction.received_at = ctx.at;
  if (instruction.kind != InstructionKind::protocol) return;
  // A caller asks what was injected. A confirmation on screen does not say it.
  if (instruction.needs_person && via == ReceivedVia::acknowledged &&
      exam.ready_at >= instruction.at) {
    note(ctx, exam, EventKind::acquisition_reported,
         "réalisé avant que le retrait de l'injection soit lu");
    open_task(ctx, exam, TaskKind::unapproved_scan, ctx.rules().task);
  }
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  const bool must_confirm = hospital && hospital->protocol_ack;
  if (!must_confirm || via >= ReceivedVia::acknowledged)
    exam.protocol_acked = exam.protocol_version;
}

/// An instruction is no longer pending. The task stays if it has another cause.
void close_call_if_unneeded(Context& ctx, Exam& exam) {
  if (!is_protocol_missing(exam)) close_task(ctx, exam, TaskKind::call_technologist);
}

bool is_protocol_filed(const Exam& exam, const Instruction& instruction) {
  bool is_sent = false;
  for (const Delivery& row : exam.deliveries) {
    if (row.version != protocol_message) continue;
    if (row.state != DeliveryState::acked || row.issued_at < instruction.at) return false;
    is_sent = true;
  }
  return is_sent;
}

/// The receipt that the ledger or the messages show.
ReceivedVia shown_receipt(const Exam& exam, const Instruction& instruction) {
  if (instruction.kind == InstructionKind::protocol && is_protocol_filed(exam, instruction))
    return ReceivedVia::feed;
  const auto message = std::ranges::find(exam.messages, instruction.message, &ExamMessage::id);
  const bool is_read = message != exam.messages.end() && !is_unread(exam, *message);
  return is_read ? ReceivedVia::opened : ReceivedVia::nothing;
}

/// Phoning this pending instruction would no longer be of use.
bool is_obsolete(const Exam& exam, const Instruction& instruction) {
  const bool is_cancelled_by_hospital = exam.state == ExamState::cancelled && exam.cancel_asked_at;
  // After the scan, the hospital must still learn that it may have injected against the protocol.
  if (instruction.needs_person) return is_cancelled_by_hospital && !has_begun(exam);
  switch (instruction.kind) {
    case InstructionKind::protocol:
    case InstructionKind::more_images:
      return stage_of(exam) >= ExamState::ready;
    case InstructionKind::question:
      return stage_of(exam) >= ExamState::protocolled;
    case InstructionKind::hold:
      return !is_open(exam);
    case InstructionKind::resume:
      // A requester who was told that the reading is held waits for news until the report.
      if (instruction.to == Role::requester && exam.ready_at && exam.ready_at <= instruction.at)
        return !is_open(exam);
      // The exam has gone on without it.
      return stage_of(exam) >= ExamState::ready || exam.first_image_at > instruction.at;
    case InstructionKind::cancellation:
    case InstructionKind::second_opinion:
      return false;
    case InstructionKind::message:
      return instruction.to == Role::technologist && !is_open(exam) &&
             exam.state_since > instruction.at;
  }
  return false;
}

/// A hospital that was told to wait must be told to go on. @return False if no hold has ended.
bool end_lifted_hold(Context& ctx, Exam& exam) {
  const Instruction* found = find_instruction(exam, InstructionKind::hold);
  if (!found || exam.state == ExamState::held || is_ended_unread(exam.state)) return false;
  const Instruction hold = *found;
  std::erase(exam.to_hospital, hold);
  if (hold.is_pending()) exam.lifted_hold = hold.number;
  // It may still be obeying an earlier hold.
  const auto resumed = static_cast<std::uint8_t>(EventKind::exam_resumed);
  const bool is_repeated = std::ranges::count(exam.timeline, resumed, &TimelineItem::event) > 1;
  if (!hold.is_pending() || is_repeated) instruct(ctx, exam, {InstructionKind::resume, hold.to});
  return true;
}

/// The caller has read out a hold that was lifted during the call.
bool has_phoned_lifted_hold(const Attempt& ctx, const Exam& exam, const RecordCall& call) {
  const bool awaits_scan =
      exam.state == ExamState::protocolled || exam.state == ExamState::acquiring;
  if (!awaits_scan || find_instruction(exam, InstructionKind::resume)) return false;
  const bool is_assumed = call.through == 0 && levels::assumes_nothing_seen(ctx.level());
  const bool was_listed = exam.lifted_hold != 0 && (is_assumed || exam.lifted_hold <= call.through);
  return was_listed && std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
           return static_cast<EventKind>(item.event) == EventKind::exam_resumed &&
                  ctx.state.scalars().at - item.at <= call_length_max;
         });
}

}  // namespace

void instruct(Context& ctx, Exam& exam, Instruction wanted) {
  if (!levels::tracks_instructions(ctx.level())) return;
  wanted.number = before_first_instruction + ++exam.instructions_issued;
  wanted.follows_pending =
      levels::assumes_nothing_seen(ctx.level()) && has_pending_instruction(exam);
  std::erase_if(exam.to_hospital, [&](const Instruction& one) {
    if (wanted.kind == InstructionKind::hold && one.kind == InstructionKind::resume) return true;
    return one.kind == wanted.kind && one.message == wanted.message;
  });
  wanted.by = ctx.by;
  wanted.at = ctx.at;
  exam.to_hospital.push_back(std::move(wanted));
}

void instruct_hold(Context& ctx, Exam& exam, const std::string& reason) {
  const bool is_hospitals_own = ctx.role == Role::node;
  if (is_hospitals_own || exam.parent) return;
  const bool has_protocol = stage_of(exam) >= ExamState::protocolled;
  const bool stops_scan = has_protocol && stage_of(exam) < ExamState::ready;
  instruct(ctx, exam,
           {InstructionKind::hold, stops_scan ? Role::technologist : Role::requester, reason,
            has_protocol});
}

void instruct_cancellation(Context& ctx, Exam& exam, const std::string& reason) {
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  if (!hospital || !hospital->recipients.empty() || stage_of(exam) != ExamState::protocolled)
    return;
  instruct(ctx, exam, {InstructionKind::cancellation, Role::technologist, reason});
}

const Instruction* find_instruction(const Exam& exam, InstructionKind kind) {
  const auto& all = exam.to_hospital;
  const auto found = std::ranges::find(all.rbegin(), all.rend(), kind, &Instruction::kind);
  return found == all.rend() ? nullptr : &*found;
}

bool has_pending_instruction(const Exam& exam) {
  return std::ranges::any_of(exam.to_hospital, &Instruction::is_pending);
}

FedTime call_due(const Exam& exam, const Instruction& instruction, const Rules& rules) {
  if (instruction.needs_person) return instruction.at;
  if (exam.urgency != Urgency::p0) return instruction.at + rules.protocol_ack;
  const bool goes_by_feed =
      instruction.kind == InstructionKind::protocol &&
      std::ranges::contains(exam.deliveries, protocol_message, &Delivery::version);
  return instruction.at + (goes_by_feed ? std::min(feed_answer_time, rules.protocol_ack) : 0_ms);
}

FedTime first_call_due(const Exam& exam, const Rules& rules) {
  FedTime first;
  for (const Instruction& one : exam.to_hospital) {
    if (!one.is_pending()) continue;
    const FedTime due = call_due(exam, one, rules);
    if (!first || due < first) first = due;
  }
  return first;
}

bool has_overdue_instruction(const Context& ctx, const Exam& exam) {
  const FedTime due = first_call_due(exam, ctx.rules());
  return due && due <= ctx.at;
}

bool would_receive(const Attempt& ctx, const Exam& exam, InstructionKind kind) {
  const Instruction* found = find_instruction(exam, kind);
  return found && is_enough(*found, via_sender(ctx.role));
}

void receive_from_sender(Context& ctx, Exam& exam, InstructionKind kind) {
  if (!would_receive(ctx, exam, kind)) return;
  receive(ctx, exam, *std::ranges::find(exam.to_hospital, kind, &Instruction::kind),
          via_sender(ctx.role));
  close_call_if_unneeded(ctx, exam);
}

void receive_by_phone(Context& ctx, Exam& exam, const std::string& to, std::uint32_t through) {
  const std::uint32_t seen = instructions_seen(ctx, exam, through);
  for (Instruction& one : exam.to_hospital) {
    if (!one.is_pending() || !was_shown(one, seen)) continue;
    receive(ctx, exam, one, ReceivedVia::phoned);
    one.told = to;
  }
}

void update_instructions(Context& ctx, Exam& exam) {
  if (is_moved(exam)) return;  // the shared room goes on with it
  bool has_ended_one = end_lifted_hold(ctx, exam);
  for (Instruction& one : exam.to_hospital) {
    const ReceivedVia via = shown_receipt(exam, one);
    if (via == ReceivedVia::nothing || !is_enough(one, via)) continue;
    receive(ctx, exam, one, via);
    mention(ctx, exam, EventKind::instructions_received);
    has_ended_one = true;
  }
  const auto is_dropped = [&](const Instruction& one) {
    return one.is_pending() && is_obsolete(exam, one);
  };
  has_ended_one |= std::erase_if(exam.to_hospital, is_dropped) > 0;
  if (has_overdue_instruction(ctx, exam)) {
    open_task(ctx, exam, TaskKind::call_technologist, ctx.rules().task);
  } else if (has_ended_one) {
    close_call_if_unneeded(ctx, exam);
  }
}

Refusal check(const Attempt& ctx, const AckInstructions& command) {
  const Exam& exam = *ctx.exam;
  const std::uint32_t seen = instructions_seen(ctx, exam, command.through, ctx.role);
  const auto is_acked = [&](const auto& one) { return is_acked_by(one, ctx.role, command, seen); };
  if (std::ranges::any_of(exam.to_hospital, is_acked)) return {};
  return with_rest(done_again(exam), ctx, exam, command);
}

Answer on_ack_instructions(Context& ctx, const AckInstructions& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  const std::uint32_t seen = instructions_seen(ctx, exam, command.through, ctx.role);
  for (Instruction& one : exam.to_hospital) {
    if (is_acked_by(one, ctx.role, command, seen)) receive(ctx, exam, one, via_screen(command));
  }
  record(ctx, exam, EventKind::instructions_received);
  close_call_if_unneeded(ctx, exam);
  return with_rest(done(exam), ctx, exam, command);
}

Refusal check(const Attempt& ctx, const RecordCall& command) {
  const Exam& exam = *ctx.exam;
  if (!is_reason(command.to)) return refuse(Errc::bad_value, Why::callee_size);
  if (is_uninvolved_reader(ctx, exam)) return refuse(Errc::not_holder);
  const bool is_needed = has_pending_instruction(exam) ||
                         has_task(exam, TaskKind::call_technologist) ||
                         has_phoned_lifted_hold(ctx, exam, command);
  return is_needed ? Refusal{} : done_again(exam);
}

Answer on_record_call(Context& ctx, const RecordCall& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  receive_by_phone(ctx, exam, command.to, command.through);
  if (has_phoned_lifted_hold(ctx, exam, command))
    instruct(ctx, exam, {InstructionKind::resume, Role::technologist});
  const Instruction* revision = find_instruction(exam, InstructionKind::protocol);
  const bool has_newer_protocol = revision && revision->is_pending();
  if (!has_newer_protocol && is_protocol_missing(exam)) {
    exam.protocol_acked = exam.protocol_version;
    record(ctx, exam, EventKind::protocol_acked, std::to_string(exam.protocol_version));
  }
  note(ctx, exam, EventKind::instructions_received, command.to);
  record(ctx, exam, EventKind::instructions_received);
  close_task(ctx, exam, TaskKind::call_technologist);
  const bool is_assumed = command.through == 0 && levels::assumes_nothing_seen(ctx.level());
  return is_assumed && has_pending_instruction(exam) ? done_in_part(exam, Why::newer_item)
                                                     : done(exam);
}

}  // namespace vigie::room
