// After the report: told by word of mouth, added to, corrected, withdrawn, taken note of (T19, T25,
// T27).
#include <algorithm>

#include "actors/core/room/context.hpp"
#include "actors/core/room/local_rules.hpp"

namespace vigie::room {
namespace {

bool reads_or_read(const Exam& exam, PersonId person) {
  if (exam.reader == person || exam.last_reader == person) return true;
  return std::any_of(exam.reports.begin(), exam.reports.end(),
                     [&](const Report& r) { return r.author == person; });
}

/// Of a version that the hospital has: who may add to it.
bool is_author(const Exam& exam, PersonId person) {
  return std::any_of(exam.reports.begin(), exam.reports.end(),
                     [&](const Report& r) { return is_version(r.kind) && r.author == person; });
}

Errc may_revise(const Context& ctx, const Exam& exam, ReportKind kind) {
  if (ctx.role == Role::duty_head) {
    return kind == ReportKind::withdrawal ? Errc::ok : Errc::unauthorised;
  }
  return is_author(exam, ctx.by) ? Errc::ok : Errc::not_holder;
}

/// That of the newest whole text, or of an addendum to it; empty: none.
std::string critical_mark(const Exam& exam) {
  std::string mark;
  for (const Report& report : exam.reports) {
    const bool leaves_mark = report.kind == ReportKind::addendum && report.critical.empty();
    if (is_version(report.kind) && !leaves_mark) mark = report.critical;
  }
  return mark;
}

}  // namespace

void raise_critical(Context& ctx, Exam& exam, const Report& report) {
  if (report.critical.empty()) return;
  exam.critical = report.critical;
  set_flag(exam, ExamFlag::critical, true);
  open_task(ctx, exam, TaskKind::critical_result, ctx.rules().critical_ack);
}

void add_version(Context& ctx, Exam& exam, Report report) {
  take_back(ctx, exam);
  const ReportKind kind = report.kind;
  const ReportVersion version = report.version = next_version(exam);
  const SessionId previous_author = responsible_reader(ctx.state, exam);
  exam.reports.push_back(std::move(report));
  enter(ctx, exam, ExamState::validated);  // T17's clock begins anew
  exam.delivered_at = {};
  Event& event = record(ctx, exam, EventKind::report_revised, std::string(name_of(kind)));
  if (levels::notifies_author(ctx.level())) event.session = previous_author;
  raise_critical(ctx, exam, exam.reports.back());
  if (kind == ReportKind::withdrawal) {
    open_task(ctx, exam, TaskKind::new_report, ctx.rules().task);
  } else {
    close_task(ctx, exam, TaskKind::new_report);
    close_task(ctx, exam, TaskKind::images_after_report);
  }
  owe_deliveries(ctx, exam, version);
  ask_to_phone(ctx, exam);
  if (!levels::replaces_withdrawn_report(ctx.level())) return;
  kind == ReportKind::withdrawal ? ask_replacement(ctx, exam.id) : cancel_replacement(ctx, exam);
}

Answer on_tell_result(Context& ctx, const TellResult& command) {
  const Exam* found = ctx.exam;
  if (!is_reason(command.to)) return refuse(Errc::bad_value, Why::told_size);
  if (command.text.size() > paragraph_bytes_max(ctx)) return refuse_paragraph(ctx, Why::told_size);
  const bool may = ctx.role != Role::reader || reads_or_read(*found, ctx.by);
  if (!may) return refuse(Errc::not_holder);
  Exam& exam = ctx.state.edit_exam(found->id);
  note(ctx, exam, EventKind::result_told, command.to + ": " + command.text);
  record(ctx, exam, EventKind::result_told, command.to);
  close_task(ctx, exam, TaskKind::call_hospital);
  close_task(ctx, exam, TaskKind::phone_preliminary);
  return done(exam);
}

Answer on_revise_report(Context& ctx, const ReviseReport& command) {
  const Exam* found = ctx.exam;
  const bool known_kind = command.kind >= ReportKind::addendum;
  if (!command.report || !known_kind || command.text.empty()) {
    return refuse(Errc::bad_value, Why::report_parts);
  }
  if (command.text.size() > limits::report_bytes) return refuse(Errc::too_large);
  if (is_refused_as_rtf(ctx, command.text)) return refuse(Errc::bad_value, Why::rich_text);
  const auto known = std::find_if(found->reports.begin(), found->reports.end(),
                                  [&](const Report& r) { return r.id == command.report; });
  if (known != found->reports.end()) {
    Answer again = done_again(*found);
    if (known->kind == ReportKind::late && levels::tells_late_revisions(ctx.level())) {
      again.code = Errc::stale;
      explain(again, Why::report_kept);
    }
    return again;
  }
  const bool has_report =
      found->state == ExamState::validated || found->state == ExamState::delivered;
  if (!has_report || found->parent) {
    return wrong_state(*found);
  }
  if (const Errc code = may_revise(ctx, *found, command.kind); code != Errc::ok) {
    return refuse(code);
  }
  if (found->reports.size() >= limits::reports_per_exam) return refuse(Errc::limit_reached);
  Exam& exam = ctx.state.edit_exam(found->id);
  Report report = make_report(ctx, command.report, exam.epoch, command.text);
  report.kind = command.kind;
  if (levels::marks_any_report_critical(ctx.level()) && command.kind != ReportKind::withdrawal) {
    report.critical = command.critical;
  }
  const bool keeps_mark = command.kind == ReportKind::correction && !command.drops_critical &&
                          levels::keeps_critical_mark(ctx.level());
  if (keeps_mark && report.critical.empty()) report.critical = critical_mark(exam);
  add_version(ctx, exam, std::move(report));
  return done(exam);
}

Answer on_ack_critical(Context& ctx, const AckCritical&) {
  const Exam* found = ctx.exam;
  if (found->critical.empty()) return refuse(Errc::wrong_state, Why::no_critical);
  if (!has(found->flags, ExamFlag::critical)) {
    return done_again(*found);
  }
  Exam& exam = ctx.state.edit_exam(found->id);
  set_flag(exam, ExamFlag::critical, false);
  Event& event = record(ctx, exam, EventKind::critical_acked);
  if (levels::notifies_author(ctx.level())) event.session = responsible_reader(ctx.state, exam);
  close_task(ctx, exam, TaskKind::critical_result);
  return done(exam);
}

}  // namespace vigie::room
