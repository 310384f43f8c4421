// Records a phoned result (T25), and the hospital's acknowledgement of a critical result.
#include <algorithm>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

void settle_critical(Context& ctx, Exam& exam) {
  set_flag(exam, ExamFlag::critical, false);
  Event& event = record(ctx, exam, EventKind::critical_acked);
  if (levels::notifies_author(ctx.level())) event.session = responsible_reader(ctx.state, exam);
  close_task(ctx, exam, TaskKind::critical_result);
}

void record_result_call(Context& ctx, Exam& exam, const TellResult& call) {
  note(ctx, exam, EventKind::result_told, call.to + ": " + call.text);
  record(ctx, exam, EventKind::result_told, call.to);
  exam.was_result_phoned = levels::binds_texts(ctx.level());
}

}  // namespace

bool is_uninvolved_reader(const Attempt& ctx, const Exam& exam) {
  if (ctx.role != Role::reader || exam.reader == ctx.by || exam.last_reader == ctx.by) return false;
  return !std::ranges::contains(exam.reports, ctx.by, &Report::author) &&
         !std::ranges::contains(exam.critical_marks, ctx.by, &CriticalMark::author) &&
         !is_author(exam, ctx.by);
}

Refusal check(const Attempt& ctx, const TellResult& command) {
  if (!is_reason(command.to)) return refuse(Errc::bad_value, Why::told_size);
  if (command.text.size() > paragraph_bytes_max(ctx)) return refuse_paragraph(ctx, Why::told_size);
  if (is_uninvolved_reader(ctx, *ctx.exam)) return refuse(Errc::not_holder);
  return {};
}

Answer on_tell_result(Context& ctx, const TellResult& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  Exam& marked = ctx.state.edit_exam(marked_exam(ctx.state, *ctx.exam).id);
  record_result_call(ctx, exam, command);
  if (marked.id != exam.id) record_result_call(ctx, marked, command);
  const bool settles = levels::settles_critical_by_call(ctx.level());
  const LogIndex seen = results_phoned(ctx, marked, command.seen);
  bool is_all_told = !settles || !seen || newest_result(marked) <= seen;
  if (is_all_told) {
    exam.open_by = {};
    close_task(ctx, exam, TaskKind::call_hospital);
    close_task(ctx, exam, TaskKind::phone_preliminary);
  }
  if (settles && has(marked.flags, ExamFlag::critical)) {
    is_all_told &= settle_shown_marks(ctx, marked, command.seen);
    if (is_all_told) settle_critical(ctx, marked);
  }
  Answer answer = done(exam);
  if (!is_all_told) explain(answer, Why::newer_result);
  return answer;
}

Refusal check(const Attempt& ctx, const AckReport& command) {
  const bool is_news = ctx.exam->open_by && next(command.version) == next_version(*ctx.exam);
  return is_news ? Refusal{} : done_again(*ctx.exam);
}

Answer on_ack_report(Context& ctx, const AckReport&) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  exam.open_by = {};
  add_to_timeline(exam, {ctx.index, ctx.at, ctx.by, ctx.door,
                         static_cast<std::uint8_t>(EventKind::report_opened)});
  close_task(ctx, exam, TaskKind::call_hospital);
  return done(exam);
}

Refusal check(const Attempt& ctx, const AckCritical&) {
  if (ctx.exam->critical.empty()) return refuse(Errc::wrong_state, Why::no_critical);
  if (!has(marked_exam(ctx.state, *ctx.exam).flags, ExamFlag::critical)) {
    return done_again(*ctx.exam);
  }
  return {};
}

Answer on_ack_critical(Context& ctx, const AckCritical& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  Exam& marked = ctx.state.edit_exam(marked_exam(ctx.state, *ctx.exam).id);
  if (!settle_shown_marks(ctx, marked, command.seen)) return repeat_newer_mark(ctx, marked);
  if (exam.open_by && !exam.reports.back().critical.empty()) exam.open_by = {};
  settle_critical(ctx, marked);
  return done(exam);
}

}  // namespace vigie::room
