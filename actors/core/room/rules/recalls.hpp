// Keeps what a hospital has of a report in step with its exam (T74, T75).
//
// A report is outdated once its basis differs from the order. The ledger then drops its messages,
// tells the hospital, and asks the author. It is sent again when it fits again, which a person's
// confirmation or another change of the order can cause. Both follow from the comparison at the
// end of each entry, so no command has to remember them.
#pragma once

#include "actors/core/room/rules/context.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::room {

// rules/delivery/recalls.cpp
/// Ends an entry, for each exam that it has edited.
void update_recalls(Context& ctx, const Exam& exam);
/// Call for a text that is stored and not sent. A cut-off centre may have sent it by itself.
void recall_if_sent(Context& ctx, Exam& exam, Report& text);
/// A cut-off centre has sent a result for `order`. It is recalled as soon as that is not the
/// exam's.
void note_unlisted_result(Context& ctx, Exam& exam, const OrderBasis& order);
/// Queues a withdrawal for each chart of another person that has the exam's report.
void resend_after_move(Context& ctx, const Exam& exam);
/// An outdated text may have reached the hospital after its recall.
void repeat_recall(Context& ctx, Exam& exam);
/// The row would carry an outdated text, or a part of a suspended report.
bool is_outdated_row(const Exam& exam, const Delivery& row);

// rules/reporting/confirmations.cpp
/// A signed text is outdated, and keeps the task ack_change open.
bool awaits_confirmation(const Exam& exam);
/// A person has closed that task: the outdated regions stay out of the report.
void discard_outdated_regions(Exam& exam);
/// At the signature. A resident's region that the review has not covered needs a confirmation, even
/// if the order changes back.
void exclude_unreviewed_regions(Exam& exam);
/// A reader has closed the task images_after_report: the report covers the exam's images.
void confirm_images(Exam& exam);

}  // namespace vigie::room
