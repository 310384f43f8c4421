// Instructions to a hospital (T57). Each stays pending until a feed acknowledges it, its addressee
// opens it, or a caller phones it. Those that are overdue share the task call_technologist.
// An exam has no instructions below level 12.
#pragma once

#include <string>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

// instructions.cpp
/// Replaces the previous instruction of that kind, unless it is a message.
/// @param wanted Gives the members up to Instruction::message.
void instruct(Context& ctx, Exam& exam, Instruction wanted);
/// Call once the exam is on hold.
void instruct_hold(Context& ctx, Exam& exam, const std::string& reason);
/// Call before the service cancels the exam. A feed gets the notice of the ending instead.
void instruct_cancellation(Context& ctx, Exam& exam, const std::string& reason);
/// The newest of that kind; nullptr: there is none.
const Instruction* find_instruction(const Exam& exam, InstructionKind kind);
bool has_pending_instruction(const Exam& exam);
/// When a pending instruction must be phoned.
FedTime call_due(const Exam& exam, const Instruction& instruction, const Rules& rules);
/// When the first of them must be; 0: none is pending.
FedTime first_call_due(const Exam& exam, const Rules& rules);
/// The task call_technologist cannot close.
bool has_overdue_instruction(const Context& ctx, const Exam& exam);
/// Whether the sender's command would be the receipt of the exam's instruction of that kind.
bool would_receive(const Attempt& ctx, const Exam& exam, InstructionKind kind);
/// The sender's command, such as an answer to a question, shows that the hospital has it.
void receive_from_sender(Context& ctx, Exam& exam, InstructionKind kind);
/// @param through The newest instruction that the caller knew; 0: all.
void receive_by_phone(Context& ctx, Exam& exam, const std::string& to, std::uint32_t through = 0);
/// Ends an entry: records the receipts that the exam shows, drops the instructions that no longer
/// apply, and opens or closes the task.
void update_instructions(Context& ctx, Exam& exam);

// protocol_instructions.cpp
/// Call after a regulator has set the exam's first protocol.
void instruct_first_protocol(Context& ctx, Exam& exam);
/// Likewise after a revision. @param before nullptr: the directory does not have it.
void instruct_revised_protocol(Context& ctx, Exam& exam, const Protocol* before,
                               const std::string& instructions_before);
/// A regulator's instructions mention an injection, other than to rule it out in the usual words.
bool may_ask_injection(const std::string& instructions);
/// The protocol's name and the regulator's instructions, as a caller reads them out.
std::string protocol_text(const Directory& directory, const Exam& exam);
/// Whatever the instructions are, the protocol needs a call (T6, T51).
bool is_protocol_missing(const Exam& exam);

// local/joined_instructions.cpp
/// Adds the instructions and receipts of the exam's copy in a local room.
void join_instructions(Context& ctx, Exam& exam, const Exam& local);

/// A reader has asked for more images, or has declined the exam for its images.
constexpr bool awaits_more_images(const Exam& exam) {
  return exam.state == ExamState::acquiring && exam.ready_at;
}

}  // namespace vigie::room
