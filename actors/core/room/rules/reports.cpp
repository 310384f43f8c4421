// Reports: preliminary, signed, late (T15, T16, T16b). A report is kept whatever its epoch.
#include <algorithm>

#include "actors/core/room/context.hpp"
#include "actors/core/room/filing.hpp"
#include "actors/core/room/late_reports.hpp"
#include "actors/core/room/local_rules.hpp"
#include "messages/types/utf8.hpp"

namespace vigie::room {

Report make_report(const Context& ctx, ReportId id, const Epoch& epoch, const std::string& text) {
  Report report;
  report.id = id;
  report.epoch = epoch;
  report.author = ctx.by;
  report.site = ctx.proposal.door;
  report.index = ctx.index;
  report.at = ctx.written ? std::min(ctx.written, ctx.at) : ctx.at;
  report.text = text;
  report.revision = std::min(ctx.written_revision, ctx.directory().revision());
  return report;
}

ReportVersion next_version(const Exam& exam) {
  ReportVersion last;
  for (const Report& r : exam.reports) last = std::max(last, r.version);
  return next(last);
}

Answer keep_late(Context& ctx, Exam& exam, Report report) {
  const Errc code = is_final(exam.state) ? Errc::already_final : Errc::stale;
  const PersonId author = report.author;
  if (exam.reports.size() < limits::reports_per_exam) {
    report.kind = ReportKind::late;
    exam.reports.push_back(std::move(report));
    exam.flags = exam.flags | ExamFlag::late_report;
  } else {
    ctx.state.insert_parked({report.id, exam.id, std::move(report)});
  }
  record(ctx, exam, EventKind::report_late).session = in_hand_of(exam);
  check_second_reading(ctx, exam, author);
  Answer answer = refuse(code, Why::report_kept);
  answer.exam = exam.id;
  answer.epoch = exam.epoch;
  return answer;
}

namespace {

const Report* find_report(const Exam& exam, ReportId id) {
  const auto at = std::find_if(exam.reports.begin(), exam.reports.end(), [&](const Report& r) {
    return r.id == id && r.kind != ReportKind::preliminary;
  });
  return at == exam.reports.end() ? nullptr : &*at;
}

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

}  // namespace

void validate(Context& ctx, Exam& exam, Report report) {
  report.kind = ReportKind::final_;
  report.settled = false;
  report.version = next_version(exam);
  const ReportVersion version = report.version;
  const PersonId author = report.author;
  const SessionId was_in_hand_of = exam.reader_session;
  const bool withdrawn = exam.state == ExamState::offered && exam.reader != author;
  const bool is_anothers = exam.reader && exam.reader != author;  // or adopted by who had it
  if (withdrawn) {
    record_leaving(ctx, exam, EventKind::offer_withdrawn, ExamState::validated, "signed").session =
        was_in_hand_of;
  }
  // The duty head has adopted another's: who reads it must know that it is no longer his.
  const bool decided = is_being_read(exam) && was_in_hand_of != ctx.proposal.session;
  if (decided) {
    record_leaving(ctx, exam, EventKind::read_taken_over, ExamState::validated, "signed").session =
        was_in_hand_of;
  }
  const bool was_given = exam.state == ExamState::offered || is_being_read(exam);
  enter(ctx, exam, ExamState::validated);
  if (was_given) take_from_reader(ctx, exam);
  exam.reader = author;
  credit(ctx, exam, author);
  if (const Session* s = is_anothers ? ctx.state.session_of(author, Role::reader) : nullptr) {
    exam.reading_site = s->site;
  }
  exam.offered_until = {};
  exam.signed_at = ctx.at;
  // The text of a replacement, and so its critical result, reaches the hospital as its parent's.
  if (exam.purpose != Purpose::replacement) raise_critical(ctx, exam, report);
  exam.reports.push_back(std::move(report));
  record(ctx, exam, EventKind::report_validated, std::to_string(version.value)).session =
      ctx.proposal.session;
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
  }
  ctx.state.reindex(exam);
  if (was_given) next_for(ctx, was_in_hand_of);
}

namespace {

/// T15: replaces the one before.
void keep_preliminary(Context& ctx, Exam& exam, Report report) {
  report.kind = ReportKind::preliminary;
  std::erase_if(exam.reports, [](const Report& r) { return r.kind == ReportKind::preliminary; });
  exam.reports.push_back(std::move(report));
  enter(ctx, exam, ExamState::preliminary);
  record(ctx, exam, EventKind::report_preliminary).session = ctx.proposal.session;
  if (levels::marks_any_report_critical(ctx.level()))
    raise_critical(ctx, exam, exam.reports.back());
  owe_preliminary(ctx, exam);
}

/// A reading that must come first is not done: the text is kept, as preliminary where he holds it.
Answer keep_until_read(Context& ctx, Exam& exam, Report report) {
  const bool replaces = std::any_of(exam.reports.begin(), exam.reports.end(), [](const Report& r) {
    return r.kind == ReportKind::preliminary;
  });
  const bool fits = replaces || exam.reports.size() < limits::reports_per_exam;
  if (!is_in_hand(exam.state) || !fits) return keep_late(ctx, exam, std::move(report));
  keep_preliminary(ctx, exam, std::move(report));
  Answer answer = refuse(Errc::wrong_state, Why::kept_preliminary);
  answer.exam = exam.id;
  answer.epoch = exam.epoch;
  return answer;
}

/// Must it be read once more before a text of `author` is final? A supervised reader's must be, by
/// an autonomous one (R13), whom this asks; who adopts it answers for it as its author does.
bool waits_for_reading(Context& ctx, const Exam& exam, PersonId author) {
  if (has_open_mandatory(ctx.state, exam)) return true;
  if (!needs_supervision(ctx.state, exam, ctx.role == Role::reader ? ctx.by : author)) return false;
  if (is_in_hand(exam.state)) ask_supervision(ctx, exam.id);
  return true;
}

bool holds(const Context& ctx, const Exam& exam, const Epoch& epoch) {
  const bool given = is_in_hand(exam.state) || exam.state == ExamState::offered ||
                     exam.state == ExamState::suspended;
  const bool is_unnamed = epoch == Epoch{} && levels::takes_report_of_holder(ctx.level());
  const bool same_epoch = exam.epoch == epoch || is_unnamed;
  return given && exam.reader_session == ctx.proposal.session && same_epoch;
}

}  // namespace

Answer on_preliminary(Context& ctx, const Preliminary& command) {
  const Exam* found = ctx.exam;
  if (command.text.size() > limits::report_bytes) return refuse(Errc::too_large);
  if (is_refused_as_rtf(ctx, command.text)) return refuse(Errc::bad_value, Why::rich_text);
  if (!holds(ctx, *found, command.epoch) || !is_in_hand(found->state)) {
    Answer answer = refuse(Errc::stale);
    answer.epoch = found->epoch;
    return answer;
  }
  if (found->reports.size() >= limits::reports_per_exam) return refuse(Errc::limit_reached);
  Exam& exam = ctx.state.edit_exam(found->id);
  Report report = make_report(ctx, command.report, command.epoch, command.text);
  if (levels::marks_any_report_critical(ctx.level())) report.critical = command.critical;
  keep_preliminary(ctx, exam, std::move(report));
  return done(exam);
}

Answer on_sign(Context& ctx, const Sign& command) {
  if (!command.report) return refuse(Errc::bad_value, Why::report_id);
  if (command.text.size() > limits::report_bytes) return refuse(Errc::too_large);
  if (is_refused_as_rtf(ctx, command.text)) return refuse(Errc::bad_value, Why::rich_text);
  if (command.critical.size() > limits::name_bytes)
    return refuse(Errc::bad_value, Why::critical_size);
  Report report = make_report(ctx, command.report, command.epoch, command.text);
  report.critical = command.critical;
  const Exam* found = ctx.state.exams().find(command.exam);
  if (!found) {
    if (drops_report_of_erased(ctx, command.exam)) return refuse(Errc::erased);
    park_report(ctx, command.exam, std::move(report));
    Answer answer = refuse(Errc::unknown_exam, Why::report_parked);
    answer.exam = command.exam;
    return answer;
  }
  if (const Report* known = find_report(*found, command.report)) {
    Answer again = done(*found);
    again.duplicate = true;
    if (known->kind == ReportKind::late) {
      again.code = Errc::stale;
      if (!levels::compares_texts(ctx.level())) explain(again, Why::report_kept);
    }
    // A door has filed it before a reading that must come first: it is his still, and to be signed.
    const bool is_early = known->kind == ReportKind::late && !known->settled &&
                          known->epoch == command.epoch && holds(ctx, *found, command.epoch);
    if (is_early && levels::keeps_reports(ctx.level())) {
      again.code = Errc::wrong_state;
      explain(again, Why::filed_late);
    }
    return again;
  }
  Exam& exam = ctx.state.edit_exam(found->id);
  const bool is_garbled = levels::marks_encoding(ctx.level()) && !is_utf8(command.text);
  if (is_garbled) exam.flags = exam.flags | ExamFlag::bad_charset;
  const bool waiting = exam.state == ExamState::ready || exam.state == ExamState::offered;
  const bool last_holder = waiting && exam.last_reader == ctx.by;
  const bool his = holds(ctx, exam, command.epoch);
  if (!his && !last_holder) return keep_late(ctx, exam, std::move(report));
  if (waits_for_reading(ctx, exam, ctx.by)) {
    // Of one that a door files nobody may be there to sign it again: it is not to be replaced.
    const bool is_filed = static_cast<bool>(ctx.written);
    return is_filed ? keep_late(ctx, exam, std::move(report))
                    : keep_until_read(ctx, exam, std::move(report));
  }
  validate(ctx, exam, std::move(report));
  Answer answer = done(exam);
  if (is_garbled) explain(answer, Why::not_utf8);
  return answer;
}

Answer on_settle_late(Context& ctx, const SettleLate& command) {
  const Exam* found = ctx.exam;
  const Report* late = find_report(*found, command.report);
  const ParkedReport* parked = late ? nullptr : parked_report_of(ctx, command);
  if (parked) late = &parked->report;
  if (!late || (!parked && late->kind != ReportKind::late) || (parked && command.adopt)) {
    return refuse(Errc::bad_value, Why::no_late_report);
  }
  if (late->settled) return done_again(*found);
  const bool reads_it = found->reader == ctx.by && !is_final(found->state);
  const bool may = reads_it || ctx.role == Role::duty_head ||
                   (is_final(found->state) && found->reader == ctx.by);
  if (!may) return refuse(Errc::not_holder);
  if (command.adopt && is_final(found->state)) return refuse(Errc::already_final);
  if (command.adopt && !is_in_hand(found->state)) return wrong_state(*found);
  if (command.adopt && waits_for_reading(ctx, *found, late->author)) {
    return refuse(Errc::wrong_state, Why::reading_open);
  }
  Exam& exam = ctx.state.edit_exam(found->id);
  const auto at = std::find_if(exam.reports.begin(), exam.reports.end(),
                               [&](const Report& r) { return r.id == command.report; });
  (parked ? ctx.state.edit_parked(command.report).report : *at).settled = true;
  record(ctx, exam, EventKind::late_settled, command.adopt ? "adopted" : "kept mine");
  if (command.adopt) {
    Report adopted = *at;
    exam.reports.erase(at);
    validate(ctx, exam, std::move(adopted));
  }
  clear_late_flag(exam);
  return done(exam);
}

}  // namespace vigie::room
