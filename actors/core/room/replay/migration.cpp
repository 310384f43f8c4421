// Gives the texts of levels up to 12 their basis: at the rise to level 13, and when an archived
// exam or a local room of such a level brings one later. The old values of the order were not
// recorded, so an outdated text gets the current ones, with OrderBasis::unknown.
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/replay/omitted_arguments.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::room::replay {

namespace {

constexpr Level last_level{12};

Concerns changed_attributes(const Exam& exam) {
  const Concerns known = exam.stops.all & bearing_on_report;
  return known.empty() ? Concerns::of(Concern::other) : known;
}

OrderBasis earlier_order(const Exam& exam) {
  OrderBasis order = current_order(exam);
  order.unknown = changed_attributes(exam);
  return order;
}

/// A change before the protocol leaves no item in the timeline.
bool has_changed_order(const Exam& exam) {
  return !(exam.stops.all & bearing_on_report).empty() ||
         has_event(exam, EventKind::procedure_changed);
}

/// Its author has not been shown the newest change. Unlike may_be_outdated(), this does not count
/// the acceptance of an offer that is older than the change.
bool has_unseen_change(const Exam& exam, const Report& text) {
  bool is_unseen = false, is_offered = false, is_offer_outdated = false;
  for (const TimelineItem& item : exam.timeline) {
    if (is_event(item, EventKind::procedure_changed)) {
      is_unseen = true;
      is_offer_outdated = is_offered;
    }
    if (item.by != text.author || item.at > text.at) continue;
    if (is_event(item, EventKind::change_acked)) is_unseen = false;
    if (is_event(item, EventKind::read_accepted)) is_unseen = is_offer_outdated;
    if (is_given(static_cast<EventKind>(item.event))) {
      is_offered = is_event(item, EventKind::read_offered);
      is_offer_outdated = false;
    }
  }
  return is_unseen;
}

bool lacks_bases(const Exam& exam) {
  bool is_lacking = false;
  for_each_text(exam, [&](const Report& text) { is_lacking |= !text.basis.is_set; });
  return is_lacking || (exam.orders.empty() && has_changed_order(exam));
}

/// The revisions from the last change on name the current order, and the others one that differs.
void infer_orders(Exam& exam) {
  if (!has_changed_order(exam)) return;
  std::uint32_t since = exam.stops.revision();
  while (since > 1 && !changes_since(last_level, exam, since - 1)) --since;
  exam.orders = {{1, earlier_order(exam)}, {since, current_order(exam)}};
  for (const PersonId reader : {exam.last_reader, exam.reader}) {
    if (!reader) continue;
    Report now;
    now.author = reader;
    now.at = std::ranges::max(exam.timeline, {}, &TimelineItem::at).at;
    set_shown(exam, reader, exam.orders[has_unseen_change(exam, now) ? 0 : 1].order);
  }
}

void infer_basis(const Exam& exam, Report& text, bool is_unfit) {
  if (text.basis.is_set) return;
  text.sent_locally = replay::local_sending_of(exam, text);
  text.basis = {.is_set = true,
                .is_inferred = true,
                .order = is_unfit ? earlier_order(exam) : current_order(exam),
                .images = {has_task(exam, TaskKind::images_after_report) ? 0 : exam.images}};
}

/// Level 12 left an outdated region in the whole report, and did not record a local room's results.
void follow_inferred_bases(Exam& exam) {
  const bool has_outdated_region = std::ranges::any_of(
      exam.regions, [&](const RegionText& one) { return vigie::is_outdated(one.text, exam); });
  const Report* current = current_report(exam);
  for (Report& text : exam.reports) {
    if (&text == current && has_outdated_region) text.basis.order = earlier_order(exam);
    const bool was_sent = text.kind == ReportKind::late && text.sent_locally != LocalSending::none;
    if (was_sent && exam.unlisted_result.order.unknown.empty())
      exam.unlisted_result = {.is_set = true, .order = text.basis.order};
  }
}

}  // namespace

bool is_outdated(const Exam& exam, const Report& report) {
  if (report.kind == ReportKind::late) return has_unseen_change(exam, report);
  if (report.kind == ReportKind::preliminary && report.settled) return true;
  // A regulator and the author have both accepted the move, and the report followed it.
  const bool is_move_confirmed = changed_attributes(exam) == Concerns::of(Concern::patient) &&
                                 !has(exam.flags, ExamFlag::unacked_change) &&
                                 !exam.stops.unreviewed.contains(Concern::patient) &&
                                 is_final(exam.state);
  // Its author took the exam after the change, and signed without acknowledging it.
  const bool was_shown = report.epoch.origin == 0 && !has_order_changed_since(exam, report) &&
                         !has_unseen_change(exam, report);
  return report.kind != ReportKind::withdrawal && !is_move_confirmed && !was_shown &&
         misses_change(exam, report);
}

void infer_bases(Exam& exam) {
  if (!lacks_bases(exam)) return;
  const bool is_from_level_12 =
      std::ranges::none_of(exam.reports, [](const Report& text) { return text.basis.is_set; });
  const bool has_missed_images =
      is_submitted(exam) && has_event(exam, EventKind::images_added, exam.submission.since);
  if (has_missed_images) exam.submission.author_step = AuthorStep::sign_again;
  if (exam.orders.empty()) infer_orders(exam);
  exam.was_result_phoned |= was_result_phoned(exam);
  for (Report& text : exam.reports) {
    // A withdrawal is always sent, but an import can store it as a late report.
    const bool is_withdrawal = text.kind == ReportKind::withdrawal;
    infer_basis(exam, text, is_withdrawal ? misses_change(exam, text) : is_outdated(exam, text));
  }
  for (Report& text : exam.held_texts)
    infer_basis(exam, text,
                text.settled ? has_event(exam, EventKind::procedure_changed)
                             : has_order_changed_since(exam, text));
  for (RegionText& region : exam.regions)
    infer_basis(exam, region.text,
                is_outdated(exam, region.text) ||
                    (is_open(exam) && has_order_changed_since(exam, region.text)));
  for (Countersignature& one : exam.countersignatures)
    infer_basis(exam, one.draft, is_outdated(exam, one.draft));
  if (is_from_level_12) follow_inferred_bases(exam);
}

void drop_bases(Exam& exam) {
  exam.orders.clear();
  exam.shown.clear();
  exam.unlisted_result = {};
  exam.images_at_acceptance = 0;
  for_each_text(exam, [](Report& text) {
    text.basis = {};
    text.is_recalled = false;
  });
}

bool is_same_order_at_level_12(const State& state, const Exam& shared, const Exam& local) {
  const auto is_inferred = [](const Report& text) { return text.basis.is_inferred; };
  if (std::ranges::none_of(local.reports, is_inferred)) return false;
  // A copy and its original that only changed quietly differ by merges and other codes.
  const bool is_copy = local.local.shared || local.id == shared.id;
  const bool is_only_renamed = is_copy && !was_amended(local) && !was_amended(shared) &&
                               local.request.side == shared.request.side &&
                               !are_two_patients(state, shared.request, local.request);
  return is_only_renamed || !is_other_exam(state, shared, local);
}

void rise_to_level_13(Context& ctx) {
  std::vector<ExamId> all;
  ctx.state.briefs().each([&](const ExamBrief& brief) { all.push_back(brief.id); });
  for (const ExamId id : all) {
    if (lacks_bases(*ctx.state.exams().find(id))) infer_bases(ctx.state.edit_exam(id));
    if (!ctx.state.exams().find(id)->tasks.empty())
      infer_task_openings(ctx, ctx.state.edit_exam(id));
    if (ctx.state.exams().find(id)->stops.count > 0) infer_known_revisions(ctx.state.edit_exam(id));
  }
  for (const ExamId id : all) {
    const Exam* parent = ctx.state.exams().find(ctx.state.exams().find(id)->parent);
    if (parent) translate_bases(ctx.state, ctx.state.edit_exam(id), *parent, *parent);
    end_postponement(ctx, *ctx.state.exams().find(id));
  }
}

}  // namespace vigie::room::replay
