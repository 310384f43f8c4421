// Delivers the text of a region (T59): in a preliminary report, or in a correction if another room
// has signed the exam without it.
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/reports.hpp"

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

/// A late copy of a region can be settled because that room's report has the region. This decides
/// nothing about the other room's report, so the copy must not stand for the region there.
ReportId region_id(const Context& ctx, const Exam& exam, const Report& text) {
  const ReportId id = id_to_store(ctx, &exam, text);
  const auto copy = std::ranges::find_if(exam.reports, [&](const Report& known) {
    return known.id == id && known.kind == ReportKind::late && known.settled;
  });
  if (copy == exam.reports.end()) return id;
  const auto signature = std::ranges::find(exam.reports, ReportKind::final_, &Report::kind);
  const bool is_report_imported = signature != exam.reports.end() && signature->index == ctx.index;
  const bool is_copy_imported = copy->index == ctx.index;
  return is_report_imported || is_copy_imported ? second_id(text) : id;
}

void add_region_to_signed(Context& ctx, Exam& exam, const RegionText& region) {
  if (region.text.kind == ReportKind::preliminary) return;
  Report text = region.text;
  text.id = region_id(ctx, exam, text);
  if (has_signed_text(exam, text.id)) return;
  text.version = {};
  text.index = ctx.index;
  const bool needs_person = region.awaits_review || is_outdated(text, exam) || is_withdrawn(exam) ||
                            is_report_suspended(exam) || !has_space_for_text(exam);
  if (needs_person) return (void)keep_late(ctx, exam, std::move(text));
  if (!store_region_text(ctx.state, exam, region)) return;
  text.kind = ReportKind::correction;
  add_version(ctx, exam, whole_report(ctx.state, exam, std::move(text)), WrittenFor::child_exam);
}

void add_region(Context& ctx, Exam& exam, const RegionText& region) {
  if (is_final(exam.state)) return add_region_to_signed(ctx, exam, region);
  if (!is_open(exam) || !store_region_text(ctx.state, exam, region)) return;
  if (!is_outdated(region.text, exam))
    send_preliminary(ctx, exam, whole_report(ctx.state, exam, region.text));
}

void keep_late_once(Context& ctx, Exam& exam, Report text) {
  text.kind = ReportKind::late;
  text.id = region_id(ctx, exam, text);
  if (has_signed_text(exam, text.id) || ctx.state.parked().find(text.id)) return;
  (void)keep_late(ctx, exam, std::move(text));
}

const Report* last_version(const Exam& exam) {
  const auto found =
      std::ranges::find_if(exam.reports.rbegin(), exam.reports.rend(), is_version, &Report::kind);
  return found == exam.reports.rend() ? nullptr : &*found;
}

bool has_region_text(const Exam& exam, const RegionText& region) {
  return std::ranges::any_of(exam.regions, [&](const RegionText& one) {
    return one.reading == region.reading && one.text.at >= region.text.at &&
           one.text.kind >= region.text.kind;
  });
}

}  // namespace

void deliver_region(Context& ctx, const Exam& child, const Report& text) {
  if (child.purpose != Purpose::region || !levels::joins_regions(ctx.level())) return;
  if (ctx.state.exams().find(child.parent))
    add_region(ctx, ctx.state.edit_exam(child.parent), region_text_of(ctx.state, child, text));
}

const RegionText* signed_region_of(const Exam& exam, PersonId author) {
  const auto found = std::ranges::find_if(exam.regions, [&](const RegionText& one) {
    return one.reading && one.text.author == author && one.text.kind == ReportKind::final_;
  });
  return found == exam.regions.end() ? nullptr : &*found;
}

Answer add_to_region(Context& ctx, Exam& exam, Report addendum, const TextSource& source) {
  if (ctx.written || is_moved(exam)) {
    ask_about_side(ctx, exam, addendum, source);
    return keep_late(ctx, exam, std::move(addendum));
  }
  const Admission admission = admission_of(ctx, exam, addendum, source);
  if (admission == Admission::outdated || admission == Admission::unconfirmed)
    return admit_report(ctx, exam, std::move(addendum), source);
  ask_about_side(ctx, exam, addendum, source);
  RegionText& region = *std::ranges::find(exam.regions, *signed_region_of(exam, addendum.author));
  raise_mark(ctx, exam, addendum);
  if (region.text.text.ends_with("ADDENDUM\n" + addendum.text)) return done_again(exam);
  append_addendum(region.text, addendum);
  region.text.index = ctx.index;
  region.text.at = ctx.at;
  region.awaits_review = is_supervised(ctx.state, exam, addendum.author);
  Answer answer = done(exam);
  if (is_outdated(region.text, exam)) {
    region.text.settled = false;  // a person who discarded the region did not see this addendum
    explain(answer, Why::report_outdated);
  } else {
    send_preliminary(ctx, exam, whole_report(ctx.state, exam, std::move(addendum)));
  }
  return answer;
}

void keep_region_late(Context& ctx, Exam& exam, const Exam& child) {
  const Report* answer = answer_of(child);
  if (child.purpose != Purpose::region || !answer || !is_open(exam)) return;
  Report text = *answer;
  text.version = {};
  keep_late_once(ctx, exam, std::move(text));
}

void join_regions(Context& ctx, Exam& exam, const Exam& local) {
  if (exam.regions.empty() && local.regions.empty()) return;
  std::vector<RegionText> others = local.regions;
  for (RegionText& region : others) region.text.index = ctx.index;
  const Report *ours = last_version(exam), *theirs = last_version(local);
  const bool is_adopted = ours && theirs && ours->id == theirs->id && ours->text == theirs->text;
  if (theirs && !is_adopted) {
    // join_reports() has stored that report, which lacks the regions that are or were outdated.
    for (RegionText& region : others) {
      region.text.version = {};
      const bool may_be_missing =
          awaits_author(local, region) || (region.text.is_recalled && !region.text.settled);
      if (may_be_missing && !has_words(*theirs, region.text))
        keep_late_once(ctx, exam, region.text);
    }
    return;
  }
  if (is_adopted) std::swap(others, exam.regions);
  const bool is_doubtful = !is_adopted && differs_from_local(ctx.state, exam, local);
  for (RegionText& region : others) {
    if (has_region_text(exam, region) || (!region.reading && !is_open(exam))) continue;
    region.text.version = {};
    // An outdated region is stored like any other, and stays out of the report (T74).
    const bool is_late = is_doubtful && !(region.reading && is_outdated(region.text, exam));
    is_late ? keep_late_once(ctx, exam, region.text) : add_region(ctx, exam, region);
  }
  // The local room's preliminary report must not replace one that has more regions.
  const Report* newest = preliminary_of(exam);
  if (!is_open(exam) || exam.regions.empty() || !newest || newest->index != ctx.index) return;
  if (local.regions.empty() && !is_doubtful) (void)with_regions(ctx.state, exam, *newest);
  send_preliminary(ctx, exam, whole_report(ctx.state, exam, *newest));
}

}  // namespace vigie::room
