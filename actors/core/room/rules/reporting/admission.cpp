// Decides what becomes of a reader's text, whatever its kind and however it arrived.
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/base/utf8.hpp"
#include "messages/types/node/replaced_preliminary.hpp"

namespace vigie::room {
namespace {

/// T15: replaces the one before.
void keep_preliminary(Context& ctx, Exam& exam, Report report) {
  enter(ctx, exam, ExamState::preliminary);
  send_preliminary(ctx, exam, with_regions(ctx.state, exam, std::move(report)));
  review_results(ctx, exam);
}

/// T75: the exam keeps those whose words `newer` lacks, while it has space for them.
void replace_preliminaries(Exam& exam, const Report& newer) {
  const bool has_space = has_space_for_replaced(exam);
  for (Report& text : exam.reports) {
    if (text.kind != ReportKind::preliminary) continue;
    const bool is_kept = text.basis.is_set && (has_space || is_replaced_preliminary(text)) &&
                         !is_outdated(text, exam) && !has_words(newer, text);
    text.settled = is_kept;
    text.basis.is_inferred = false;
  }
  std::erase_if(exam.reports,
                [](const Report& r) { return r.kind == ReportKind::preliminary && !r.settled; });
}

Answer not_sent(const Exam& exam, Errc code, Reason reason) {
  Answer answer = done(exam);
  answer.code = code;
  explain(answer, reason.why, std::move(reason.about));
  return answer;
}

Answer keep_signature_as_late(Context& ctx, Exam& exam, Report report) {
  report.kind = ReportKind::none;  // if it is parked, a kind would mean that it follows a cut
  return keep_late(ctx, exam, std::move(report));
}

bool is_same_text(const Report& one, const Report& other) {
  return one.author == other.author && one.text == other.text && one.critical == other.critical;
}

/// Signing the parent frees its reader, which can reassign the review within the same entry.
bool has_signed_parent(const State& state, const Exam& review, const Report& text) {
  const Exam* parent = is_open(review) ? state.exams().find(review.parent) : nullptr;
  return parent && is_countersignature(*parent, text);
}

/// It alerts nobody, because its author has the reply.
void record_held(Context& ctx, Exam& exam, Report text) {
  add_to_timeline(exam, {ctx.index, ctx.at, ctx.by, ctx.door,
                         static_cast<std::uint8_t>(EventKind::report_held)});
  hold_text(exam, std::move(text));
}

// Neither of these stores the same text again, which would make it newer than its review.

Answer hold_until_reviewed(Context& ctx, Exam& exam, Report report) {
  for (const Exam* one : family_of(ctx.state, exam)) take_back(ctx, ctx.state.edit_exam(one->id));
  const bool waits = std::ranges::any_of(exam.held_texts, [&](const Report& held) {
    return !held.settled && held.kind == report.kind && is_same_text(held, report) &&
           held.basis.order == report.basis.order;
  });
  if (!waits) record_held(ctx, exam, std::move(report));
  const bool has_review = require_reading(ctx, exam, Purpose::supervision);
  return not_sent(exam, has_review ? Errc::wrong_state : Errc::limit_reached, {Why::awaits_review});
}

/// T78: the task unsent_revision asks the senior, and then the duty head, to withdraw it.
Answer hold_withdrawal(Context& ctx, Exam& exam, Report withdrawal) {
  for (const Exam* one : family_of(ctx.state, exam)) take_back(ctx, ctx.state.edit_exam(one->id));
  std::erase_if(exam.held_texts,
                [](const Report& held) { return held.kind == ReportKind::withdrawal; });
  record_held(ctx, exam, std::move(withdrawal));
  open_or_repeat_task(ctx, exam, TaskKind::unsent_revision, ctx.rules().task);
  ctx.out.events.back().session = responsible_reader(ctx.state, exam);
  return not_sent(exam, Errc::wrong_state, {Why::withdrawal_needs_senior});
}

Answer hold_outdated(Context& ctx, Exam& exam, Report report, const TextSource& source) {
  // The author of a forwarded text may never get the reply. As a late report it reaches a person.
  if (ctx.written && is_open(exam)) return keep_signature_as_late(ctx, exam, std::move(report));
  Reason changes = *unseen_changes(ctx.level(), exam, report, source.revision);
  recall_if_sent(ctx, exam, report);
  return hold_unsent(ctx, exam, std::move(report), Errc::stale, std::move(changes));
}

/// The local room has already checked who holds the exam, the review and the read-back. What it
/// could not know is what the shared room has signed and been told meanwhile.
Admission admission_of_import(const Attempt& ctx, const Exam& exam, const Report& report,
                              const Exam& local) {
  if (report.kind == ReportKind::late) return Admission::late;
  // Under the same order, a version that the local room had recalled stays recalled here.
  const bool is_unfit = differs_from_local(ctx.state, exam, local) ||
                        (report.kind == ReportKind::preliminary && is_outdated(report, exam));
  if (is_unfit && report.kind != ReportKind::withdrawal) return Admission::outdated;
  if (report.kind == ReportKind::preliminary) return Admission::sent;
  return continues_report(ctx.level(), exam, local, report) ? Admission::sent : Admission::late;
}

/// Whether this signature only repeats the text that waits for a colleague.
bool waits_already(const Context& ctx, const Exam& exam, const Report& report) {
  if (is_split(ctx.state, exam)) {
    const RegionText* main = main_text(exam);
    if (!is_submitted(exam) || !main) return false;
    // After a change of the order, the same words confirm the text.
    if (!is_for_same_exam(exam, main->text, report)) return false;
    return main->text.kind == report.kind && is_same_text(main->text, report);
  }
  if (!levels::reviews_each_text(ctx.level()) || exam.state != ExamState::preliminary) return false;
  const Report* before = preliminary_of(exam);
  return before && is_same_text(*before, report) && before->basis == report.basis;
}

Answer keep_until_read(Context& ctx, Exam& exam, Report report) {
  const bool has_reading = !is_in_hand(exam.state) || has_open_mandatory(ctx.state, exam) ||
                           require_reading(ctx, exam, Purpose::supervision);
  if (report.kind == ReportKind::late) return refuse(Errc::wrong_state, Why::reading_open);
  const bool fits = preliminary_of(exam) || exam.reports.size() < limits::reports_per_exam;
  // The author of a forwarded text may not sign it again, so no later text may replace it.
  if (ctx.written || !is_in_hand(exam.state) || !fits)
    return keep_signature_as_late(ctx, exam, std::move(report));
  if (!waits_already(ctx, exam, report)) keep_preliminary(ctx, exam, std::move(report));
  submit_report(ctx, exam);
  return not_sent(exam, has_reading ? Errc::wrong_state : Errc::limit_reached,
                  {Why::kept_preliminary});
}

void send_report(Context& ctx, Exam& exam, Report report) {
  std::erase_if(exam.held_texts, [&](const Report& r) {
    return r.id == report.id && r.author == report.author && r.settled;
  });
  if (report.kind == ReportKind::preliminary) return keep_preliminary(ctx, exam, std::move(report));
  if (report.kind == ReportKind::late) {
    record(ctx, exam, EventKind::late_settled, "adopted");
    const auto slot = late_report_slot(ctx, exam, report);
    report = std::move(*slot);
    exam.reports.erase(slot);
    // As an answer it is new, although it was stored earlier.
    if (exam.parent && levels::tracks_answers(ctx.level())) report.index = ctx.index;
    validate(ctx, exam, with_regions(ctx.state, exam, std::move(report)));
    review_results(ctx, exam);
    return clear_late_flag(exam);
  }
  report = with_regions(ctx.state, exam, std::move(report));
  if (is_final(exam.state)) return add_version(ctx, exam, std::move(report));
  validate(ctx, exam, std::move(report));
  review_results(ctx, exam);
}

}  // namespace

bool holds(const Attempt& ctx, const Exam& exam, const Epoch& epoch) {
  const bool given = is_in_hand(exam.state) || exam.state == ExamState::offered ||
                     exam.state == ExamState::suspended;
  const bool is_unnamed = epoch == Epoch{} && levels::accepts_omitted_epoch(ctx.level());
  const bool same_epoch = is_current_epoch(exam, epoch) || is_unnamed;
  return given && exam.reader_session == ctx.session && same_epoch;
}

void hold_text(Exam& exam, Report text) {
  std::vector<Report>& held = exam.held_texts;
  std::erase_if(held, [&](const Report& r) {
    return r.id == text.id && r.author == text.author && (r.settled || !text.settled);
  });
  const auto oldest = std::ranges::find_if(held, &Report::settled);
  if (held.size() >= held_texts_max && oldest != held.end()) held.erase(oldest);
  held.push_back(std::move(text));
}

Admission admission_of(const Attempt& ctx, const Exam& exam, const Report& report,
                       const TextSource& source) {
  if (source.local) return admission_of_import(ctx, exam, report, *source.local);
  if (report.kind == ReportKind::withdrawal)
    return withdraws_seniors_report(ctx, exam) ? Admission::waits : Admission::sent;
  const bool is_waiting = exam.state == ExamState::ready || exam.state == ExamState::offered;
  const bool has_exam = holds(ctx, exam, report.epoch) ||
                        (is_waiting && exam.last_reader == ctx.by) ||
                        has_signed_parent(ctx.state, exam, report);
  if (report.kind == ReportKind::final_ && !has_exam) return Admission::late;
  if (unseen_changes(ctx.level(), exam, report, source.revision)) return Admission::outdated;
  if (source.side.is_open && !source.side.is_queued && levels::requires_read_back(ctx.level()))
    return Admission::unconfirmed;
  if (report.kind == ReportKind::preliminary) return Admission::sent;
  // A reader who adopts a text answers for it. The duty head does not.
  const PersonId signer = ctx.role == Role::reader ? ctx.by : report.author;
  const bool waits = (is_open(exam) && has_open_mandatory(ctx.state, exam)) ||
                     needs_supervision(ctx.state, exam, signer, report);
  return waits ? Admission::waits : Admission::sent;
}

Answer admit_report(Context& ctx, Exam& exam, Report report, const TextSource& source) {
  const Admission admission = admission_of(ctx, exam, report, source);
  if (source.local) return store_imported(ctx, exam, *source.local, std::move(report), admission);
  const bool checks_encoding = report.kind == ReportKind::final_
                                   ? levels::marks_encoding(ctx.level())
                                   : levels::marks_every_encoding(ctx.level());
  const bool is_garbled = checks_encoding && !is_utf8(report.text);
  if (is_garbled) set_flag(exam, ExamFlag::bad_charset, true);
  const bool is_new_text = report.kind != ReportKind::withdrawal && report.kind != ReportKind::late;
  if (is_new_text && (admission == Admission::sent || admission == Admission::waits))
    note_written(ctx, exam);
  // Any other text raises its mark when it becomes the report.
  const bool is_held = admission == Admission::outdated || admission == Admission::unconfirmed ||
                       (admission == Admission::waits && !is_open(exam));
  if (is_held || is_split(ctx.state, exam))
    raise_mark(ctx, exam, report,
               admission == Admission::outdated ? MarkedText::outdated : MarkedText::unsent);
  switch (admission) {
    case Admission::late:
      return admit_as_late(ctx, exam, std::move(report), source);
    case Admission::outdated:
      return hold_outdated(ctx, exam, std::move(report), source);
    case Admission::unconfirmed:
      return hold_unsent(ctx, exam, std::move(report), Errc::wrong_state, {Why::side_unconfirmed});
    case Admission::waits:
      if (report.kind == ReportKind::withdrawal)
        return hold_withdrawal(ctx, exam, std::move(report));
      ask_about_side(ctx, exam, report, source);
      return (is_open(exam) ? keep_until_read : hold_until_reviewed)(ctx, exam, std::move(report));
    case Admission::sent:
      break;
  }
  ask_about_side(ctx, exam, report, source);
  // Like a confirmation, a correction for the order as it is now answers the change.
  const bool answers_change = report.kind == ReportKind::correction && is_report_suspended(exam) &&
                              source.revision == exam.stops.revision();
  if (answers_change) clear_unacked(exam);
  send_report(ctx, exam, std::move(report));
  Answer answer = done(exam);
  if (is_garbled) explain(answer, Why::not_utf8);
  // An addendum waits with the report that it completes.
  if (is_report_suspended(exam)) explain(answer, Why::report_outdated);
  return answer;
}

Answer admit_as_late(Context& ctx, Exam& exam, Report report, const TextSource& source) {
  report.kind = ReportKind::late;
  ask_about_side(ctx, exam, report, source);
  return keep_signature_as_late(ctx, exam, std::move(report));
}

void ask_about_side(Context& ctx, Exam& exam, const Report& text, const TextSource& source) {
  if (!levels::requires_read_back(ctx.level())) return;
  // A late text is questioned when it is stored, so its adoption must leave the task open.
  const bool replaces_all =
      text.kind != ReportKind::addendum && text.kind != ReportKind::late && exam.regions.empty();
  if (replaces_all) close_task(ctx, exam, TaskKind::unconfirmed_side);
  if (!source.side.is_open || text.kind == ReportKind::withdrawal) return;
  Exam& reported = ctx.state.exams().find(exam.parent) ? ctx.state.edit_exam(exam.parent) : exam;
  if (has_task(reported, TaskKind::unconfirmed_side)) return;
  open_task(ctx, reported, TaskKind::unconfirmed_side, ctx.rules().task);
  if (const Session* author = ctx.state.session_of(text.author, Role::reader))
    ctx.out.events.back().session = author->id;
}

Answer hold_unsent(Context& ctx, Exam& exam, Report text, Errc code, Reason reason) {
  text.settled = true;
  record_held(ctx, exam, std::move(text));
  return not_sent(exam, code, std::move(reason));
}

void send_preliminary(Context& ctx, Exam& exam, Report report) {
  report.kind = ReportKind::preliminary;
  report.version = {};
  report.index = ctx.index;
  replace_preliminaries(exam, report);
  exam.reports.push_back(std::move(report));
  const bool is_readers = exam.reader == ctx.by;
  record(ctx, exam, EventKind::report_preliminary).session =
      is_readers ? ctx.proposal.session : SessionId{};
  if (levels::marks_any_report_critical(ctx.level()))
    raise_critical(ctx, exam, exam.reports.back());
  mark_preliminary_pending(ctx, exam);
  deliver_region(ctx, exam, exam.reports.back());
}

}  // namespace vigie::room
