#include "actors/core/room/replay/omitted_arguments.hpp"

#include <algorithm>
#include <ranges>

#include "actors/core/room/rules/order_changes.hpp"
#include "messages/types/node/report_timeline.hpp"

namespace vigie::room::replay {
namespace {

/// The revision after the first change that follows the newest item for which `is_start` is true.
/// 0: there is no such change, or the timeline has lost items.
std::uint32_t first_revision_after(const Exam& exam, auto is_start) {
  if (exam.timeline.size() == limits::timeline_count) return 0;
  std::uint32_t changes = 0;
  for (const TimelineItem& item : exam.timeline | std::views::reverse) {
    if (is_start(item)) break;
    changes += is_stop(item) || is_event(item, EventKind::text_received);
  }
  return changes == 0 || changes > exam.stops.count ? 0 : exam.stops.revision() + 1 - changes;
}

}  // namespace

std::uint32_t last_stop_of(const Exam& exam) {
  std::int64_t oldest = exam.stops.revision();
  for (auto item = exam.timeline.rbegin(); item != exam.timeline.rend() && !is_stop(*item); ++item)
    oldest -= is_event(*item, EventKind::text_received);
  return static_cast<std::uint32_t>(std::max<std::int64_t>(oldest, 1));
}

void settle_noticed_marks(const Context& ctx, Exam& exam) {
  constexpr Millis time_to_notice = 1_min;
  const auto oldest = std::ranges::find(exam.critical_marks, false, &CriticalMark::is_settled);
  for (auto mark = oldest; mark != exam.critical_marks.end(); ++mark) {
    mark->is_settled |= mark->index == oldest->index || mark->finding == oldest->finding ||
                        ctx.at >= mark->at + time_to_notice;
  }
}

void infer_task_openings(const Context& ctx, Exam& exam) {
  for (Task& task : exam.tasks) {
    const auto opening = std::ranges::find_if(exam.timeline, [&](const TimelineItem& item) {
      return item.at == task.since && is_event(item, EventKind::task_opened);
    });
    task.opened = opening == exam.timeline.end() ? ctx.index : opening->index;
  }
}

void infer_known_revisions(Exam& exam) {
  if (exam.stops.count == 0) return;
  KnownRevisions& known = exam.revisions;
  known.last_stop = last_stop_of(exam);
  known.first_unacked = first_revision_after(
      exam, [](const TimelineItem& item) { return is_event(item, EventKind::change_acked); });
  if (!has(exam.flags, ExamFlag::unacked_change)) known.offered = exam.stops.revision();
  const auto review = std::ranges::find(exam.tasks, TaskKind::review_change, &Task::kind);
  if (review != exam.tasks.end()) {
    known.first_unreviewed = first_revision_after(
        exam, [&](const TimelineItem& item) { return item.at < review->since; });
  } else if (exam.stops.unreviewed.empty()) {
    known.claimed = exam.stops.revision();
  }
}

}  // namespace vigie::room::replay
