// What the room does so that a hospital can file each report. None of it acts below level 10.
#pragma once

#include "actors/core/room/context.hpp"

namespace vigie::room {

// delivery.cpp
/// Makes the newest preliminary report pending. The exam's next message replaces it.
void owe_preliminary(Context& ctx, Exam& exam);
/// A centre has had its time to send it: passes it on, and opens the tasks once it is overdue.
void preliminary_waits(Context& ctx, Exam& exam);
/// On reaching level 10: gives each pending delivery a detail, which keeps its MSH-10 in the older
/// form. The hospital may have that message already, and must recognise a retry.
void keep_message_ids(Context& ctx);

// resend.cpp
/// The hospital has acknowledged the signed report, with the birth date that a CDA document needs.
bool is_document_filed(const Exam& exam);
/// The patient or a number became known or was corrected: the report, if any, is sent again.
/// @param was_filed is_document_filed() before that change.
void resend_for_filing(Context& ctx, Exam& exam, bool was_filed);
/// A task has closed: carries out a resend that waited for a decision about the patient.
void resume_resend(Context& ctx, Exam& exam);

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
