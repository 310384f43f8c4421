// What a command has seen if it omits `revision`, `seen` or `through` (T76).
//
// An omitted argument stands for the exam as it was when the sender's work on it began: at the
// claim, or when the first of the open items arrived. The rules then treat it like a stated value.
// That point stays until every item is settled, so repeating the command never covers more.
#pragma once

#include <cstdint>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

/// What a command does on the strength of its `revision`.
enum class RevisionUse : std::uint8_t {
  protocol,        ///< gives or revises it
  review,          ///< closes the task review_change
  identity,        ///< takes the identity that the hospital has proposed
  report_check,    ///< closes the task ack_change
  acknowledgement  ///< of a change, which also covers late text
};
/// Refuses the command if the order has changed since `stated`.
Refusal check_revision(const Attempt& ctx, const Exam& exam, std::uint32_t stated, RevisionUse use);
/// Refuses to close a task that has got an item since `stated`.
Refusal check_items_seen(const Task& task, LogIndex stated);

// Each of these returns `stated` if it is not 0, and below level 13.

/// For the command that settles `task`: a result call, or unread_answer.
LogIndex results_seen(const Context& ctx, const Exam& exam, LogIndex stated, TaskKind task);
/// For a call, which settles every task that asks for one.
LogIndex results_phoned(const Context& ctx, const Exam& exam, LogIndex stated);
/// @param to The addressee; Role::none: any.
std::uint32_t instructions_seen(const Attempt& ctx, const Exam& exam, std::uint32_t stated,
                                Role to = Role::none);
/// 0: every message to the sender.
MessageId messages_seen(const Attempt& ctx, const Exam& exam, MessageId stated);

/// The reply to a command that has left an item open.
Answer done_in_part(const Exam& exam, Why why);

// These store the facts on which the above rely.

enum class RevisionCause : std::uint8_t { stop, late_text };
/// Call it before the change sets ExamFlag::unacked_change.
void raise_revision(const Context& ctx, Exam& exam, RevisionCause cause);
/// A regulator has claimed, accepted or reviewed the exam as it is now.
void record_regulators_revision(const Context& ctx, Exam& exam);
void record_review_start(const Context& ctx, Exam& exam);
/// Ends an entry that has edited the exam.
void update_known_revisions(Context& ctx, const Exam& exam);
/// There is more to check for this task, if an earlier entry has opened it.
void add_task_item(const Context& ctx, Exam& exam, TaskKind kind);

}  // namespace vigie::room
