// The effects of an admitted text: a report's first version, a later one, or a late report (T16,
// T16b, T19, T27).
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

/// Counts the exam as its author's work of this shift.
void credit(Context& ctx, const Exam& exam, PersonId author) {
  const Session* session = ctx.state.session_of(author, Role::reader);
  if (!session) return;
  const Protocol* protocol = ctx.directory().protocol(exam.protocol);
  ctx.state.edit_session(session->id).units +=
      protocol ? protocol->expected_minutes : mean_read_minutes;
}

/// A late report from a local room may be older than the reading that now becomes the exam's
/// report.
void notify_earlier_readers(Context& ctx, Exam& exam, PersonId author) {
  if (ctx.state.local_room() || !has(exam.flags, ExamFlag::local)) return;
  std::vector<PersonId> readers;
  for (const Report& report : exam.reports) {
    const bool is_open_late = report.kind == ReportKind::late && !report.settled;
    if (is_open_late && report.author != author) readers.push_back(report.author);
  }
  if (readers.empty()) return;
  readers.push_back(author);
  for (const TimelineItem& item : exam.timeline) {
    const bool is_notice = item.event == static_cast<std::uint8_t>(EventKind::read_twice);
    if (is_notice && item.index == ctx.index) std::erase(readers, item.by);
  }
  notify_read_twice(ctx, exam, std::move(readers));
}

/// T62: the author of `sent` knew `held` when they wrote it.
bool was_known(Level level, const Report& held, const Report& sent, WrittenFor written_for) {
  if (held.author != sent.author) return false;
  if (!levels::tracks_answers(level)) return true;
  // A child exam does not show its parent's held texts, and another person can adopt its text.
  if (written_for == WrittenFor::child_exam) return false;
  // A forwarded or imported correction can arrive after a newer one.
  return held.at <= sent.at;
}

/// A correction also replaces those that its author tried before it, unless they are critical.
void drop_held_copies(Level level, Exam& exam, const Report& sent, WrittenFor written_for) {
  const auto is_copy = [&](const Report& held) {
    return held.kind == sent.kind && held.text == sent.text &&
           (held.critical.empty() || !sent.critical.empty());
  };
  for (Report& held : exam.held_texts) {
    if (is_copy(held) || sent.kind != ReportKind::correction) break;
    held.settled |= held.kind == sent.kind && was_known(level, held, sent, written_for) &&
                    (held.critical.empty() || !sent.critical.empty());
  }
  std::erase_if(exam.held_texts, is_copy);
  for (Report& held : exam.held_texts)
    held.settled |= held.kind == ReportKind::withdrawal && sent.kind == ReportKind::withdrawal;
}

/// The doctor is acting on what they heard, and may never open the version that the feed files.
bool retracts_phoned_finding(const Context& ctx, const Exam& exam, const Report& version) {
  if (!levels::settles_critical_by_call(ctx.level())) return false;
  const std::string before = critical_mark(exam);
  const auto is_removed = [&](std::string_view finding) {
    return !std::ranges::contains(findings_in(version.critical), finding);
  };
  return version.kind >= ReportKind::correction &&
         std::ranges::any_of(findings_in(before), is_removed) &&
         (levels::binds_texts(ctx.level()) ? exam.was_result_phoned
                                           : replay::was_result_phoned(exam));
}

}  // namespace

/// The hospital may be acting on a text that is corrected or withdrawn, so those cannot wait.
void await_opening(Context& ctx, Exam& exam) {
  const Rules& rules = ctx.rules();
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  if (!levels::awaits_opening(ctx.level()) || !hospital) return;
  const bool has_feed = !hospital->recipients.empty();
  if (has_feed && (!levels::phones_every_missing_report(ctx.level()) || is_delivered(exam))) return;
  if (rules.close_after <= rules.undelivered_call) return;  // as in replays: no time to open it
  const bool is_urgent =
      exam.urgency <= Urgency::p1 || exam.reports.back().kind > ReportKind::addendum;
  const int factor = is_urgent ? 1 : exam.urgency == Urgency::p2 ? 6 : 48;
  const FedTime due = ctx.at + std::min(rules.undelivered_call * factor, rules.close_after);
  exam.open_by = exam.open_by ? std::min(exam.open_by, due) : due;
  exam.awaits_feed = has_feed;
}

ReportVersion next_version(const Exam& exam) {
  ReportVersion last;
  for (const Report& r : exam.reports) last = std::max(last, r.version);
  return next(last);
}

bool is_withdrawn(const Exam& exam) {
  const auto newest = std::find_if(exam.reports.rbegin(), exam.reports.rend(), [](const Report& r) {
    return is_version(r.kind) && r.kind != ReportKind::addendum;
  });
  return newest != exam.reports.rend() && newest->kind == ReportKind::withdrawal;
}

bool has_unseen_critical(const Exam& exam) {
  const auto is_unsent = [](const Report& text) {
    return !text.critical.empty() && !text.settled && !text.version &&
           text.kind != ReportKind::preliminary;
  };
  return has(exam.flags, ExamFlag::critical) || std::ranges::any_of(exam.held_texts, is_unsent) ||
         std::ranges::any_of(exam.reports, is_unsent);
}

void raise_critical(Context& ctx, Exam& exam, const Report& report) {
  if (report.critical.empty()) return;
  if (levels::raises_every_mark(ctx.level())) {
    // The report of a split exam repeats marks that were raised with each region.
    if (exam.regions.empty()) raise_mark(ctx, exam, report, MarkedText::sent);
    return;
  }
  exam.critical = report.critical;
  await_critical_ack(ctx, exam);
}

Answer keep_late(Context& ctx, Exam& exam, Report report) {
  const Errc code = is_final(exam.state) ? Errc::already_final : Errc::stale;
  const PersonId author = report.author;
  raise_mark(ctx, exam, report,
             is_outdated(report, exam) ? MarkedText::outdated : MarkedText::unsent);
  recall_if_sent(ctx, exam, report);
  if (ctx.written) note_sent_while_stored(ctx, exam, report);
  if (exam.reports.size() < limits::reports_per_exam) {
    report.kind = ReportKind::late;
    exam.reports.push_back(std::move(report));
    exam.flags = exam.flags | ExamFlag::late_report;
  } else {
    if (levels::binds_texts(ctx.level())) report.id = id_to_store(ctx, &exam, report);
    ctx.state.insert_parked({report.id, exam.id, std::move(report)});
  }
  record(ctx, exam, EventKind::report_late).session = in_hand_of(exam);
  check_second_reading(ctx, exam, author);
  Answer answer = refuse(code, Why::report_kept);
  answer.exam = exam.id;
  answer.epoch = exam.epoch;
  return answer;
}

void validate(Context& ctx, Exam& exam, Report report) {
  report.kind = ReportKind::final_;
  report.settled = false;
  report.version = next_version(exam);
  const ReportVersion version = report.version;
  const PersonId author = report.author;
  const SessionId previous_holder = exam.reader_session;
  const PersonId submitted_by = is_submitted(exam) ? exam.reader : PersonId{};
  const bool withdrawn = exam.state == ExamState::offered && exam.reader != author;
  const bool is_anothers = exam.reader && exam.reader != author;  // or adopted by who had it
  if (withdrawn) {
    record_leaving(ctx, exam, EventKind::offer_withdrawn, ExamState::validated, "signed").session =
        previous_holder;
  }
  // If the duty head has adopted a late report, the current reader loses the exam and is notified.
  const bool decided =
      is_being_read(exam) && previous_holder != ctx.proposal.session && !submitted_by;
  if (decided) {
    record_leaving(ctx, exam, EventKind::read_taken_over, ExamState::validated, "signed").session =
        previous_holder;
  }
  const bool was_given = exam.state == ExamState::offered || is_being_read(exam);
  enter(ctx, exam, ExamState::validated);
  if (was_given) take_from_reader(ctx, exam);
  exam.reader = author;
  credit(ctx, exam, submitted_by ? submitted_by : author);
  if (const Session* s = is_anothers ? ctx.state.session_of(author, Role::reader) : nullptr) {
    exam.reading_site = s->site;
  }
  exam.offered_until = {};
  exam.signed_at = ctx.at;
  exclude_unreviewed_regions(exam);
  // The text of a replacement, and so its critical result, reaches the hospital as its parent's.
  if (exam.purpose != Purpose::replacement) raise_critical(ctx, exam, report);
  exam.reports.push_back(std::move(report));
  record(ctx, exam, EventKind::report_validated, std::to_string(version.value)).session =
      submitted_by ? previous_holder : ctx.proposal.session;
  notify_earlier_readers(ctx, exam, author);
  close_task(ctx, exam, TaskKind::call_reader);
  close_task(ctx, exam, TaskKind::hand_over);
  close_task(ctx, exam, TaskKind::urgency_asked);
  if (has(exam.flags, ExamFlag::unacked_change)) {
    open_task(ctx, exam, TaskKind::ack_change, ctx.rules().task);
  }
  refuse_cancel(ctx, exam, "read");
  if (exam.parent) {
    child_was_read(ctx, exam);
  } else {
    owe_deliveries(ctx, exam, version);
    ask_to_phone(ctx, exam);
    await_opening(ctx, exam);
  }
  ctx.state.reindex(exam);
  update_child_urgencies(ctx, exam, exam.urgency);
  if (was_given) next_for(ctx, previous_holder);
}

void add_version(Context& ctx, Exam& exam, Report report, WrittenFor written_for) {
  take_back(ctx, exam);
  const ReportKind kind = report.kind;
  const bool retracts = retracts_phoned_finding(ctx, exam, report);
  drop_held_copies(ctx.level(), exam, report, written_for);
  const ReportVersion version = report.version = next_version(exam);
  const SessionId previous_author = responsible_reader(ctx.state, exam);
  exam.reports.push_back(std::move(report));
  enter(ctx, exam, ExamState::validated);  // restarts the delivery timeouts (T17)
  exam.delivered_at = {};
  Event& event = record(ctx, exam, EventKind::report_revised, std::string(name_of(kind)));
  if (levels::notifies_author(ctx.level())) event.session = previous_author;
  raise_critical(ctx, exam, exam.reports.back());
  if (retracts) await_critical_ack(ctx, exam);
  if (kind == ReportKind::withdrawal) {
    exam.regions.clear();
    open_task(ctx, exam, TaskKind::new_report, ctx.rules().task);
  } else {
    close_task(ctx, exam, TaskKind::new_report);
    if (!lacks_images(exam.reports.back(), exam))
      close_task(ctx, exam, TaskKind::images_after_report);
  }
  owe_deliveries(ctx, exam, version);
  ask_to_phone(ctx, exam);
  await_opening(ctx, exam);
  if (!levels::replaces_withdrawn_report(ctx.level())) return;
  if (kind == ReportKind::withdrawal) return (void)require_reading(ctx, exam, Purpose::replacement);
  cancel_child(ctx, exam, Purpose::replacement);
}

}  // namespace vigie::room
