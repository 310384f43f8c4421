// Changes of an order. The newest version always applies. After the protocol, staff may already
// have acted on the previous one, so a change that matters stops the exam: a regulator reviews it,
// and the technologist or reader who has the exam acknowledges it.
#include "actors/core/room/rules/order_changes.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/replay/omitted_arguments.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/hazards.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/order_refresh.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "messages/types/node/report_timeline.hpp"

namespace vigie::room {
namespace {

/// Reading the order does not settle these: a regulator has to ask the hospital.
constexpr Concerns needing_a_call =
    Concerns::of(Concern::set_aside, Concern::cancellation, Concern::status);

struct ChangedValue {
  Concern attribute;
  std::string before, after;
};

template <class Value>
void change_value(Concern attribute, Value& current, Value newer,
                  std::vector<ChangedValue>& changes) {
  if (current == newer) return;
  changes.push_back({attribute, std::string(name_of(current)), std::string(name_of(newer))});
  current = newer;
}

std::vector<ChangedValue> change_values(Request& current, const Request& newer,
                                        bool is_side_final) {
  std::vector<ChangedValue> changes;
  if (newer.side != Side::none || is_side_final) {
    change_value(Concern::side, current.side, newer.side, changes);
  }
  if (!newer.procedure.empty() && newer.procedure != current.procedure) {
    changes.push_back({Concern::procedure, current.procedure, newer.procedure});
    current.procedure = newer.procedure;
  }
  if (newer.modality == Modality::us) {
    // No reader is routed an ultrasound. The exam keeps the modality of the images that it has.
    changes.push_back({Concern::modality, std::string(name_of(current.modality)), "US"});
  } else if (newer.modality != Modality::unknown) {
    change_value(Concern::modality, current.modality, newer.modality, changes);
  }
  if (newer.region != Region::unknown) {
    change_value(Concern::region, current.region, newer.region, changes);
  }
  return changes;
}

bool is_other_modality(Modality before, Modality after) {
  constexpr auto radiography = Set<Modality>::of(Modality::cr, Modality::dx);
  return before != after && before != Modality::unknown && after != Modality::unknown &&
         !(radiography.contains(before) && radiography.contains(after));
}

/// Writes a note for each concern. @return Their names, separated by commas.
std::string note_concerns(Context& ctx, Exam& exam, Concerns concerns,
                          const std::vector<ChangedValue>& changes) {
  std::string names;
  for (const Concern concern : list_of(concerns)) {
    std::string text(name_of(concern));
    names += (names.empty() ? "" : ",") + text;
    const auto change = std::ranges::find(changes, concern, &ChangedValue::attribute);
    if (change != changes.end()) text += ": " + change->before + " -> " + change->after;
    note(ctx, exam, EventKind::procedure_changed, std::move(text));
  }
  return names;
}

/// A more urgent exam is not delayed, and the author of a signed report can only act on the report.
bool needs_acknowledgement(const Exam& exam, Concerns concerns) {
  if (is_final(exam.state)) return !(concerns & bearing_on_report).empty();
  return concerns.without(Concerns::of(Concern::set_aside)) != Concerns::of(Concern::urgency);
}

void require_acknowledgement(Context& ctx, Exam& exam, Concerns concerns, std::string names) {
  if (exam.late_text.is_only_change) clear_unacked(exam);
  set_flag(exam, ExamFlag::unacked_change, true);
  if (levels::assesses_changes(ctx.level())) exam.stops.unacked = exam.stops.unacked | concerns;
  Event& event = mention(ctx, exam, EventKind::procedure_changed, std::move(names));
  event.card = card_of(exam);
  event.session = responsible_reader(ctx.state, exam);
  if (is_final(exam.state)) open_task(ctx, exam, TaskKind::ack_change, ctx.rules().task);
}

void raise_stop(Context& ctx, Exam& exam, Concerns concerns,
                const std::vector<ChangedValue>& changes) {
  if (concerns.empty()) return;
  // Otherwise the change is reviewed on the parent exam, or in the shared room.
  const bool needs_review = !exam.parent && !is_order_refresh(ctx, ctx.proposal.command);
  if (levels::assesses_changes(ctx.level())) {
    raise_revision(ctx, exam, RevisionCause::stop);
    exam.stops.all = exam.stops.all | concerns;
    if (needs_review) exam.stops.unreviewed = exam.stops.unreviewed | concerns;
  }
  if (stage_of(exam) < ExamState::protocolled) return ask_review_if_needed(ctx, exam);
  std::string names = note_concerns(ctx, exam, concerns, changes);
  add_to_timeline(exam, {ctx.index, ctx.at, ctx.by, ctx.door,
                         static_cast<std::uint8_t>(timeline_kind_of(concerns))});
  if (needs_acknowledgement(exam, concerns))
    require_acknowledgement(ctx, exam, concerns, std::move(names));
  exam.late_text.refer_at = {};  // this review shows the pending text too
  if (needs_review) request_review(ctx, exam, ctx.rules().task);
}

/// Without an assessment, every changed value stops the exam.
Concerns stopping_concerns(const Assessment& assessment, const std::vector<ChangedValue>& changes) {
  if (assessment.impact == Impact::stop) return assessment.concerns;
  Concerns concerns;
  if (assessment.impact != Impact::unassessed) return concerns;
  for (const ChangedValue& change : changes) concerns.add(change.attribute);
  return concerns;
}

/// @return True if a value has changed.
bool change_and_stop(Context& ctx, Exam& exam, const Request& newer, bool is_side_final,
                     const Assessment& assessment) {
  const auto changes = change_values(exam.request, newer, is_side_final);
  raise_stop(ctx, exam, stopping_concerns(assessment, changes), changes);
  // With another modality or region, other readers may be eligible.
  if (!changes.empty() && exam.state == ExamState::ready) ctx.to_give.push_back(exam.id);
  return !changes.empty();
}

/// The technologist has the exam until its images are complete; from then on a reader has it.
bool has_exam(const Attempt& ctx, const Exam& exam) {
  if (ctx.role != Role::reader) return stage_of(exam) <= ExamState::acquiring;
  if (!is_final(exam.state)) {
    return is_being_read(exam) && exam.reader_session == ctx.session;
  }
  return is_author(exam, ctx.by);
}

}  // namespace

Assessment checked_assessment(const Context& ctx, const Exam& exam, const Request& newer,
                              Assessment stated) {
  if (!levels::assesses_changes(ctx.level()) || stated.impact == Impact::unassessed) return {};
  const Request& current = exam.request;
  const bool can_rise = is_open(exam) && exam.urgency != Urgency::p0;
  if (stated.impact == Impact::stop && stated.concerns.empty()) stated.concerns.add(Concern::other);
  stated = weigh_hazards(ctx, exam, stated);
  if (!can_rise && stated.concerns == Concerns::of(Concern::urgency))
    stated.impact = std::min(stated.impact, Impact::inform);
  if (current.side != newer.side && current.side != Side::none && newer.side != Side::none) {
    stated.add(Impact::stop, Concern::side);
  }
  if (current.side == Side::none &&
      are_opposite(current_order(exam).question_side, stated.question_side))
    stated.add(Impact::stop, Concern::side);
  if (is_other_modality(current.modality, newer.modality))
    stated.add(Impact::stop, Concern::modality);
  return stated;
}

void apply_late_change(Context& ctx, Exam& exam, const Request& newer, bool is_side_final,
                       const Assessment& assessment) {
  const bool is_changed = change_and_stop(ctx, exam, newer, is_side_final, assessment);
  // An import can change a child exam directly. From level 10 on, only its parent is reviewed.
  if (is_changed && exam.parent && !levels::assesses_changes(ctx.level()))
    request_review(ctx, exam, ctx.rules().task);
}

void announce_change(Context& ctx, Exam& exam, const Assessment& assessment) {
  const Impact impact = assessment.impact;
  const bool is_quiet = impact == Impact::quiet;
  const bool is_recorded = impact == Impact::stop && stage_of(exam) >= ExamState::protocolled;
  const EventKind kind = is_quiet ? EventKind::order_updated : EventKind::request_amended;
  Event& event = is_quiet || is_recorded ? mention(ctx, exam, kind) : record(ctx, exam, kind);
  if (notifies_regulators(ctx, exam, assessment)) event.text = critical_analyte_text;
  event.card = card_of(exam);
  event.session = in_hand_of(exam);
}

void update_child(Context& ctx, Exam& child, const Exam& parent, const Assessment& assessment) {
  const OrderChange change(ctx, child);
  Request newer = parent.request;
  if (child.purpose == Purpose::region) newer.region = child.request.region;
  child.request.sealed = newer.sealed;
  child.request.callback_phone = newer.callback_phone;
  child.request.studies = newer.studies;
  if (newer.patient_key != child.request.patient_key) child.imaging.priors.clear();
  if (newer.patient_key || levels::compares_identities(ctx.level()))
    ctx.state.set_patient(child.id, newer.patient_key);
  change_and_stop(ctx, child, newer, true, assessment);
  follow_order(ctx, child, parent);
  announce_change(ctx, child, assessment);
}

void update_children(Context& ctx, const Exam& parent, const Assessment& assessment) {
  for (const Exam* child : open_children(ctx.state, parent))
    update_child(ctx, ctx.state.edit_exam(child->id), parent, assessment);
}

void stop_exam(Context& ctx, Exam& exam, Concerns concerns) {
  if (levels::assesses_changes(ctx.level()) && !is_ended_unread(exam.state))
    raise_stop(ctx, exam, concerns, {});
}

void stop_if_unreviewed(Context& ctx, Exam& exam) { stop_exam(ctx, exam, exam.stops.unreviewed); }

void request_review(Context& ctx, Exam& exam, Millis within) {
  (levels::assesses_changes(ctx.level()) ? open_or_repeat_task : open_task)(
      ctx, exam, TaskKind::review_change, within);
}

void ask_review_if_needed(Context& ctx, Exam& exam) {
  if ((exam.stops.unreviewed & needing_a_call).empty() || has(exam.flags, ExamFlag::announced))
    return;
  request_review(ctx, exam, ctx.rules().task);
}

void mark_shown(Exam& exam) {
  if (!has_task(exam, TaskKind::review_change)) exam.stops.unreviewed = {};
}

void clear_unacked(Exam& exam) {
  set_flag(exam, ExamFlag::unacked_change, false);
  exam.stops.unacked = {};
  exam.late_text.is_only_change = false;
}

bool has_changed_since(const Attempt& ctx, const Exam& exam, std::uint32_t revision) {
  if (!levels::assesses_changes(ctx.level()) || revision == 0) return false;
  if (exam.late_text.is_referred) return revision != exam.stops.revision();
  const std::uint32_t last_stop = levels::assumes_nothing_seen(ctx.level())
                                      ? exam.revisions.last_stop
                                      : replay::last_stop_of(exam);
  return revision < last_stop || revision > exam.stops.revision();
}

EventKind timeline_kind_of(Concerns concerns) {
  // A change from before level 10 has no concerns.
  const bool bears = concerns.empty() || !(concerns & bearing_on_report).empty();
  return bears ? EventKind::procedure_changed : EventKind::warning_received;
}

bool is_stop(const TimelineItem& item) {
  return is_event(item, EventKind::procedure_changed) ||
         is_event(item, EventKind::warning_received);
}

Refusal check(const Attempt& ctx, const AckChange& command) {
  const Exam* found = ctx.exam;
  const Request& current = found->request;
  const bool has_revision = command.revision != 0 && levels::assesses_changes(ctx.level());
  const bool has_other_values = command.modality != current.modality ||
                                command.side != current.side ||
                                command.procedure != current.procedure;
  if (!has_revision && has_other_values) return refuse(Errc::stale, Why::changed_again);
  // Without a revision, a command that finds nothing to acknowledge is only a repeat.
  if (has_revision || has(found->flags, ExamFlag::unacked_change)) {
    if (auto no = check_revision(ctx, *found, command.revision, RevisionUse::acknowledgement))
      return no;
  }
  // A colleague's acknowledgement does not show the change to this reader.
  const bool is_news_to_reader = ctx.role == Role::reader && levels::binds_texts(ctx.level()) &&
                                 has_exam(ctx, *found) &&
                                 !differences(order_shown_to(*found, ctx.by), *found).empty();
  if (!has(found->flags, ExamFlag::unacked_change) && !is_news_to_reader) return done_again(*found);
  if (!has_exam(ctx, *found)) return with_state(refuse(Errc::not_holder), *found);
  return {};
}

Answer on_ack_change(Context& ctx, const AckChange&) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  clear_unacked(exam);
  drop_late_text(ctx, exam);
  Event& event = record(ctx, exam, EventKind::change_acked);
  event.card = card_of(exam);
  event.session = responsible_reader(ctx.state, exam);
  if (ctx.role == Role::reader) note_shown(ctx, exam, ctx.by);
  close_task(ctx, exam, TaskKind::ack_change);
  Answer answer = done(exam);
  if (is_final(exam.state) && is_report_suspended(exam)) explain(answer, Why::report_outdated);
  return answer;
}

}  // namespace vigie::room
