// Reports that a local room sends as preliminary, and the calls that they need (T37).
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

void record_sent_as_preliminary(const Context& ctx, Exam& exam, Report& report) {
  // The shared room's timeline gets the local room's own item.
  const bool is_event = ctx.state.local_room() || !report.basis.is_set;
  if (is_event && !was_sent_as_preliminary(exam, report)) {
    add_to_timeline(exam, {ctx.index, report.at, report.author, report.site,
                           static_cast<std::uint8_t>(EventKind::report_preliminary)});
  }
  if (report.basis.is_set) report.sent_locally = LocalSending::preliminary;
}

}  // namespace

LocalSending local_sending_of(const Exam& exam, const Report& report) {
  return report.basis.is_set ? report.sent_locally : replay::local_sending_of(exam, report);
}

bool has_late_preliminary(const Exam& exam) {
  return std::ranges::any_of(exam.reports, [&](const Report& report) {
    return report.kind == ReportKind::late && was_sent_as_preliminary(exam, report);
  });
}

void ask_to_phone(Context& ctx, Exam& exam) {
  if (exam.parent) return;
  Report& newest = exam.reports.back();
  if (ctx.state.local_room() && newest.basis.is_set && !has(exam.flags, ExamFlag::goes_preliminary))
    newest.sent_locally = LocalSending::final_;
  if (has(exam.flags, ExamFlag::goes_preliminary)) {
    record_sent_as_preliminary(ctx, exam, newest);
  } else if (newest.kind != ReportKind::final_ || !has_late_preliminary(exam)) {
    return;
  }
  open_task(ctx, exam, TaskKind::phone_preliminary, ctx.rules().task);
}

void note_sent_while_stored(Context& ctx, Exam& exam, Report& late) {
  if (!late.basis.is_set || exam.parent || late.sent_locally != LocalSending::none) return;
  if (late.kind == ReportKind::addendum && is_open(exam)) return;  // to a region: it is not sent
  late.sent_locally = LocalSending::preliminary;
  // On an open exam, the final report will quote it and ask for the call.
  if (is_final(exam.state) && !is_outdated(late, exam)) ask_to_phone_late(ctx, exam, late);
}

void ask_to_phone_late(Context& ctx, Exam& exam, Report& report) {
  if (exam.parent) return;
  record_sent_as_preliminary(ctx, exam, report);
  if (is_ended_unread(exam.state)) return;  // the duty head has a conflict to settle
  open_task(ctx, exam, TaskKind::phone_preliminary, ctx.rules().task);
}

}  // namespace vigie::room
