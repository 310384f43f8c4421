// T49: what an exam and its child exams derive from each other, whichever command changed them.
#include <algorithm>
#include <tuple>

#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

void set_child_urgency(Context& ctx, ExamId id, Urgency urgency) {
  Exam& child = ctx.state.edit_exam(id);
  change_urgency(ctx, child, urgency);
  Event& event = record(ctx, child, EventKind::urgency_set, std::string(name_of(urgency)));
  event.card = card_of(child);
  event.session = in_hand_of(child);
  ctx.state.reindex(child);
}

/// The order itself follows in update_children(), because its change can stop the child.
auto inherited_members(auto& exam) {
  return std::tie(exam.answers, exam.request.age_class, exam.request.accessions,
                  exam.request.studies, exam.request.priors, exam.agreement, exam.group,
                  exam.overflow_group, exam.scan.is_running);
}

void follow_parent(Context& ctx, const Exam& found, const Exam& parent) {
  const Urgency urgency = derived_urgency(found, parent);
  if (blocks_parent(found, parent) && urgency < found.urgency)
    set_child_urgency(ctx, found.id, urgency);
  if (inherited_members(found) == inherited_members(parent) && found.images >= parent.images)
    return;
  Exam& child = ctx.state.edit_exam(found.id);
  const EventKind kind = child.answers != parent.answers ? EventKind::info_provided
                         : child.images < parent.images  ? EventKind::images_added
                                                         : EventKind::order_updated;
  inherited_members(child) = inherited_members(parent);
  child.images = std::max(child.images, parent.images);
  Event& event = mention(ctx, child, kind);
  if (kind == EventKind::images_added) event.text = std::to_string(child.images);
  event.card = card_of(child);
  event.session = in_hand_of(child);
  if (child.state == ExamState::ready) ctx.to_give.push_back(child.id);
}

void update_family(Context& ctx, Exam& parent) {
  advance_submission(ctx, parent);
  if (needs_replacement(ctx.state, parent))
    open_task(ctx, parent, TaskKind::new_report, ctx.rules().task);
  if (!is_ended_unread(parent.state) && !std::ranges::all_of(parent.held_texts, &Report::settled)) {
    open_task(ctx, parent, TaskKind::unsent_revision, ctx.rules().task);
    const auto is_new = [&](const Report& one) { return !one.settled && one.index == ctx.index; };
    if (std::ranges::any_of(parent.held_texts, is_new))
      add_task_item(ctx, parent, TaskKind::unsent_revision);
  } else if (is_final(parent.state)) {
    close_task(ctx, parent, TaskKind::unsent_revision);
    cancel_child(ctx, parent, Purpose::supervision);
  }
  for (const Exam* child : open_children(ctx.state, parent)) follow_parent(ctx, *child, parent);
  if (!levels::tracks_answers(ctx.level())) return;
  parent.has_open_child = !open_children(ctx.state, parent).empty();
  update_answer_task(ctx, parent);
}

}  // namespace

bool blocks_parent(const Exam& child, const Exam& parent) {
  return child.purpose == Purpose::supervision || child.purpose == Purpose::replacement ||
         (child.is_mandatory && is_open(parent));
}

Urgency derived_urgency(const Exam& child, const Exam& parent) {
  const bool delays_critical = child.purpose == Purpose::supervision &&
                               std::ranges::any_of(parent.held_texts, [](const Report& r) {
                                 return !r.critical.empty() && !r.settled;
                               });
  if (delays_critical) return std::min(parent.urgency, Urgency::p1);
  if (is_open(parent) || blocks_parent(child, parent)) return parent.urgency;
  // The patient has a report, so this reading must not overtake an unread emergency.
  return std::max(parent.urgency,
                  child.purpose == Purpose::second_opinion ? Urgency::p2 : Urgency::p1);
}

void update_child_urgencies(Context& ctx, const Exam& parent, Urgency before) {
  if (!levels::follows_parent(ctx.level())) return;
  for (const Exam* child : open_children(ctx.state, parent)) {
    const Urgency urgency = derived_urgency(*child, parent);
    // An urgency that a person has set on the child stays, until the parent rises above it.
    const bool follows = child->urgency == before || urgency < std::min(before, child->urgency);
    if (follows && urgency != child->urgency) set_child_urgency(ctx, child->id, urgency);
  }
}

void update_families(Context& ctx) {
  if (!levels::follows_parent(ctx.level())) return;
  std::vector<ExamId> parents;
  for (const ExamId id : ctx.state.exams().edited()) {
    const Exam* exam = ctx.state.exams().find(id);
    if (exam && (exam->parent || !exam->children.empty() ||
                 exam->reports.size() + exam->held_texts.size() > 1))
      parents.push_back(exam->parent ? exam->parent : id);
  }
  for (const ExamId id : parents) {
    if (ctx.state.exams().find(id)) update_family(ctx, ctx.state.edit_exam(id));
  }
}

}  // namespace vigie::room
