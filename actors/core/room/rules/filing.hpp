// What the room does so that a hospital can file each report. None of it acts below level 10.
#pragma once

#include "actors/core/room/rules/context.hpp"
#include "messages/types/node/document_notes.hpp"

namespace vigie::room {

// delivery.cpp
/// Makes the newest preliminary report pending. The exam's next message replaces it.
void mark_preliminary_pending(Context& ctx, Exam& exam);
/// A centre has had its time to send a notice or preliminary report: names the next centre, and
/// opens the tasks once that report is overdue.
void message_waits(Context& ctx, Exam& exam);
/// Flags the exam, and opens the tasks of a result that does not arrive.
void report_undelivered(Context& ctx, Exam& exam, const std::string& detail);

// delivery_results.cpp
/// Lets no message that the hospital does not accept delay one that replaces it.
void drop_superseded(Context& ctx, Exam& exam);
/// A person has closed a task: ends the retries of the refused messages that it was about.
void stop_refused(Context& ctx, Exam& exam, TaskKind closed);

// resend.cpp
/// The hospital has acknowledged the signed report, with the birth date that a CDA document needs.
bool is_document_filed(const Exam& exam);
/// The patient or a number became known or was corrected: the report, if any, is sent again.
/// @param was_filed is_document_filed() before that change.
void resend_for_filing(Context& ctx, Exam& exam, bool was_filed,
                       const char* reason = "patient ou numéros de la demande mis à jour");
/// Sends the current report, withdrawal or ending again, because an outdated message followed it.
void repeat_result(Context& ctx, Exam& exam);

// reopen.cpp
/// Brings the command's exam back into the room, however long ago it closed.
Result<void> reopen_for_patient(Context& ctx, const AmendClosed& command);
/// How long a delivered exam stays in the room.
Millis closing_delay(const Exam& exam, const Rules& rules);

// written_orders.cpp
/// How long after its delivery a phoned exam gets the task order_awaited.
inline constexpr Millis written_order_wait = 30_min;
/// A phoned exam's report has gone out without the patient or the hospital's order number.
bool lacks_filing_numbers(const Exam& exam);
/// A phoned exam's report has gone out, and its written order has not arrived.
bool awaits_order(const Exam& exam);
bool has_order_number(const Exam& exam);
/// The hospital cancels an order that still has the task phoned_before, and may mean the phoned
/// exam.
void stop_phoned_exams(Context& ctx, const Exam& order);
void written_order_arrived(Context& ctx, Exam& exam);
/// A new exam takes the order's number. A closed phoned exam keeps a record, and so can be linked.
/// @param is_announced The new exam is only a notice about the closed one, which then keeps a
/// record too, so that its report can be corrected.
void release_order(Context& ctx, OrderRecord order, bool is_announced = false);

// phone.cpp
/// Reopens a closed phoned exam, and links it.
Answer obey_without_exam(Context& ctx, const LinkOrder& command);

}  // namespace vigie::room
