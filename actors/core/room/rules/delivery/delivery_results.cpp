// What ends the retries of a message: its acknowledgement, a later message that supersedes it, or a
// person (T17, T51).
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "actors/core/room/rules/reports.hpp"

namespace vigie::room {
namespace {

/// Ends the detail of a rejection that no acknowledgement of the same message may undo.
/// Released exams store these words in place of a flag, so they must never change.
constexpr std::string_view late_rejection_mark = " (rejet différé)";

bool is_whole_text(const Exam& exam, const Delivery& row) {
  return std::ranges::any_of(exam.reports, [&](const Report& report) {
    return report.version == row.version && is_version(report.kind) &&
           report.kind != ReportKind::addendum;
  });
}

/// A later message withdraws this version from its former chart, so it must never be sent again.
bool is_withdrawn_from_chart(const Exam& exam, const Delivery& row) {
  if (!row.has_report() || !chart_of(exam, row) || chart_of(exam, row)->has_report) return false;
  const auto is_signed_withdrawal = [&](const Report& report) {
    return report.version == row.version && report.kind == ReportKind::withdrawal;
  };
  const auto is_later = [&](const Delivery& other) {
    return &other > &row && other.recipient == row.recipient && other.chart == row.chart &&
           (other.is_notice() || is_whole_text(exam, other));
  };
  return std::ranges::none_of(exam.reports, is_signed_withdrawal) ||
         std::ranges::any_of(exam.deliveries, is_later);
}

bool is_moot(const Context& ctx, const Exam& exam, const Delivery& row,
             const DeliveryResult& result) {
  using enum DeliveryOutcome;
  const bool is_acked = row.state == DeliveryState::acked;
  if (!levels::accepts_late_rejections(ctx.level())) {
    return is_acked || (result.outcome != acked && result.outcome != failed);
  }
  if (result.outcome == none || row.detail.ends_with(late_rejection_mark)) return true;
  if (result.as_of && is_replaced_since(exam, row, result.as_of)) return true;
  if (is_ended_unread(exam.state) && !is_awaited(row)) return true;
  if (is_acked && (is_withdrawn_from_chart(exam, row) || is_outdated_row(exam, row))) return true;
  if (result.outcome < unwanted) return is_acked && result.outcome != rejected;
  if (row.state != DeliveryState::pending) return true;
  if (result.outcome == unwanted)
    return row.version != preliminary_version && !has_later_version(exam, row);
  if (!levels::delivers_every_message(ctx.level())) return true;
  return (result.outcome == refused && row.fault == DeliveryFault::refused) ||
         (result.outcome == unanswered && row.fault != DeliveryFault::none);
}

/// Only a message that the hospital does not accept is dropped for one of another kind or version.
/// A hospital that was merely unreachable gets them all, in order.
bool is_superseded(const Exam& exam, const Delivery& row, const Delivery& later) {
  if (row.fault == DeliveryFault::none || row.state == DeliveryState::acked) return false;
  // An outdated text is never sent, so it replaces nothing.
  if (later.recipient != row.recipient || is_outdated_row(exam, later)) return false;
  switch (row.kind()) {
    case DeliveryKind::protocol:
      return later.has_report() || later.kind() == DeliveryKind::recall;
    case DeliveryKind::recall:
      if (later.kind() == DeliveryKind::chart_withdrawal) return later.chart == row.chart;
      return later.kind() == DeliveryKind::report && later.chart == row.chart;
    case DeliveryKind::not_cancelled:
      return true;
    case DeliveryKind::report:
      return row.state == DeliveryState::pending && is_whole_text(exam, later);
    case DeliveryKind::chart_withdrawal:  // if the exam has returned to that chart
      return chart_of(exam, row) && chart_of(exam, row)->patient == exam.request.patient_key &&
             !chart_of(exam, row)->is_other_person && later.has_report() && !later.chart;
    default:
      return false;
  }
}

/// Makes the owner send each row that has become the first for its feed.
void announce_next(Context& ctx, Exam& exam, std::uint8_t recipient, ReportVersion previous) {
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  const Delivery* next = first_pending(exam, recipient);
  if (!next || next->version == previous || !hospital) return;
  mention(ctx, exam, EventKind::delivery_owed, feed_of(*next, *hospital)).site = next->owner;
}

void record_failure(Context& ctx, Exam& exam, Delivery& row, DeliveryOutcome outcome) {
  const std::string answer = row.detail;
  const bool is_retried = outcome > DeliveryOutcome::unwanted;
  const bool is_known = is_retried && row.fault == DeliveryFault::refused;
  if (outcome == DeliveryOutcome::refused_after_commit) ++row.id_count;
  if (!is_retried) row.state = DeliveryState::failed;
  if (is_retried || row.is_notice()) row.fault = DeliveryFault::refused;
  if (outcome == DeliveryOutcome::rejected) {
    row.detail += late_rejection_mark;
    row.is_escalated = false;
    if (is_awaited(row)) exam.delivered_at = {};
    if (is_awaited(row) && exam.state == ExamState::delivered) restart_delivery(ctx, exam);
    // It may be the withdrawal that this chart was thought to have.
    if (row.has_report() && chart_of(exam, row)) chart_of(exam, row)->has_report = true;
  }
  if (is_known) return;
  if (!row.is_notice()) return report_undelivered(ctx, exam, answer);
  // A person may have closed the task while the hospital was only unreachable.
  if (row.is_retraction()) row.is_escalated = false;
  if (row.is_escalated) open_task(ctx, exam, TaskKind::undelivered, ctx.rules().task);
}

/// A system that files by order number loses the report if a withdrawal is its last message.
void repeat_report_after(Context& ctx, Exam& exam, const Delivery& withdrawal) {
  const bool is_followed = std::ranges::any_of(exam.deliveries, [&](const Delivery& row) {
    return row.recipient == withdrawal.recipient && is_awaited(row) &&
           row.state == DeliveryState::pending;
  });
  if (!is_followed || withdrawal.fault != DeliveryFault::none)
    resend_for_filing(ctx, exam, is_document_filed(exam));
}

/// MLLP has no fencing: the message of a centre that was frozen or cut off can arrive after the one
/// that another centre sent in its place. No row has `issued` below level 11.
bool is_overtaken(const Context& ctx, const DeliveryResult& late) {
  return late.outcome <= DeliveryOutcome::acked && late.as_of && !is_moved(*ctx.exam) &&
         std::ranges::any_of(ctx.exam->deliveries, [&](const Delivery& row) {
           return row.recipient == late.recipient && row.issued > late.as_of &&
                  row.owner != ctx.proposal.door;
         });
}

/// Only a change of content counts, so the acknowledgement of a repetition causes no further one.
void repeat_successor(Context& ctx, Exam& exam, const DeliveryResult& late) {
  if (is_ended_unread(exam.state)) return late.version ? repeat_result(ctx, exam) : void();
  if (late.version == protocol_message && is_open(exam) &&
      !exam.stops.unreviewed.contains(Concern::patient) &&
      has_event(exam, EventKind::protocol_revised, late.as_of))
    mark_protocol_pending(ctx, exam);
  if (late.version == recall_message && current_report(exam)) return repeat_result(ctx, exam);
  if (!Delivery{late.version}.has_report()) return;
  bool is_outdated = std::ranges::any_of(exam.reports, [&](const Report& report) {
    return report.index > late.as_of && report.kind != ReportKind::late;
  });
  for (FormerChart& chart : exam.former_charts) {
    const bool was_addressed = std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
      return item.index > late.as_of && item.at <= chart.until;
    });
    if (was_addressed && may_have_had_report(ctx.level(), exam, chart) &&
        (chart.is_other_person || is_withdrawn(exam)))
      is_outdated = chart.has_report = true;
  }
  if (is_report_suspended(exam) && !has_wrong_chart(exam)) return repeat_recall(ctx, exam);
  if (is_outdated) repeat_result(ctx, exam);
}

}  // namespace

void drop_superseded(Context& ctx, Exam& exam) {
  auto& rows = exam.deliveries;
  for (auto row = rows.begin(); row != rows.end();) {
    const auto supersedes = [&](const Delivery& later) { return is_superseded(exam, *row, later); };
    if (std::none_of(row + 1, rows.end(), supersedes)) {
      ++row;
      continue;
    }
    const Delivery dropped = *row;
    row = rows.erase(row);
    if (dropped.is_notice()) close_notice_tasks(ctx, exam, dropped.kind());
  }
  // The right chart does not wait for a withdrawal that the wrong one does not accept.
  std::stable_partition(rows.begin(), rows.end(), [](const Delivery& row) {
    return row.kind() != DeliveryKind::chart_withdrawal || row.state != DeliveryState::pending ||
           row.fault == DeliveryFault::none;
  });
}

Answer on_delivery_result(Context& ctx, const DeliveryResult& command) {
  const Delivery* known = find_row(*ctx.exam, command.version, command.recipient);
  if (!known || is_moot(ctx, *ctx.exam, *known, command)) {
    if (!is_overtaken(ctx, command))
      return known ? done_again(*ctx.exam) : refuse(Errc::bad_value, Why::no_delivery);
    repeat_successor(ctx, ctx.state.edit_exam(ctx.exam->id), command);
    return done(*ctx.exam);
  }
  const Delivery before = *known;
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  const auto row = std::ranges::find(exam.deliveries, before);
  row->detail = command.detail.substr(0, limits::name_bytes);
  if (command.outcome == DeliveryOutcome::unwanted) {
    exam.deliveries.erase(row);
  } else if (command.outcome == DeliveryOutcome::unanswered) {
    row->fault = DeliveryFault::unanswered;
    row->detail = before.detail;
  } else if (command.outcome != DeliveryOutcome::acked) {
    record_failure(ctx, exam, *row, command.outcome);
  } else {
    row->state = DeliveryState::acked;
    if (before.is_notice()) close_notice_tasks(ctx, exam, before.kind());
    if (!before.is_notice()) record(ctx, exam, EventKind::delivery_acked, row->detail);
    if (before.kind() == DeliveryKind::chart_withdrawal) repeat_report_after(ctx, exam, before);
  }
  if (levels::delivers_every_message(ctx.level())) {
    drop_superseded(ctx, exam);
    escalate_notices(ctx, exam);
    announce_next(ctx, exam, command.recipient, command.version);
  }
  if (is_awaited(before)) delivered_if_complete(ctx, exam);
  return done(exam);
}

void stop_refused(Context& ctx, Exam& exam, TaskKind closed) {
  for (const Delivery& row : std::vector(exam.deliveries)) {
    const bool is_meant =
        closed == TaskKind::undelivered || (closed == TaskKind::wrong_chart && row.is_retraction());
    const DeliveryFault least =
        row.is_escalated ? DeliveryFault::unanswered : DeliveryFault::refused;
    if (!is_meant || row.state == DeliveryState::acked || row.fault < least) continue;
    const auto at = std::ranges::find(exam.deliveries, row);
    at->state = DeliveryState::failed;
    if (row.is_retraction() && closed == TaskKind::wrong_chart) {
      exam.deliveries.erase(at);  // the hospital has removed the report by hand
      delivered_if_complete(ctx, exam);
    }
    announce_next(ctx, exam, row.recipient, row.version);
  }
}

}  // namespace vigie::room
