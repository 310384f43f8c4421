// The reports of a local exam that is joined to a shared one (T41). admit_report() decides about
// each text: it becomes current only if the shared exam has no other and is still the exam that
// was read. Otherwise it is late.
#include <algorithm>
#include <ranges>
#include <utility>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/replaced_preliminary.hpp"

namespace vigie::room {
namespace {

/// nullptr: the exam has no such version.
const Report* report_at(const Exam& exam, ReportVersion version) {
  const auto at = std::ranges::find(exam.reports, version, &Report::version);
  return version && at != exam.reports.end() ? &*at : nullptr;
}

/// That version of the local exam says all that the shared one does, or neither exists. What
/// followed the local version, such as an addendum or an acknowledgement, then counts here too.
bool is_same_version(Level level, const Exam& exam, const Exam& local, ReportVersion version) {
  const Report *ours = report_at(exam, version), *theirs = report_at(local, version);
  if (!ours || !theirs) return ours == theirs;
  return ours->id == theirs->id && (!levels::compares_words(level) || has_words(*theirs, *ours));
}

/// The local room had all that the shared exam's stops are about. Some of it is only in the
/// payload.
bool knew_changes(const Context& ctx, const Exam& exam, const Exam& local) {
  if (!levels::binds_texts(ctx.level())) return replay::has_same_values(exam, local);
  constexpr Concerns in_basis = Concerns::of(Concern::side, Concern::procedure, Concern::modality,
                                             Concern::region, Concern::urgency);
  return !differs_from_local(ctx.state, exam, local) &&
         (exam.stops.all.without(in_basis).empty() ||
          order_version(exam.request) == order_version(local.request));
}

/// An acknowledgement in the local room counts here too, unless another reader has the exam.
void join_change_ack(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  const ReportVersion newest = previous(next_version(exam));
  const bool is_acked = arrival.has_new(EventKind::change_acked) &&
                        !has(local.flags, ExamFlag::unacked_change) &&
                        knew_changes(ctx, exam, local);
  if (!is_acked || !has(exam.flags, ExamFlag::unacked_change) || is_being_read(exam)) return;
  if (!is_same_version(ctx.level(), exam, local, newest)) return;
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
    const bool is_shared = !std::ranges::contains(local.reports, other.id, &Report::id);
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
  } else if (knew_changes(ctx, exam, local)) {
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

void join_late_reports(Context& ctx, Exam& exam, const Exam& local) {
  for (Report report : local.reports) {
    if (report.kind != ReportKind::late) continue;
    report.id = id_to_store(ctx, &exam, report);
    if (has_signed_text(exam, report.id) || ctx.state.parked().find(report.id)) continue;
    report.index = ctx.index;
    store_as_late_report(ctx, exam, local, std::move(report));
  }
}

/// An outdated preliminary report is stored as a late one, under its second id.
bool is_imported_already(const Context& ctx, const Exam& exam, const Report& text) {
  const ReportId id = id_to_store(ctx, &exam, text);
  if (ctx.state.parked().find(id)) return true;
  if (text.kind != ReportKind::preliminary) return has_signed_text(exam, id);
  return std::ranges::any_of(exam.reports, [&](const Report& known) {
    return known.id == second_id(text) || (known.id == id && known.text == text.text);
  });
}

void admit_local_reports(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  const auto is_unsent_recall = [](const Delivery& row) {
    return row.is_retraction() && row.state != DeliveryState::acked;
  };
  // A message of this room may have arrived after the local room's recall.
  const bool has_recalled = std::ranges::none_of(local.deliveries, is_unsent_recall) &&
                            std::ranges::none_of(exam.deliveries, is_unsent_recall) &&
                            std::ranges::none_of(exam.deliveries, &Delivery::has_report);
  if (differences(current_order(local), exam).contains(Concern::patient))
    remember_chart(ctx, exam, local.request.patient_key, local.request.sealed);
  for (const FormerChart& chart : local.former_charts) {
    if (chart.is_other_person && chart.patient != exam.request.patient_key)
      remember_chart(ctx, exam, chart.patient, chart.sealed);
  }
  for (Report text : local.reports) {
    if (arrival.has_brought(text.id) || is_replaced_preliminary(text)) continue;
    // A late copy can since have been adopted in the local room.
    const TextSource source{.local = &local};
    const bool is_next =
        is_version(text.kind) && admission_of(ctx, exam, text, source) == Admission::sent;
    if (!is_next && is_imported_already(ctx, exam, text)) continue;
    text.index = ctx.index;
    text.is_recalled &= has_recalled;
    (void)admit_report(ctx, exam, std::move(text), source);
  }
}

/// T75: the hospital has had them, so the final report quotes what it drops of them. They go first,
/// because the last preliminary report in the list is the current one.
void join_replaced_preliminaries(const Context& ctx, Exam& exam, const Exam& local) {
  if (!preliminary_of(exam)) return;
  for (Report text : local.reports | std::views::reverse) {
    if (!is_replaced_preliminary(text) || is_outdated(text, exam)) continue;
    const bool is_known = std::ranges::contains(exam.reports, text.text, &Report::text);
    if (is_known || !has_space_for_replaced(exam)) continue;
    text.index = ctx.index;
    exam.reports.insert(exam.reports.begin(), std::move(text));
  }
}

/// A report that both rooms have may have been confirmed in the local one since its import.
void join_confirmations(Exam& exam, const Exam& local) {
  if (!is_report_suspended(exam)) return;
  const std::vector<const Report*> texts = texts_sent_with(*current_report(exam), exam);
  const auto is_confirmed_there = [&](const Report* ours) {
    const Report* theirs = report_at(local, ours->version);
    return !is_outdated(*ours, exam) ||
           (theirs && theirs->id == ours->id && !is_outdated(*theirs, exam));
  };
  if (!std::ranges::all_of(texts, is_confirmed_there)) return;
  for (Report& ours : exam.reports) {
    if (!std::ranges::contains(texts, &ours) || !is_outdated(ours, exam)) continue;
    ours.basis.order = report_at(local, ours.version)->basis.order;
    ours.is_recalled = true;  // so that it is sent again: this room sent it for another order
  }
}

/// A text that one of its readers sends later states no revision of this room.
void join_shown(Exam& exam, const Exam& local) {
  const auto join = [&](PersonId reader) {
    if (reader && !(is_being_read(exam) && exam.reader == reader))
      set_shown(exam, reader, order_shown_to(local, reader));
  };
  for (const ShownOrder& one : local.shown) join(one.reader);
  join(local.reader ? local.reader : local.last_reader);
  if (!is_being_read(exam)) exam.images_at_acceptance = local.images_at_acceptance;
}

/// The hospital has acknowledged the critical result in the local room.
void join_report_acks(Context& ctx, Exam& exam, const Exam& local) {
  const bool is_acked = !local.critical.empty() && !has(local.flags, ExamFlag::critical);
  const ReportVersion newest = previous(next_version(exam));
  if (!newest || !is_same_version(ctx.level(), exam, local, newest)) return;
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

bool continues_report(Level level, const Exam& exam, const Exam& local, const Report& version) {
  if (!is_version(version.kind) || version.version != next_version(exam)) return false;
  if (version.kind == ReportKind::final_) return is_open(exam);
  return is_final(exam.state) && exam.reports.size() < limits::reports_per_exam &&
         is_same_version(level, exam, local, previous(version.version));
}

void adopt_version(Context& ctx, Exam& exam, const Exam& local, Report version) {
  if (version.kind == ReportKind::final_) return adopt_final(ctx, exam, local, std::move(version));
  add_version(ctx, exam, std::move(version));
}

void store_as_late_report(Context& ctx, Exam& exam, const Exam& local, Report report) {
  const bool was_version = is_version(report.kind);
  report.version = {};
  if (report.kind == ReportKind::preliminary || report.settled) {
    if (exam.reports.size() < limits::reports_per_exam) exam.reports.push_back(std::move(report));
    return;
  }
  if (was_sent_as_preliminary(local, report)) ask_to_phone_late(ctx, exam, report);
  // Its reason is no finding, so the final report must not quote it.
  if (report.kind == ReportKind::withdrawal) report.sent_locally = LocalSending::none;
  (void)keep_late(ctx, exam, std::move(report));
  if (was_version && is_open(exam)) open_other_exam_conflict(ctx, exam);
}

Answer store_imported(Context& ctx, Exam& exam, const Exam& local, Report text,
                      Admission admission) {
  if (admission == Admission::sent && is_version(text.kind)) {
    remove_late_copy(ctx, exam, text);
    adopt_version(ctx, exam, local, std::move(text));
    return done(exam);
  }
  text.id = id_to_store(ctx, &exam, text);
  if (admission == Admission::outdated && text.kind == ReportKind::preliminary) {
    text.id = second_id(text);
    text.kind = ReportKind::late;
    text.sent_locally = LocalSending::preliminary;
    // The exam's report or its regions make a decision about it needless.
    text.settled = !is_open(exam) || !is_open(local) || !local.regions.empty();
  }
  if (text.settled) recall_if_sent(ctx, exam, text);
  store_as_late_report(ctx, exam, local, std::move(text));
  return done(exam);
}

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
  if (levels::binds_texts(ctx.level())) {
    const bool has_sent_final = is_final(exam.state);
    admit_local_reports(ctx, exam, arrival);
    if (!has_sent_final) join_replaced_preliminaries(ctx, exam, local);
    join_confirmations(exam, local);
    join_shown(exam, local);
    exam.was_result_phoned |= local.was_result_phoned;
  } else {
    replay::merge_local_reports(ctx, exam, arrival);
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
  if (levels::binds_texts(ctx.level()) && !exam.parent) join_sent_result(ctx, exam, arrival.exam);
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  for (const Delivery& line : arrival.exam.deliveries) {
    const bool is_answer = line.version == not_cancelled_message || !line.feed.empty();
    if (is_answer && hospital && !arrival.is_settled(line))
      (void)obey(ctx, NotifySender{exam.id, feed_of(line, *hospital)});
  }
  for (const Delivery& line : arrival.exam.deliveries) {
    if (line.is_notice() || line.chart || !line.feed.empty()) continue;
    if (line.version == preliminary_version) {
      if (!arrival.is_settled(line) && is_open(exam) && !is_report_suspended(exam))
        return mark_preliminary_pending(ctx, exam);
      continue;
    }
    if (!arrival.is_settled(line) ||
        !is_same_version(ctx.level(), exam, arrival.exam, line.version))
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
