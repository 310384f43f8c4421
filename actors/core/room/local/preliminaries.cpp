// Reports that a local room sends as preliminary, and the calls that they need (T37). The timeline
// records each one, under its author and its time.
#include <algorithm>

#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

void record_sent_as_preliminary(const Context& ctx, Exam& exam, const Report& report) {
  if (was_sent_as_preliminary(exam, report)) return;
  add_to_timeline(exam, {ctx.index, report.at, report.author, report.site,
                         static_cast<std::uint8_t>(EventKind::report_preliminary)});
}

}  // namespace

bool has_late_preliminary(const Exam& exam) {
  return std::ranges::any_of(exam.reports, [&](const Report& report) {
    return report.kind == ReportKind::late && was_sent_as_preliminary(exam, report);
  });
}

void ask_to_phone(Context& ctx, Exam& exam) {
  if (exam.parent) return;
  const Report& newest = exam.reports.back();
  if (has(exam.flags, ExamFlag::goes_preliminary)) {
    record_sent_as_preliminary(ctx, exam, newest);
  } else if (newest.kind != ReportKind::final_ || !has_late_preliminary(exam)) {
    return;
  }
  open_task(ctx, exam, TaskKind::phone_preliminary, ctx.rules().task);
}

void ask_to_phone_late(Context& ctx, Exam& exam, const Report& report) {
  if (exam.parent) return;
  record_sent_as_preliminary(ctx, exam, report);
  if (is_ended_unread(exam.state)) return;  // the duty head has a conflict to settle
  open_task(ctx, exam, TaskKind::phone_preliminary, ctx.rules().task);
}

}  // namespace vigie::room
