// A person confirms that an outdated text still holds, which gives it a new basis (T74).
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

bool is_radiologist(const Attempt& ctx, const Exam& exam) {
  const Person* person = ctx.directory().person(ctx.by);
  return person && ctx.role != Role::regulator && person->roles.contains(Role::reader) &&
         !is_supervised(ctx.state, exam, ctx.by);
}

/// The texts of a split exam that the sender confirms: their own, if one of those is outdated.
std::vector<std::size_t> regions_to_confirm(const Exam& exam, PersonId sender) {
  std::vector<std::size_t> all, own;
  for (std::size_t i = 0; i < exam.regions.size(); ++i) {
    const RegionText& region = exam.regions[i];
    if (!awaits_author(exam, region)) continue;
    all.push_back(i);
    if (region.text.author == sender || region.edited_by == sender) own.push_back(i);
  }
  return own.empty() ? all : own;
}

Concerns changes_to_confirm(const Exam& exam, PersonId sender) {
  Concerns changes;
  for (const std::size_t i : regions_to_confirm(exam, sender))
    changes = changes | outdated_by(exam.regions[i].text, exam);
  const Report* report = current_report(exam);
  // The whole text of an open split exam is rebuilt from its regions.
  const bool is_own_text = report && (exam.regions.empty() || is_final(exam.state));
  return changes.empty() && is_own_text ? message_outdated_by(*report, exam) : changes;
}

void confirm_current_report(Exam& exam) {
  for (const Report* text : texts_sent_with(*current_report(exam), exam))
    exam.reports[static_cast<std::size_t>(text - exam.reports.data())].basis.order =
        current_order(exam);
}

/// The report that the hospital may get has only the regions that fit.
void confirm_regions(Context& ctx, Exam& exam) {
  const std::vector<std::size_t> confirmed = regions_to_confirm(exam, ctx.by);
  for (const std::size_t i : confirmed) {
    exam.regions[i].text.basis.order = current_order(exam);
    exam.regions[i].text.is_recalled = false;
  }
  if (is_open(exam)) {
    Report text = exam.regions[confirmed.front()].text;
    text.at = ctx.at;
    return send_preliminary(ctx, exam, whole_report(ctx.state, exam, std::move(text)));
  }
  for (RegionText& region : exam.regions) {
    if (!is_outdated(region.text, exam) && std::exchange(region.awaits_review, false))
      region.edited_by = ctx.by;
  }
  const Report& current = *current_report(exam);
  Report whole = whole_report(ctx.state, exam, current);
  if (whole.text == current.text) return confirm_current_report(exam);
  whole.id = {hash_canonical(whole.id, ctx.index).low | 1};
  whole.kind = ReportKind::correction;
  whole.index = ctx.index;
  whole.at = ctx.at;
  whole.revision = ctx.directory().revision();
  whole.sent_locally = LocalSending::none;
  whole.is_partial = false;
  if (ctx.role != Role::regulator) whole.author = ctx.by;
  add_version(ctx, exam, std::move(whole), WrittenFor::child_exam);
}

}  // namespace

bool awaits_confirmation(const Exam& exam) {
  if (is_ended_unread(exam.state) || exam.parent) return false;
  return (is_final(exam.state) && is_report_suspended(exam)) ||
         std::ranges::any_of(exam.regions,
                             [&](const auto& one) { return awaits_author(exam, one); });
}

void exclude_unreviewed_regions(Exam& exam) {
  for (RegionText& region : exam.regions) {
    if (region.awaits_review && is_outdated(region.text, exam))
      region.text.basis.order.unknown.add(Concern::other);
  }
}

void confirm_images(Exam& exam) {
  for (RegionText& region : exam.regions) {
    if (region.text.basis.is_set && !is_outdated(region.text, exam))
      region.text.basis.images = {exam.images};
  }
  const Report* current = current_report(exam);
  if (!current || !current->basis.is_set) return;
  const std::vector<const Report*> confirmed = texts_sent_with(*current, exam);
  for (Report& text : exam.reports) {
    if (!std::ranges::contains(confirmed, &text)) continue;
    text.basis.images = {exam.images};
    // The current one loses its remark at the end of the entry, which also sends them all again.
    text.is_partial &= &text == current;
  }
}

Refusal check(const Attempt& ctx, const ConfirmReport& command) {
  const Exam& exam = *ctx.exam;
  if (exam.parent || is_ended_unread(exam.state) || is_moved(exam)) return wrong_state(exam);
  if (command.revision == 0) return refuse(Errc::stale, Why::revision_needed);
  if (command.revision != exam.stops.revision()) return refuse(Errc::stale, Why::changed_again);
  const Concerns changes = changes_to_confirm(exam, ctx.by);
  if (changes.empty()) return done_again(exam);
  const bool approves_region =
      is_final(exam.state) && std::ranges::any_of(exam.regions, &RegionText::awaits_review);
  const bool is_only_chart =
      ctx.role == Role::regulator && changes == Concerns::of(Concern::patient) && !approves_region;
  if (!is_only_chart && !is_radiologist(ctx, exam))
    return refuse(Errc::unauthorised, Why::needs_radiologist);
  return exam.regions.empty() || has_space_for_text(exam) ? Refusal{} : refuse(Errc::limit_reached);
}

Answer on_confirm_report(Context& ctx, const ConfirmReport& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  record(ctx, exam, EventKind::report_confirmed, concern_names(changes_to_confirm(exam, ctx.by)))
      .session = responsible_reader(ctx.state, exam);
  exam.regions.empty() ? confirm_current_report(exam) : confirm_regions(ctx, exam);
  if (ctx.role == Role::regulator) return done(exam);
  note_shown(ctx, exam, ctx.by);
  // The reader of an open exam acknowledges its change for themselves.
  if (is_final(exam.state) || exam.reader == ctx.by) clear_unacked(exam);
  return done(exam);
}

}  // namespace vigie::room
