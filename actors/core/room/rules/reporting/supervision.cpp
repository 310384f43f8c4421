// R13: an autonomous reader reviews each text of a supervised reader before it becomes a version.
// A review is a child exam, and only its countersignature approves a text (T78).
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/region_headings.hpp"
#include "messages/types/node/report_timeline.hpp"

namespace vigie::room {
namespace {

/// An outdated region is not in the report.
bool has_region_to_review(const Exam& exam) {
  return std::ranges::any_of(exam.regions, [&](const RegionText& one) {
    return one.awaits_review && !is_outdated(one.text, exam);
  });
}

/// A reviewer has countersigned these very words, which then waited for another reading.
bool is_countersigned(const Exam& exam, const Report& report) {
  if (!is_open(exam) || has_region_to_review(exam)) return false;
  const RegionText* main = main_text(exam);
  const Report* signed_text = main ? &main->text : preliminary_of(exam);
  if (!signed_text || is_outdated(*signed_text, exam)) return false;
  const bool is_reviewers =
      main ? static_cast<bool>(main->edited_by) : is_countersignature(exam, *signed_text);
  return is_reviewers && signed_text->critical == report.critical &&
         without_blank_ends(signed_text->text) == without_blank_ends(report.text);
}

}  // namespace

bool has_unreviewed_region(const State& state, const Exam& exam, const Report& report) {
  if (!is_open(exam) || !is_split(state, exam)) return false;
  if (!exam.regions.empty()) return has_region_to_review(exam);
  Exam joined = exam;
  (void)with_regions(state, joined, report);
  return has_region_to_review(joined);
}

bool is_supervised(const State& state, const Exam& exam, PersonId reader) {
  const Person* person = state.directory().person(reader);
  if (!person) return false;
  bool is_covered = false, is_limited = false;
  for (const Privilege& one : person->privileges) {
    const Request& r = exam.request;
    const bool applies = one.holds(state.utc()) && one.covers(r.modality, r.region, r.age_class);
    if (applies && one.status == PrivilegeStatus::autonomous) return false;
    is_covered |= applies && one.status == PrivilegeStatus::supervised;
    is_limited |= one.status != PrivilegeStatus::autonomous;
  }
  // A privilege that has ended, or an order that has changed, does not make a reader autonomous.
  return levels::reviews_each_text(state.scalars().level) ? is_limited : is_covered;
}

std::vector<const Report*> texts_to_review(const Exam& parent) {
  std::vector<const Report*> texts;
  for (const Report& r : is_open(parent) ? parent.reports : parent.held_texts) {
    if (!r.settled && r.kind != ReportKind::withdrawal) texts.push_back(&r);
  }
  return texts;
}

bool needs_supervision(const State& state, const Exam& exam, PersonId signer,
                       const Report& report) {
  if (!has_unreviewed_region(state, exam, report) && !is_supervised(state, exam, signer))
    return false;
  if (!levels::requires_countersignature(state.scalars().level))
    return replay::lacks_review(state, exam, report);
  // These two decide what the hospital receives, and cannot have a review of their own.
  if (exam.parent)
    return exam.purpose == Purpose::supervision || exam.purpose == Purpose::replacement;
  return !is_countersigned(exam, report);
}

bool withdraws_seniors_report(const Attempt& ctx, const Exam& exam) {
  return levels::requires_countersignature(ctx.level()) && ctx.role == Role::reader &&
         !exam.countersignatures.empty() && is_supervised(ctx.state, exam, ctx.by);
}

}  // namespace vigie::room
