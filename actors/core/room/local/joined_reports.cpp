// The reports of a local exam that is joined to a shared one (T41). A report becomes current only
// if the shared exam has no other and is still the exam that was read. Otherwise it is late.
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

/// nullptr: the exam has no such version.
const Report* report_at(const Exam& exam, ReportVersion version) {
  const auto at = std::ranges::find(exam.reports, version, &Report::version);
  return version && at != exam.reports.end() ? &*at : nullptr;
}

/// That version of the local exam says all that the shared one does, or neither exists. What
/// followed the local version, such as an addendum or an acknowledgement, then counts here too.
bool is_same_version(const Context& ctx, const Exam& exam, const Exam& local,
                     ReportVersion version) {
  const Report *ours = report_at(exam, version), *theirs = report_at(local, version);
  if (!ours || !theirs) return ours == theirs;
  return ours->id == theirs->id &&
         (!levels::compares_words(ctx.level()) || has_words(*theirs, *ours));
}

bool is_next_version(const Context& ctx, const Exam& exam, const Exam& local,
                     const Report& report) {
  if (!is_version(report.kind) || report.version != next_version(exam)) return false;
  if (report.kind == ReportKind::final_) {
    return is_open(exam) && !is_other_exam(ctx.state, exam, local);
  }
  return is_final(exam.state) && exam.reports.size() < limits::reports_per_exam &&
         is_same_version(ctx, exam, local, previous(report.version)) &&
         !is_another(exam.request.patient_key, local.request.patient_key);
}

/// The values whose change must be acknowledged. Some of a stop's concerns are only in the payload.
bool has_same_values(const Exam& exam, const Exam& local) {
  const Request &one = exam.request, &other = local.request;
  constexpr Concerns outside_payload = Concerns::of(
      Concern::side, Concern::procedure, Concern::modality, Concern::region, Concern::urgency);
  if (!exam.stops.all.without(outside_payload).empty() &&
      order_version(one) != order_version(other))
    return false;
  return one.side == other.side && one.procedure == other.procedure &&
         one.modality == other.modality && one.region == other.region;
}

/// Makes misses_change() true of an imported version if its author did not know the order as the
/// shared exam has it, and false if they did, whichever room recorded the change.
void join_known_changes(const Context& ctx, Exam& exam, const Exam& local, const Report& original,
                        const Report& report) {
  const bool was_changed = has_event(exam, EventKind::procedure_changed);
  const bool is_missed =
      misses_change(local, original) || (was_changed && !has_same_values(exam, local));
  if (is_missed == misses_change(exam, report)) return;
  const EventKind kind = is_missed ? EventKind::procedure_changed : EventKind::change_acked;
  add_to_timeline(exam, {ctx.index, report.at, is_missed ? PersonId{} : report.author, report.site,
                         static_cast<std::uint8_t>(kind)});
}

/// An acknowledgement in the local room counts here too, unless another reader has the exam.
void join_change_ack(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  const ReportVersion newest = previous(next_version(exam));
  const bool is_acked = arrival.has_new(EventKind::change_acked) &&
                        !has(local.flags, ExamFlag::unacked_change) && has_same_values(exam, local);
  if (!is_acked || !has(exam.flags, ExamFlag::unacked_change) || is_being_read(exam)) return;
  if (!is_same_version(ctx, exam, local, newest)) return;
  TimelineItem ack;
  for (const TimelineItem& item : local.timeline) {
    if (is_event(item, EventKind::change_acked)) ack = item;
  }
  ack.index = ctx.index;
  add_to_timeline(exam, ack);
  clear_unacked(exam);
  close_task(ctx, exam, TaskKind::ack_change);
}

/// Its reader in the shared room, if it has one, loses it and is told why.
void adopt_final(Context& ctx, Exam& exam, const Exam& local, Report report) {
  std::vector<PersonId> readers = {report.author};
  if (is_being_read(exam)) readers.push_back(exam.last_reader = exam.reader);
  bool has_other_preliminary = false;
  for (const Report& other : exam.reports) {
    const bool is_shared = std::ranges::count(local.reports, other.id, &Report::id) == 0;
    if (!is_shared || other.author == report.author) continue;
    readers.push_back(other.author);
    has_other_preliminary |= other.kind == ReportKind::preliminary;
  }
  if (!exam.ready_at) exam.ready_at = local.ready_at;
  if (!exam.deadline) exam.deadline = local.deadline;
  if (exam.decisions.empty()) exam.decisions = local.decisions;
  exam.reserved_for = {};
  exam.reserved_until = {};
  drop_late_text(ctx, exam);
  if (has(local.flags, ExamFlag::unacked_change)) {
    set_flag(exam, ExamFlag::unacked_change, true);
    exam.stops.unacked = exam.stops.unacked | local.stops.unacked;
  } else if (has_same_values(exam, local)) {
    clear_unacked(exam);
  }
  close_task(ctx, exam, TaskKind::call_technologist);
  close_task(ctx, exam, TaskKind::find_patient);
  if (std::ranges::count(readers, report.author) < std::ssize(readers)) {
    notify_read_twice(ctx, exam, std::move(readers));
  }
  validate(ctx, exam, std::move(report));
  exam.signed_at = local.signed_at;
  exam.reading_site = local.reading_site;
  if (has_other_preliminary) {
    open_conflict(ctx, exam, "un autre radiologue a envoyé un compte rendu préliminaire");
  }
}

void store_as_late_report(Context& ctx, Exam& exam, const Exam& local, Report report) {
  const bool was_version = is_version(report.kind);
  report.version = {};
  // No later text may be built on a preliminary report that was written for another exam.
  if (report.kind == ReportKind::preliminary && levels::checks_imported_order(ctx.level()))
    report.settled = is_other_exam(ctx.state, exam, local);
  if (report.kind == ReportKind::preliminary || report.settled) {
    if (exam.reports.size() < limits::reports_per_exam) exam.reports.push_back(std::move(report));
    return;
  }
  if (was_sent_as_preliminary(local, report)) ask_to_phone_late(ctx, exam, report);
  (void)keep_late(ctx, exam, std::move(report));
  if (was_version && is_open(exam)) open_other_exam_conflict(ctx, exam);
}

void join_late_reports(Context& ctx, Exam& exam, const Exam& local) {
  for (Report report : local.reports) {
    if (report.kind != ReportKind::late) continue;
    report.id = id_to_store(ctx, &exam, report);
    if (has_signed_text(exam, report.id) || ctx.state.parked().find(report.id)) continue;
    report.index = ctx.index;
    store_as_late_report(ctx, exam, local, std::move(report));
  }
}

/// The version may have come as a late report first, and been adopted since. A text with its id and
/// other words stays, under another id.
void remove_late_copy(const Context& ctx, Exam& exam, const Report& version) {
  std::erase_if(exam.reports, [&](const Report& known) {
    if (known.kind == ReportKind::preliminary) return false;
    if (!levels::compares_words(ctx.level())) return known.id == version.id;
    return (known.id == version.id || known.id == second_id(version)) && has_words(version, known);
  });
  for (Report& known : exam.reports) {
    if (known.id == version.id && known.kind == ReportKind::late) known.id = second_id(known);
  }
  clear_late_flag(exam);
}

/// The hospital has acknowledged the critical result in the local room.
void join_report_acks(Context& ctx, Exam& exam, const Exam& local) {
  const bool is_acked = !local.critical.empty() && !has(local.flags, ExamFlag::critical);
  const ReportVersion newest = previous(next_version(exam));
  if (!newest || !is_same_version(ctx, exam, local, newest)) return;
  if (!local.open_by) exam.open_by = {};
  // The hospital has been waiting since the local signature, not since the import.
  if (levels::keeps_waits_at_import(ctx.level()))
    exam.open_by = std::min(exam.open_by, local.open_by);
  if (!is_acked || local.critical != exam.critical) return;
  const bool has_other_mark = !local.critical_marks.empty() &&
                              !std::ranges::all_of(exam.critical_marks, &CriticalMark::is_settled);
  if (has_other_mark) return;
  set_flag(exam, ExamFlag::critical, false);
  close_task(ctx, exam, TaskKind::critical_result);
}

}  // namespace

void open_other_exam_conflict(Context& ctx, Exam& exam) {
  open_conflict(ctx, exam,
                "lu en autonomie avec une autre identité, un autre côté ou un autre acte");
}

void join_reports(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  if (exam.purpose == Purpose::replacement && is_final(local.state)) {
    if (is_open(exam)) cancel_exam(ctx, exam, "parent");  // its text comes with its parent
    if (levels::tracks_answers(ctx.level())) join_late_reports(ctx, exam, local);
    return;
  }
  join_marks(ctx, exam, local);
  if (!local.countersignatures.empty()) exam.countersignatures = local.countersignatures;
  for (const Report& original : local.reports) {
    if (arrival.has_brought(original.id)) continue;
    const ReportId late_id = id_to_store(ctx, &exam, original);
    if (ctx.state.parked().find(late_id)) continue;
    Report report = original;
    report.index = ctx.index;
    if (!is_next_version(ctx, exam, local, report)) {
      const bool is_stored = report.kind == ReportKind::preliminary
                                 ? std::ranges::count(exam.reports, late_id, &Report::id) > 0
                                 : has_signed_text(exam, late_id);
      report.id = late_id;
      if (!is_stored) store_as_late_report(ctx, exam, local, std::move(report));
      continue;
    }
    remove_late_copy(ctx, exam, report);
    join_known_changes(ctx, exam, local, original, report);
    if (report.kind == ReportKind::final_) {
      adopt_final(ctx, exam, local, std::move(report));
    } else {
      add_version(ctx, exam, std::move(report));
    }
  }
  for (Report text : local.held_texts) {
    if (arrival.before && text.index <= arrival.before->revision) continue;
    text.index = ctx.index;
    hold_text(exam, std::move(text));
  }
  join_regions(ctx, exam, local);
  join_report_acks(ctx, exam, local);
  join_change_ack(ctx, exam, arrival);
}

void join_deliveries(Context& ctx, Exam& exam, const Arrival& arrival) {
  join_charts(ctx, exam, arrival.exam);
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  for (const Delivery& line : arrival.exam.deliveries) {
    const bool is_answer = line.version == not_cancelled_message || !line.feed.empty();
    if (is_answer && hospital && !arrival.is_settled(line))
      (void)obey(ctx, NotifySender{exam.id, feed_of(line, *hospital)});
  }
  for (const Delivery& line : arrival.exam.deliveries) {
    if (line.is_notice() || line.chart || !line.feed.empty()) continue;
    if (line.version == preliminary_version) {
      if (!arrival.is_settled(line) && is_open(exam)) return mark_preliminary_pending(ctx, exam);
      continue;
    }
    if (!arrival.is_settled(line) || !is_same_version(ctx, exam, arrival.exam, line.version))
      continue;
    // It must still follow an earlier message, or reach another chart.
    const Delivery* first = first_pending(exam, line.recipient);
    if (first && first->issued &&
        (first->version != line.version ||
         is_another(exam.request.patient_key, arrival.exam.request.patient_key)))
      continue;
    (void)obey(ctx, DeliveryResult{exam.id, line.version, line.recipient, DeliveryOutcome::acked,
                                   line.detail});
  }
}

}  // namespace vigie::room
