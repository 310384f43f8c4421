// The rows of the delivery ledger that are not an exam's result (Delivery::is_notice()). None
// exists below level 11.
#pragma once

#include "actors/core/room/rules/context.hpp"
#include "messages/types/node/ledger_rows.hpp"

namespace vigie::room {

// notices.cpp
/// Makes the exam's protocol pending, in place of the previous one, for the feeds that take it.
void mark_protocol_pending(Context& ctx, Exam& exam);
/// A feed of `hospital` has begun to take protocols: it gets those of exams that have not begun.
void queue_missing_protocols(Context& ctx, EstablishmentId hospital);
/// When the first unacknowledged notice needs its tasks; 0: none does.
FedTime notices_due(const Exam& exam, const Rules& rules);
/// Opens the tasks of the notices that are refused or overdue.
void escalate_notices(Context& ctx, Exam& exam);
/// A notice was acknowledged or dropped: closes the tasks that no other row needs.
void close_notice_tasks(Context& ctx, Exam& exam, DeliveryKind kind);

// resend.cpp
/// A finished exam has a message to deliver again, with new timeouts.
void restart_delivery(Context& ctx, Exam& exam);

// charts.cpp
/// Gives the exam to `patient`. @param former_payload Its payload before this change.
void change_chart(Context& ctx, Exam& exam, const PatientKey& patient, const Assessment& change,
                  const std::string& former_payload);
/// Another person's chart may hold the report.
bool has_wrong_chart(const Exam& exam);
/// Records another person's chart to which the ledger has sent nothing.
void remember_chart(Context& ctx, Exam& exam, const PatientKey& patient, const std::string& sealed);
/// False for a chart that remember_chart() has listed, and to which nothing was sent since.
bool may_have_had_report(Level level, const Exam& exam, const FormerChart& chart);
/// A text for `patient` may be in their former chart. @return false: the exam knows no such chart.
bool mark_wrong_charts(Exam& exam, const PatientKey& patient);
/// Rows were removed: makes each owner send the row that is now the first for its feed.
void announce_first_rows(Context& ctx, const Exam& exam);
/// The report has gone only to charts that the exam has left.
bool is_only_in_former_charts(const Exam& exam);
/// nullptr: the row goes under the exam's patient.
auto* chart_of(auto& exam, const Delivery& row) {
  return row.chart - 1u < exam.former_charts.size() ? &exam.former_charts[row.chart - 1u] : nullptr;
}
enum class Charts { all, of_other_persons };
void queue_chart_withdrawals(Context& ctx, Exam& exam, const Establishment& hospital, Charts which);
/// Follows up the result that the local room has left in its exam's chart, whatever has become of
/// the text (T74).
void join_sent_result(Context& ctx, Exam& exam, const Exam& local);
/// Asks the duty head to have a cut-off centre's report removed from another person's chart.
void open_other_chart_conflict(Context& ctx, Exam& exam);
/// Adds the charts to which only a local room has sent the report.
void join_charts(Context& ctx, Exam& exam, const Exam& local);

}  // namespace vigie::room
