#include "actors/core/room/rules/recalls.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

Report& edit_current_report(Exam& exam) {
  return exam.reports[static_cast<std::size_t>(current_report(exam) - exam.reports.data())];
}

bool was_recalled(const Exam& exam, const Report& report) {
  if (report.kind != ReportKind::addendum) return report.is_recalled;
  return std::ranges::any_of(texts_sent_with(report, exam), &Report::is_recalled);
}

bool is_unsendable(const Exam& exam, const Delivery& row) {
  return row.state != DeliveryState::acked && is_outdated_row(exam, row);
}

enum class Recipients { all, addressed };

/// A pending report counts as received: only its acknowledgement may be missing.
void queue_recall(Context& ctx, Exam& exam, Recipients which) {
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  if (!hospital) return;
  for (std::uint8_t recipient = 0; recipient < hospital->recipients.size(); ++recipient) {
    // Another person's chart gets a withdrawal instead.
    const bool may_have_it = std::ranges::any_of(exam.deliveries, [&](const Delivery& row) {
      const FormerChart* chart = chart_of(exam, row);
      return row.recipient == recipient && row.has_report() && !(chart && chart->is_other_person);
    });
    if (which == Recipients::addressed && !may_have_it) continue;
    restart_delivery(ctx, exam);
    owe_delivery(ctx, exam, *hospital, {recall_message, recipient});
  }
}

void notify_author(Context& ctx, Exam& exam, const Report& text, Concerns changes) {
  const Session* author = ctx.state.session_of(text.author, Role::reader);
  Event& event = record(ctx, exam, EventKind::report_outdated, concern_names(changes));
  event.card = card_of(exam);
  event.session = author ? author->id : SessionId{};
}

/// No message reaches a doctor who heard the result by phone, or who has read it on the board.
bool needs_call_to_recall(const Context& ctx, const Exam& exam) {
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  const bool has_feed = hospital && !hospital->recipients.empty();
  return exam.was_result_phoned || (!has_feed && is_final(exam.state) && !exam.open_by);
}

void recall_report(Context& ctx, Exam& exam) {
  Report& report = edit_current_report(exam);
  report.is_recalled = true;
  notify_author(ctx, exam, report, message_outdated_by(report, exam));
  if (needs_call_to_recall(ctx, exam))
    open_task(ctx, exam, TaskKind::call_hospital, ctx.rules().task);
  exam.open_by = {};
  exam.awaits_feed = false;
  for (CriticalMark& mark : exam.critical_marks) {
    if (mark.index < ctx.index) mark.revision = 0;
  }
  restart_delivery(ctx, exam);
  queue_recall(ctx, exam, Recipients::addressed);
}

void release_report(Context& ctx, Exam& exam) {
  for (CriticalMark& mark : exam.critical_marks) {
    if (edit_current_report(exam).critical.contains(mark.finding))
      mark.revision = exam.stops.revision();
  }
  resend_for_filing(ctx, exam, is_document_filed(exam),
                    "compte rendu valable pour la demande modifiée");
  for (Report& text : exam.reports) text.is_recalled = text.is_recalled && is_outdated(text, exam);
  if (is_open(exam)) return;
  await_opening(ctx, exam);
  delivered_if_complete(ctx, exam);
}

/// Call it after the recall is queued, which the centre of these rows must send.
void drop_outdated_rows(Context& ctx, Exam& exam) {
  std::vector<Delivery> rows = exam.deliveries;
  std::erase_if(rows, [&](const Delivery& row) { return is_unsendable(exam, row); });
  exam.deliveries = std::move(rows);
  announce_first_rows(ctx, exam);
  delivered_if_complete(ctx, exam);
}

/// T75: the first image that the report does not cover sends it again, and so does its
/// confirmation.
void update_image_remark(Context& ctx, Exam& exam) {
  Report& report = edit_current_report(exam);
  report.is_partial = !report.is_partial;
  if (report.is_partial) open_task(ctx, exam, TaskKind::images_after_report, ctx.rules().task);
  resend_for_filing(ctx, exam, is_document_filed(exam),
                    report.is_partial ? "images reçues après le compte rendu"
                                      : "le compte rendu couvre toutes les images");
}

/// A result for another person is withdrawn from their chart. Any other may be in the exam's own.
void recall_unlisted(Context& ctx, Exam& exam, const OrderBasis& order) {
  const bool is_other_person = order.patient != current_order(exam).patient;
  const bool has_chart =
      differences(order, exam).contains(Concern::patient) && mark_wrong_charts(exam, order.patient);
  if (is_other_person && has_chart) return;
  if (is_other_person) open_other_chart_conflict(ctx, exam);
  if (is_ended_unread(exam.state)) return;  // the hospital knows that the exam has no report
  repeat_recall(ctx, exam);
}

void retire_unlisted_result(Context& ctx, Exam& exam) {
  const UnlistedResult result = std::exchange(exam.unlisted_result, {});
  const bool is_withdrawn_by_move =
      result.is_in_former_chart && result.order.patient != current_order(exam).patient;
  if (result.order.unknown.contains(Concern::patient))
    mark_wrong_charts(exam, result.order.patient);
  if (!is_withdrawn_by_move && !is_ended_unread(exam.state)) repeat_recall(ctx, exam);
}

bool needs_notice_to_author(const Exam& exam, const RegionText& region) {
  return !region.text.is_recalled && awaits_author(exam, region);
}

void update_confirmation_task(Context& ctx, const Exam& found) {
  const auto needs_notice = [&](const RegionText& one) {
    return needs_notice_to_author(found, one);
  };
  if (std::ranges::any_of(found.regions, needs_notice)) {
    Exam& exam = ctx.state.edit_exam(found.id);
    for (RegionText& region : exam.regions) {
      if (!needs_notice_to_author(exam, region)) continue;
      region.text.is_recalled = true;
      if (region.reading) notify_author(ctx, exam, region.text, outdated_by(region.text, exam));
    }
  }
  const bool has_it = has_task(found, TaskKind::ack_change);
  if (awaits_confirmation(found)) {
    if (!has_it)
      open_task(ctx, ctx.state.edit_exam(found.id), TaskKind::ack_change, ctx.rules().task);
  } else if (has_it && (is_open(found) || !has(found.flags, ExamFlag::unacked_change))) {
    close_task(ctx, ctx.state.edit_exam(found.id), TaskKind::ack_change);
  }
}

}  // namespace

bool is_outdated_row(const Exam& exam, const Delivery& row) {
  if (!row.has_report()) return false;
  const auto version = std::ranges::find(exam.reports, row.version, &Report::version);
  const Report* report = version == exam.reports.end() ? preliminary_of(exam) : &*version;
  if (!report || report->kind == ReportKind::withdrawal) return false;
  // An earlier version must not arrive without the one that corrects it.
  return !message_outdated_by(*report, exam).empty() || is_report_suspended(exam);
}

void resend_after_move(Context& ctx, const Exam& found) {
  if (has_wrong_chart(found) && !is_moved(found))
    resend_for_filing(ctx, ctx.state.edit_exam(found.id), is_document_filed(found));
}

void update_recalls(Context& ctx, const Exam& found) {
  if (!levels::binds_texts(ctx.level()) || found.parent) return;
  const auto exam = [&]() -> Exam& { return ctx.state.edit_exam(found.id); };
  if (found.unlisted_result.is_set && is_outdated(found.unlisted_result.order, found))
    retire_unlisted_result(ctx, exam());
  if (is_ended_unread(found.state) || (found.reports.empty() && found.regions.empty())) return;
  if (const Report* report = current_report(found)) {
    const bool is_suspended = !message_outdated_by(*report, found).empty();
    if (is_suspended != was_recalled(found, *report))
      is_suspended ? recall_report(ctx, exam()) : release_report(ctx, exam());
    if (!is_suspended && is_final(found.state) &&
        report->is_partial != lacks_images(*report, found))
      update_image_remark(ctx, exam());
  }
  resend_after_move(ctx, found);
  if (std::ranges::any_of(found.deliveries,
                          [&](const auto& row) { return is_unsendable(found, row); }))
    drop_outdated_rows(ctx, exam());
  update_confirmation_task(ctx, found);
}

void recall_if_sent(Context& ctx, Exam& reading, Report& text) {
  const bool may_be_sent = ctx.written || text.sent_locally != LocalSending::none;
  const bool is_only_an_opinion = reading.purpose == Purpose::opinion ||
                                  reading.purpose == Purpose::recourse ||
                                  reading.purpose == Purpose::second_opinion;
  if (!text.basis.is_set || !may_be_sent || text.is_recalled || is_only_an_opinion) return;
  if (reading.parent && !ctx.state.exams().find(reading.parent)) return;
  Exam& exam = reading.parent ? ctx.state.edit_exam(reading.parent) : reading;
  if (text.kind == ReportKind::withdrawal) return;
  if (is_outdated(text, exam)) {
    text.is_recalled = true;
    notify_author(ctx, exam, text, outdated_by(text, exam));
  }
  note_unlisted_result(ctx, exam, text.basis.order);
}

void note_unlisted_result(Context& ctx, Exam& exam, const OrderBasis& order) {
  if (is_outdated(order, exam)) return recall_unlisted(ctx, exam, order);
  exam.unlisted_result = {.is_set = true, .order = order};
}

void repeat_recall(Context& ctx, Exam& exam) {
  queue_recall(ctx, exam, Recipients::all);
  // A system that files by order number would now show only the recall.
  if (current_report(exam)) repeat_result(ctx, exam);
}

}  // namespace vigie::room
