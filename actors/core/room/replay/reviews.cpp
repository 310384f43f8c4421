// Up to level 12, any answer of a reviewer approved the texts that they had been shown.
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::room::replay {

namespace {

bool has_reviewed(const State& state, const Exam& review, const Exam& parent,
                  const Report& report) {
  TimelineItem taken;
  for (const TimelineItem& item : review.timeline) {
    if (is_given(static_cast<EventKind>(item.event))) taken = item;
  }
  // An import gives one index to all that it brings, so what a local reviewer saw is not known.
  const auto is_import = [&](const TimelineItem& item) {
    return is_event(item, EventKind::exam_imported) && item.index == taken.index;
  };
  if (std::ranges::any_of(review.timeline, is_import)) return false;
  const auto is_before = [&](const Report& r) { return r.index <= taken.index; };
  const auto is_same = [&](const Report& r) {
    return r.text == report.text && (r.critical.empty() || !report.critical.empty());
  };
  const auto outdates = [&](const Report& r) {
    return is_version(r.kind) && r.kind != ReportKind::addendum && !is_before(r);
  };
  if (std::ranges::any_of(parent.reports, outdates)) return false;
  const auto own = std::ranges::find(review.reports, ReportKind::final_, &Report::kind);
  const auto is_later_change = [&](const TimelineItem& item) {
    return is_event(item, EventKind::procedure_changed) && item.index > own->index;
  };
  if (std::ranges::any_of(parent.timeline, is_later_change)) return false;
  // A reviewer who has marked a critical finding does not approve a report that lacks it.
  if (!own->critical.empty() && levels::raises_every_mark(state.scalars().level)) {
    const auto is_marked = [&](const Report* shown) {
      return shown->critical.contains(own->critical);
    };
    const bool is_new_finding = std::ranges::none_of(texts_to_review(parent), is_marked);
    if (is_new_finding && !is_same(*own)) return false;
  }
  // No stored text has that region yet, so the reviewer was not shown it.
  if (parent.regions.empty() && has_unreviewed_region(state, parent, report)) return false;
  if (is_open(parent) && !parent.regions.empty()) {
    if (!std::ranges::all_of(parent.regions, is_before, &RegionText::text)) return false;
    // The preliminary report is the whole text that the reviewer was shown.
    Exam copy = parent;
    const Report whole = with_regions(state, copy, report);
    const Report* shown = preliminary_of(parent);
    // A copy in a local room starts with the regions, and without that report.
    if (!shown && std::ranges::any_of(parent.regions, &RegionText::awaits_review)) return false;
    if (shown && shown->text == whole.text && shown->critical == whole.critical) return true;
  }
  return (is_open(parent) && is_same(*own)) ||
         std::ranges::any_of(texts_to_review(parent), [&](const Report* shown) {
           return is_same(*shown) && is_before(*shown) &&

                  (is_open(parent) || shown->kind == report.kind);
         });
}

}  // namespace

bool lacks_review(const State& state, const Exam& exam, const Report& report) {
  const bool is_per_text = levels::reviews_each_text(state.scalars().level);
  if (!is_per_text) {
    // Below level 11 only an exam's first report is reviewed, and only if a child exam fits.
    if (exam.parent || is_final(exam.state)) return false;
    if (exam.children.size() >= limits::children_count) return false;
  }
  // These two decide what the hospital receives, and cannot have a review of their own.
  if (exam.parent)
    return exam.purpose == Purpose::supervision || exam.purpose == Purpose::replacement;
  return std::ranges::none_of(exam.children, [&](ExamId id) {
    const Exam* child = state.exams().find(id);
    if (!child || child->purpose != Purpose::supervision) return false;
    if (!is_final(child->state)) return false;
    return !is_per_text || has_reviewed(state, *child, exam, report);
  });
}

}  // namespace vigie::room::replay
