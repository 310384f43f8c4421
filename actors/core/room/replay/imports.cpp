// Up to level 12, the import merged texts by rules of its own, and wrote timeline items for them.
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room::replay {

namespace {

bool is_next_version(const Context& ctx, const Exam& exam, const Exam& local,
                     const Report& report) {
  if (!continues_report(ctx.level(), exam, local, report)) return false;
  if (report.kind == ReportKind::final_) return !is_other_exam(ctx.state, exam, local);
  return !is_another(exam.request.patient_key, local.request.patient_key);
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

}  // namespace

void merge_local_reports(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  for (const Report& original : local.reports) {
    if (arrival.has_brought(original.id)) continue;
    const ReportId late_id = id_to_store(ctx, &exam, original);
    if (ctx.state.parked().find(late_id)) continue;
    Report report = original;
    report.index = ctx.index;
    if (is_next_version(ctx, exam, local, report)) {
      remove_late_copy(ctx, exam, report);
      join_known_changes(ctx, exam, local, original, report);
      adopt_version(ctx, exam, local, std::move(report));
      continue;
    }
    const bool is_preliminary = report.kind == ReportKind::preliminary;
    const bool is_stored = is_preliminary
                               ? std::ranges::contains(exam.reports, late_id, &Report::id)
                               : has_signed_text(exam, late_id);
    if (is_stored) continue;
    report.id = late_id;
    // No later text may be built on a preliminary report that was written for another exam.
    if (is_preliminary && levels::checks_imported_order(ctx.level()))
      report.settled = is_other_exam(ctx.state, exam, local);
    store_as_late_report(ctx, exam, local, std::move(report));
  }
}

}  // namespace vigie::room::replay
