// The instructions of an exam that both rooms have (T41, T57). Of each kind the newer one stands.
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/instructions.hpp"

namespace vigie::room {
namespace {

/// Otherwise the hospital would be told to go on, although nobody has lifted the hold.
void join_hold(Context& ctx, const Exam& exam, const Instruction& hold) {
  const bool is_lifted = std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
    return item.event == static_cast<std::uint8_t>(EventKind::exam_resumed) && item.at > hold.at;
  });
  if (is_lifted || stage_of(exam) >= ExamState::ready) return;
  const PersonId sender = std::exchange(ctx.by, hold.by);
  (void)obey(ctx, Hold{exam.id, hold.text});
  ctx.by = sender;
}

/// The hospital was last told to go on, but this room's hold stands.
void repeat_hold(Context& ctx, Exam& exam) {
  const Instruction* hold = find_instruction(exam, InstructionKind::hold);
  if (hold && !hold->is_pending())
    instruct(ctx, exam, {hold->kind, hold->to, hold->text, hold->needs_person});
}

bool is_pending_withdrawal(const Instruction& one) { return one.is_pending() && one.needs_person; }

/// If the two rooms gave different protocols, this room's stands, and the duty head has a conflict.
/// A withdrawn injection is phoned meanwhile.
bool applies_here(const Context& ctx, const Exam& exam, const Instruction& theirs) {
  if (theirs.kind == InstructionKind::message)
    return std::ranges::contains(exam.messages, theirs.message, &ExamMessage::id);
  if (theirs.kind != InstructionKind::protocol || is_pending_withdrawal(theirs)) return true;
  return theirs.text == protocol_text(ctx.directory(), exam);
}

bool supersedes(const Instruction& theirs, const Instruction& ours) {
  if (is_pending_withdrawal(ours) && !theirs.needs_person) return false;
  return theirs.at > ours.at || (theirs.at == ours.at && ours.is_pending() && !theirs.is_pending());
}

/// @return False if the exam already has that instruction, or a newer one.
bool join_instruction(Exam& exam, Instruction theirs) {
  const auto ours = std::ranges::find_if(exam.to_hospital, [&](const Instruction& one) {
    return one.kind == theirs.kind && one.message == theirs.message;
  });
  if (ours != exam.to_hospital.end()) {
    if (!supersedes(theirs, *ours)) return false;
    exam.to_hospital.erase(ours);
  }
  theirs.number = before_first_instruction + ++exam.instructions_issued;
  exam.to_hospital.push_back(std::move(theirs));
  return true;
}

}  // namespace

void join_instructions(Context& ctx, Exam& exam, const Exam& local) {
  for (const Instruction& theirs : local.to_hospital) {
    if (theirs.kind == InstructionKind::resume && exam.state == ExamState::held) {
      repeat_hold(ctx, exam);
      continue;
    }
    if (theirs.kind == InstructionKind::hold) join_hold(ctx, exam, theirs);
    if (!applies_here(ctx, exam, theirs) || !join_instruction(exam, theirs) || theirs.is_pending())
      continue;
    if (theirs.kind == InstructionKind::protocol && local.protocol_acked == local.protocol_version)
      exam.protocol_acked = exam.protocol_version;
    if (!is_protocol_missing(exam)) close_task(ctx, exam, TaskKind::call_technologist);
  }
}

}  // namespace vigie::room
