// Whoever organises the guard steers an exam: urgency, hold, take over, direct, pin, cancel in two
// steps, to the readers without a protocol (T14, T21, T22, T28, F3). Each with its reason, kept as
// a note.
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

/// A hospital says that a life is at risk: after this long without an answer the duty head is
/// alerted.
constexpr Millis urgency_answer_max = 1_min;

bool is_hospital(Role role) {
  return role == Role::requester || role == Role::technologist || role == Role::gateway ||
         role == Role::node;
}

/// Where a paused exam goes on: nobody's claim and nobody's hand outlive a pause.
ExamState goes_on_from(ExamState stage) {
  if (stage == ExamState::in_regulation) return ExamState::requested;
  return std::min(stage, ExamState::ready);
}

void go_on(Context& ctx, Exam& exam) {
  if (has(exam.flags, ExamFlag::announced)) return take_announced(ctx, exam);
  const ExamState from = exam.held_from;
  if (from == ExamState::ready) {
    return_to_waiting(ctx, exam);
  } else {
    enter(ctx, exam, from);
  }
  record(ctx, exam, EventKind::exam_resumed).card = card_of(exam);
  const bool regulated = from == ExamState::protocolled || from == ExamState::acquiring;
  if (regulated && exam.request.images_complete) make_ready(ctx, exam);
}

/// The P0 does not wait for his word: whoever is free is offered it meanwhile.
Answer direct_to_who_reads(Context& ctx, const Exam& found, const Session& reader,
                           const std::string& reason) {
  ask_to_set_aside(ctx, found, reader);
  Exam& exam = ctx.state.edit_exam(found.id);
  std::erase(exam.excluded, reader.person);
  end_claim(ctx, exam);
  note(ctx, exam, EventKind::exam_directed, reason);
  record(ctx, exam, EventKind::exam_directed, reason);
  if (exam.state == ExamState::ready) ctx.to_give.push_back(exam.id);
  return done(exam);
}

Refusal check_moved_pause(const Attempt& ctx, bool is_paused) {
  const Exam& found = *ctx.exam;
  if (ctx.role != Role::node) return wrong_state(found);
  if (found.local.was_held == is_paused) return done_again(found);
  if (is_paused ? has_begun(found) : !is_held_by_hospital(found)) return wrong_state(found);
  return {};
}

/// A moved exam stays on hold. Its hospital's pause takes effect where the exam goes on.
Answer pause_moved(Context& ctx, Exam& exam, bool is_paused, const std::string& reason) {
  exam.local.was_held = is_paused;
  if (is_paused) note(ctx, exam, EventKind::exam_held, reason);
  record(ctx, exam, is_paused ? EventKind::exam_held : EventKind::exam_resumed, reason);
  return done(exam);
}

void forget_cancel(Exam& exam) {
  exam.cancel_asked_at = {};
  set_flag(exam, ExamFlag::cancel_asked, false);
}

/// With what was asked about it. @return whose hands they were in.
std::vector<SessionId> end_cancelled(Context& ctx, Exam& exam, std::string reason) {
  const bool given = exam.state == ExamState::offered || is_being_read(exam);
  const SessionId session = given ? leave_hand(ctx, exam) : SessionId{};
  exam.reason = std::move(reason);
  exam.regulator_session = {};
  exam.claimed_until = {};
  drop_tasks(exam);
  const FedTime asked_at = exam.cancel_asked_at;
  forget_cancel(exam);
  if (levels::delivers_ending_notice(ctx.level())) exam.cancel_asked_at = asked_at;
  clear_unacked(exam);
  enter(ctx, exam, ExamState::cancelled);
  record(ctx, exam, EventKind::exam_cancelled, exam.reason).session = session;
  owe_ending_notice(ctx, exam);
  require_author(ctx, exam);
  std::vector<SessionId> freed;
  if (session) freed.push_back(session);
  for (const Exam* child : open_children(ctx.state, exam)) {
    const auto more = end_cancelled(ctx, ctx.state.edit_exam(child->id), "parent");
    freed.insert(freed.end(), more.begin(), more.end());
  }
  ctx.state.reindex(exam);
  return freed;
}

/// What no duty head's word overrules: privileges, age, a centre out of reach.
Filter why_not_directed(const State& state, const Exam& exam, const Session& session) {
  routing::ReaderView reader = state.view_of(session);
  reader.free = true;
  Exam his = exam;
  his.reserved_for = session.person;
  std::erase(his.excluded, session.person);
  return routing::filter_for(state.directory(), his, reader);
}

/// The reader has a P2 or P3, and has set no other exam aside.
bool may_set_aside(const State& state, const Session& reader) {
  const Exam* current = state.exams().find(reader.exam);
  return current && current->urgency > Urgency::p1 && !reader.suspended;
}

bool is_vital_and_ready(const Attempt& ctx) {
  return ctx.exam->urgency == Urgency::p0 && ctx.exam->state >= ExamState::ready &&
         levels::asks_to_set_aside(ctx.level());
}

/// What a SetUrgency comes to.
struct UrgencyChange {
  Urgency wanted;
  bool is_capped;  ///< a hospital asks for more than it may set
  bool is_same;
  bool is_answer;  ///< to such a request
};
UrgencyChange urgency_change(const Attempt& ctx, Urgency asked) {
  const Urgency wanted = is_hospital(ctx.role) ? std::max(asked, Urgency::p1) : asked;
  return {wanted, wanted > asked && levels::notifies_urgency_changes(ctx.level()),
          wanted == ctx.exam->urgency,
          !is_hospital(ctx.role) && has_task(*ctx.exam, TaskKind::urgency_asked)};
}

}  // namespace

bool is_held_by_hospital(const Exam& exam) {
  const auto hold = std::find_if(exam.notes.rbegin(), exam.notes.rend(), [](const Note& n) {
    return n.event == static_cast<std::uint8_t>(EventKind::exam_held);
  });
  return hold != exam.notes.rend() && !hold->by && !has(exam.flags, ExamFlag::announced);
}

bool ask_to_set_aside(Context& ctx, const Exam& vital, const Session& reader) {
  if (!may_set_aside(ctx.state, reader)) return false;
  Event& event = mention(ctx, vital, EventKind::set_aside_asked);
  event.session = reader.id;
  event.card = card_of(vital);
  return true;
}

SessionId leave_hand(Context& ctx, Exam& exam) {
  const SessionId session = exam.reader_session;
  if (is_being_read(exam)) exam.last_reader = exam.reader;  // his report stays welcome (T16b)
  take_from_reader(ctx, exam);
  exam.epoch = ctx.epoch();
  exam.interrupted_epoch = {};
  exam.reader = {};
  exam.reader_session = {};
  exam.offered_until = {};
  return session;
}

void cancel_exam(Context& ctx, Exam& exam, std::string reason) {
  // First all of them leave the waiting room: nobody is given one that ends in this entry.
  for (const SessionId session : end_cancelled(ctx, exam, std::move(reason))) {
    next_for(ctx, session);
  }
}

void ask_cancel(Context& ctx, Exam& exam, const std::string& reason) {
  if (has(exam.flags, ExamFlag::cancel_asked)) return;
  exam.flags = exam.flags | ExamFlag::cancel_asked;
  exam.cancel_asked_at = ctx.at;
  note(ctx, exam, EventKind::cancel_asked, reason);
  Event& event = record(ctx, exam, EventKind::cancel_asked, reason);
  event.session = levels::assesses_changes(ctx.level()) ? responsible_reader(ctx.state, exam)
                                                        : in_hand_of(exam);
  event.card = card_of(exam);
}

void refuse_cancel(Context& ctx, Exam& exam, std::string why) {
  if (!has(exam.flags, ExamFlag::cancel_asked)) return;
  forget_cancel(exam);
  Event& event = record(ctx, exam, EventKind::cancel_refused, std::move(why));
  if (levels::notifies_urgency_changes(ctx.level())) event.session = in_hand_of(exam);
}

void enter_refused(Context& ctx, Exam& exam) {
  exam.regulator_session = {};
  exam.claimed_until = {};
  drop_tasks(exam);
  if (levels::refusal_ends_cancel_request(ctx.level())) forget_cancel(exam);
  enter(ctx, exam, ExamState::refused);
}

Refusal check(const Attempt& ctx, const SetUrgency& command) {
  const Exam* found = ctx.exam;
  if (!is_open(*found)) return wrong_state(*found);
  const auto [wanted, is_capped, is_same, is_answer] = urgency_change(ctx, command.urgency);
  if (is_same && !is_capped && !is_answer) return done_again(*found);
  const bool has_it_already = is_capped && command.urgency == found->urgency;
  if (has_it_already && levels::opens_urgency_task(ctx.level())) return done_again(*found);
  if (is_hospital(ctx.role) && wanted > found->urgency)
    return refuse(Errc::bad_value, Why::only_rises);
  const Exam* parent =
      levels::refuses_unsafe(ctx.level()) ? ctx.state.exams().find(found->parent) : nullptr;
  if (parent && blocks_parent(*found, *parent) && wanted > derived_urgency(*found, *parent))
    return refuse(Errc::bad_value, Why::follows_parent);
  return {};
}

Answer on_set_urgency(Context& ctx, const SetUrgency& command) {
  const auto [wanted, is_capped, is_same, is_answer] = urgency_change(ctx, command.urgency);
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  note(ctx, exam, EventKind::urgency_set, command.reason);
  if (levels::notifies_urgency_changes(ctx.level()))
    set_flag(exam, ExamFlag::urgency_lowered, is_capped);
  if (!is_hospital(ctx.role) && wanted > exam.urgency) exam.vital_cue = VitalCue::none;
  if (!is_same) change_urgency(ctx, exam, wanted);
  Event& event = record(ctx, exam, EventKind::urgency_set, std::string(name_of(wanted)));
  event.card = card_of(exam);
  if (levels::notifies_urgency_changes(ctx.level())) event.session = in_hand_of(exam);
  if (is_answer) close_task(ctx, exam, TaskKind::urgency_asked);
  if (is_capped && levels::opens_urgency_task(ctx.level())) {
    open_task(ctx, exam, TaskKind::urgency_asked, urgency_answer_max);
  }
  Answer answer = done(exam);
  answer.duplicate = is_same && !is_answer;
  if (is_capped) explain(answer, Why::highest_of_hospital);
  return answer;
}

void change_urgency(Context& ctx, Exam& exam, Urgency urgency) {
  const bool rises = urgency < exam.urgency;
  if (rises && is_in_hand(exam.state)) {
    ctx.out.shorter_leases.push_back({exam.reader_session, exam.urgency});
  }
  const Urgency before = std::exchange(exam.urgency, urgency);
  if (exam.deadline) set_deadline(ctx.directory(), exam);
  update_child_urgencies(ctx, exam, before);
  const bool is_aside = exam.state == ExamState::suspended && urgency <= Urgency::p1;
  if (rises && is_aside && levels::releases_urgent_set_aside(ctx.level())) {
    if (urgency == Urgency::p0) exam.relax_step = 2;
    const Session* his = ctx.state.sessions().find(exam.reader_session);
    Event& event = record_leaving(ctx, exam, EventKind::read_released, ExamState::ready, "urgency");
    if (!is_reading(ctx.state, his)) event.session = exam.reader_session;  // else he hears later
    const SessionId session = leave_hand(ctx, exam);
    return_to_waiting(ctx, exam);
    ctx.state.reindex(exam);
    return next_for(ctx, session);
  }
  if (!rises || exam.state != ExamState::ready) return;
  if (urgency == Urgency::p0) exam.relax_step = 2;
  ctx.to_give.push_back(exam.id);
}

Refusal check(const Attempt& ctx, const Hold&) {
  const Exam* found = ctx.exam;
  if (found->state == ExamState::held) {
    return is_moved(*found) ? check_moved_pause(ctx, true) : done_again(*found);
  }
  if (!is_open(*found)) return wrong_state(*found);
  if (ctx.role == Role::node && has_begun(*found)) return wrong_state(*found);
  // A reader is not interrupted by a regulator (F7).
  if (is_being_read(*found) && ctx.role != Role::duty_head) return wrong_state(*found);
  return {};
}

Answer on_hold(Context& ctx, const Hold& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  if (exam.state == ExamState::held) return pause_moved(ctx, exam, true, command.reason);
  exam.held_from = goes_on_from(stage_of(exam));
  const bool given = exam.state == ExamState::offered || is_being_read(exam);
  const SessionId session = given ? leave_hand(ctx, exam) : SessionId{};
  exam.regulator_session = {};
  exam.claimed_until = {};
  note(ctx, exam, EventKind::exam_held, command.reason);
  enter(ctx, exam, ExamState::held);
  record(ctx, exam, EventKind::exam_held, command.reason).session = session;
  instruct_hold(ctx, exam, command.reason);
  if (session) next_for(ctx, session);
  return done(exam);
}

Refusal check(const Attempt& ctx, const Resume&) {
  const Exam* found = ctx.exam;
  if (ctx.role == Role::reader) {
    if (found->reader_session != ctx.session) return refuse(Errc::not_holder);
    if (found->state != ExamState::suspended) return refuse(in_state(Errc::wrong_state, *found));
    return ctx.state.sessions().find(ctx.session)->exam ? refuse(Errc::busy_reader) : Refusal{};
  }
  if (found->state != ExamState::held) return wrong_state(*found);
  if (is_moved(*found)) return check_moved_pause(ctx, false);
  if (ctx.role == Role::node && !is_held_by_hospital(*found)) return wrong_state(*found);
  return {};
}

Answer on_resume(Context& ctx, const Resume&) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  if (is_moved(exam)) return pause_moved(ctx, exam, false, {});
  ctx.role == Role::reader ? bring_back(ctx, exam) : go_on(ctx, exam);
  return done(exam);
}

Refusal check(const Attempt& ctx, const TakeOver&) {
  const bool given = ctx.exam->state == ExamState::offered || is_being_read(*ctx.exam);
  if (!given) return wrong_state(*ctx.exam);
  return {};
}

Answer on_take_over(Context& ctx, const TakeOver& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  exclude(exam, exam.reader);
  note(ctx, exam, EventKind::read_taken_over, command.reason);
  const SessionId session = leave_hand(ctx, exam);
  return_to_waiting(ctx, exam);
  record(ctx, exam, EventKind::read_taken_over, command.reason).session = session;
  next_for(ctx, session);
  return done(exam);
}

Refusal check(const Attempt& ctx, const Direct& command) {
  const Exam* found = ctx.exam;
  const bool may = found->state >= ExamState::protocolled && found->state <= ExamState::offered;
  if (!may) return wrong_state(*found);
  if (!ctx.directory().person(command.reader)) return refuse(Errc::unknown_person);
  const Session* session = ctx.state.session_of(command.reader, Role::reader);
  if (!session || !session->live) return refuse(Errc::not_eligible, Why::not_at_post);
  if (const Filter filter = why_not_directed(ctx.state, *found, *session);
      filter != Filter::eligible) {
    return refuse(Errc::not_eligible, Why::filter, {std::string(name_of(filter))});
  }
  const bool is_busy = is_reading(ctx.state, session) && !may_set_aside(ctx.state, *session);
  if (is_busy && is_vital_and_ready(ctx)) return refuse(Errc::busy_reader, Why::cannot_set_aside);
  return {};
}

Answer on_direct(Context& ctx, const Direct& command) {
  const Session* session = ctx.state.session_of(command.reader, Role::reader);
  const bool is_vital = is_vital_and_ready(ctx);
  if (is_vital && is_reading(ctx.state, session))
    return direct_to_who_reads(ctx, *ctx.exam, *session, command.reason);
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  if (levels::keeps_directed_offer(ctx.level()) && session->exam == exam.id) {
    note(ctx, exam, EventKind::exam_directed, command.reason);
    record(ctx, exam, EventKind::exam_directed, command.reason);
    reserve(ctx, exam, command.reader);
    return done(exam);
  }
  std::erase(exam.excluded, command.reader);
  note(ctx, exam, EventKind::exam_directed, command.reason);
  const bool offered = exam.state == ExamState::offered;
  const SessionId was_offered_to = offered ? leave_hand(ctx, exam) : SessionId{};
  record(ctx, exam, EventKind::exam_directed, command.reason);
  if (offered) {
    record_leaving(ctx, exam, EventKind::offer_withdrawn, ExamState::ready, "directed").session =
        was_offered_to;
  }
  if (is_vital && session->exam != exam.id) withdraw_offer(ctx, session->id, "directed");
  reserve(ctx, exam, command.reader);
  if (offered || exam.state == ExamState::ready) {
    wake(ctx, session->id);
    return_to_waiting(ctx, exam);
  }
  if (offered) next_for(ctx, was_offered_to);
  return done(exam);
}

Refusal check(const Attempt& ctx, const Pin&) {
  if (!is_open(*ctx.exam)) return wrong_state(*ctx.exam);
  return {};
}

Answer on_pin(Context& ctx, const Pin& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  set_flag(exam, ExamFlag::pinned, command.on);
  note(ctx, exam, EventKind::exam_pinned, command.reason);
  record(ctx, exam, EventKind::exam_pinned, command.on ? "on" : "off");
  if (exam.state == ExamState::ready) ctx.to_give.push_back(exam.id);
  for (const Exam* child : open_children(ctx.state, exam)) {
    if (blocks_parent(*child, exam) && levels::follows_parent(ctx.level()))
      (void)obey(ctx, Pin{child->id, command.on, command.reason});
  }
  return done(exam);
}

Refusal check(const Attempt& ctx, const AnswerCancel&) {
  const Exam* found = ctx.exam;
  if (!has(found->flags, ExamFlag::cancel_asked)) return wrong_state(*found);
  const bool being_read = is_being_read(*found);
  const bool his = being_read && found->reader_session == ctx.session;
  const bool may = ctx.role == Role::duty_head || (ctx.role == Role::reader ? his : !being_read);
  if (!may) return refuse(Errc::not_holder);
  return {};
}

Answer on_answer_cancel(Context& ctx, const AnswerCancel& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  if (command.granted) {
    cancel_exam(ctx, exam, command.reason);
  } else {
    note(ctx, exam, EventKind::cancel_refused, command.reason);
    refuse_cancel(ctx, exam, command.reason);
  }
  return done(exam);
}

Refusal check(const Attempt& ctx, const Bypass&) {
  const Exam* found = ctx.exam;
  const bool is_before =
      found->state >= ExamState::requested && found->state <= ExamState::acquiring;
  if (!is_before) return wrong_state(*found);
  if (found->request.modality == Modality::unknown) {
    return refuse(Errc::bad_value, Why::modality_unknown);
  }
  return {};
}

Answer on_bypass(Context& ctx, const Bypass& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  exam.regulator_session = {};
  exam.claimed_until = {};
  if (exam.protocol.empty()) set_flag(exam, ExamFlag::bypassed, true);
  if (!exam.request.images_complete) set_flag(exam, ExamFlag::partial, true);
  if (!exam.group) set_flag(exam, ExamFlag::exceptional, true);
  close_task(ctx, exam, TaskKind::call_technologist);
  close_task(ctx, exam, TaskKind::find_patient);
  // T68: no regulator will set the urgency.
  const bool rises = pending_cue(exam) == VitalCue::procedure && exam.urgency != Urgency::p0;
  if (rises) change_urgency(ctx, exam, Urgency::p0);
  note(ctx, exam, EventKind::exam_bypassed, command.reason);
  record(ctx, exam, EventKind::exam_bypassed).card = card_of(exam);
  mark_shown(exam);
  make_ready(ctx, exam);
  // For an exam that is still in regulation, this event would ring the regulators.
  if (rises) record(ctx, exam, EventKind::urgency_set, "p0").card = card_of(exam);
  return done(exam);
}

}  // namespace vigie::room
