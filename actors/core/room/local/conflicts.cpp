// What the readers and the duty head are told when a centre's cut has led to two opinions (T42).
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/reports.hpp"

namespace vigie::room {
namespace {

bool has_note(const Exam& exam, EventKind kind, const std::string& text) {
  return std::ranges::any_of(exam.notes, [&](const Note& one) {
    return one.event == static_cast<std::uint8_t>(kind) && one.text == text;
  });
}

/// A parked report has a kind only if it was imported, or if park_report() found that a cut may
/// explain it.
bool follows_cut(const Report& parked) { return parked.kind != ReportKind::none; }

}  // namespace

void open_conflict(Context& ctx, Exam& exam, std::string what) {
  if (!has_note(exam, EventKind::exam_imported, what)) {
    note(ctx, exam, EventKind::exam_imported, std::move(what));
  }
  open_task(ctx, exam, TaskKind::local_conflict, ctx.rules().task);
}

void notify_read_twice(Context& ctx, Exam& exam, std::vector<PersonId> readers) {
  std::ranges::sort(readers);
  readers.erase(std::unique(readers.begin(), readers.end()), readers.end());
  set_flag(exam, ExamFlag::read_twice, true);
  for (const PersonId reader : readers) {
    Event& event = record(ctx, exam, EventKind::read_twice);
    event.by = exam.timeline.back().by = reader;
    const Session* session = ctx.state.session_of(reader, Role::reader);
    if (session) event.session = session->id;
  }
}

void check_second_reading(Context& ctx, Exam& exam, PersonId author) {
  const bool was_local = has(exam.flags, ExamFlag::local);
  if (ctx.state.local_room() || !levels::notifies_second_reading(ctx.level())) return;
  if (!was_local && !ctx.written) return;
  std::vector<PersonId> readers = {author};
  if (is_being_read(exam)) readers.push_back(exam.reader);
  for (const Report& report : exam.reports) {
    if (is_version(report.kind)) readers.push_back(report.author);
  }
  const bool has_other = std::ranges::count(readers, author) < std::ssize(readers);
  const bool is_second = was_local && is_final(exam.state);
  if (has_other || is_second) notify_read_twice(ctx, exam, std::move(readers));
  if (is_ended_unread(exam.state)) {
    open_conflict(ctx, exam, "compte rendu signé alors que l'examen est annulé ou refusé");
  } else if (is_second && !has_disputed_report(ctx.state, exam)) {
    open_conflict(ctx, exam, "deux comptes rendus du même radiologue");
  }
}

std::vector<ExamId> exams_to_reopen(const State& shared) {
  std::vector<ExamId> exams;
  for (const auto& [id, slot] : shared.parked().slots()) {
    const ParkedReport& parked = slot.record;
    if (!parked.report.settled && follows_cut(parked.report)) exams.push_back(parked.exam);
  }
  for (const Memo* memo : shared.memos_of(MemoKind::unlinked_studies)) exams.push_back(memo->exam);
  std::erase_if(exams, [&](ExamId exam) {
    const OrderRecord* order = shared.orders().find(exam);
    const bool was_read = order && order->closed_at && !order->unread;
    return !was_read || order->archived_at <= shared.forgotten().through;
  });
  std::ranges::sort(exams);
  exams.erase(std::unique(exams.begin(), exams.end()), exams.end());
  return exams;
}

void keep_parked_as_late(Context& ctx, Exam& exam, Report report) {
  if (!follows_cut(report)) return (void)keep_late(ctx, exam, std::move(report));
  if (report.epoch.origin) set_flag(exam, ExamFlag::local, true);
  // The shared room had the order, so the local room sent its versions as preliminary.
  if (is_version(report.kind)) ask_to_phone_late(ctx, exam, report);
  const FedTime written = std::exchange(ctx.written, report.at);
  (void)keep_late(ctx, exam, std::move(report));
  ctx.written = written;
  // The parked report was a task, and must remain one.
  if (!has_disputed_report(ctx.state, exam) && !has_task(exam, TaskKind::local_conflict)) {
    open_conflict(ctx, exam, "compte rendu reçu après la clôture de l'examen");
  }
}

void settle_conflict(Exam& exam) {
  if (is_open(exam)) return;
  for (Report& report : exam.reports) report.settled |= report.kind == ReportKind::late;
  clear_late_flag(exam);
}

bool outlasts_exam(const Task& task) {
  return task.kind == TaskKind::local_conflict || task.kind == TaskKind::review_local ||
         task.kind == TaskKind::refused_message;
}

Answer on_note_refused_message(Context& ctx, const NoteRefusedMessage& command) {
  if (command.text.empty() || command.text.size() > limits::message_bytes) {
    return refuse(Errc::bad_value, Why::message_size);
  }
  const Exam& found = *ctx.exam;
  if (has_task(found, TaskKind::refused_message) &&
      has_note(found, EventKind::message_refused, command.text)) {
    return done_again(found);
  }
  Exam& exam = ctx.state.edit_exam(found.id);
  note(ctx, exam, EventKind::message_refused, command.text);
  record(ctx, exam, EventKind::message_refused);
  open_task(ctx, exam, TaskKind::refused_message, ctx.rules().task);
  return done(exam);
}

}  // namespace vigie::room
