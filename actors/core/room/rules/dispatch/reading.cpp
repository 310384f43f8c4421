// The reader's side of an assignment: ready, accept, decline, give back (T11 to T14).
#include <algorithm>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/hazards.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

/// The sender must have the exam under `epoch`: accepted, or else on offer.
Refusal check_assignment(const Attempt& ctx, ExamId id, const Epoch& epoch, bool is_accepted) {
  const Exam* exam = ctx.state.exams().find(id);
  const auto refusal = [&](const Error& error) {
    Answer answer = refuse(error);
    answer.exam = id;
    if (exam) answer.epoch = exam->epoch;
    return answer;
  };
  if (!exam) return refusal({Errc::unknown_exam, {}});
  if (!is_current_epoch(*exam, epoch)) return refusal(in_state(Errc::stale, *exam));
  if (exam->reader_session != ctx.session) return refusal({Errc::not_holder, {}});
  if (is_accepted ? is_in_hand(exam->state) : exam->state == ExamState::offered) return {};
  return wrong_state(*exam);
}

constexpr std::string_view decline_reasons[] = {"none", "images", "skill", "conflict", "other"};

}  // namespace

void exclude(Exam& exam, PersonId reader) {
  auto& list = exam.excluded;
  if (std::ranges::contains(list, reader)) return;
  if (list.size() == limits::excluded_readers_count) list.erase(list.begin());
  list.push_back(reader);
}

Answer on_set_reader(Context& ctx, const SetReader& command) {
  Session& session = ctx.state.edit_session(ctx.proposal.session);
  // Saying again that he is free costs nobody his turn.
  if (!session.exam && session.mode != ReaderMode::free) session.idle_since = ctx.at;
  session.accept = command.accept;
  set_mode(ctx, session, command.mode);
  const bool is_off = session.mode != ReaderMode::free;
  session.submitted = {};  // if that exam returns, it does so as an offer
  if (is_off && levels::releases_exams_on_pause(ctx.level())) {
    ctx.state.reindex(session);
    withdraw_offer(ctx, session.id, "away");
    if (!session.exam) return_set_aside(ctx, session.id);
  }
  submit_on_request(ctx, session);
  assign_reader(ctx, session.id);
  Answer answer;
  answer.exam = session.exam;
  const bool is_bound = session.mode == ReaderMode::free && !ctx.directory().roster.empty();
  if (is_bound && ctx.state.view_of(session).off_roster) explain(answer, Why::off_roster);
  return answer;
}

Refusal check(const Attempt& ctx, const AcceptOffer& command) {
  const Exam* found = ctx.state.exams().find(command.exam);
  const bool again = found && found->epoch == command.epoch && is_in_hand(found->state) &&
                     found->reader_session == ctx.session;
  if (again) {
    return done_again(*found);
  }
  return check_assignment(ctx, command.exam, command.epoch, false);
}

Answer on_accept_offer(Context& ctx, const AcceptOffer& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  exam.offered_until = {};
  enter(ctx, exam, ExamState::reading);
  note_accepted(ctx, exam);
  Event& event = record(ctx, exam, EventKind::read_accepted);
  event.session = exam.reader_session;
  if (levels::closes_call_reader_task(ctx.level())) close_task(ctx, exam, TaskKind::call_reader);
  Answer answer = done(exam);
  invite_colleague(ctx, exam.id);
  return answer;
}

Refusal check(const Attempt& ctx, const DeclineOffer& command) {
  if (auto no = check_assignment(ctx, command.exam, command.epoch, false)) return no;
  const auto reason = static_cast<std::size_t>(command.reason);
  if (reason == 0 || reason >= std::size(decline_reasons))
    return refuse(Errc::bad_value, Why::decline_reason);
  return {};
}

Answer on_decline_offer(Context& ctx, const DeclineOffer& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  const bool no_images = command.reason == DeclineReason::images;
  const bool is_vital = levels::alerts_for_unread_p0(ctx.level()) && exam.urgency == Urgency::p0;
  if (!is_vital) ++exam.declines;
  if (!no_images) exclude(exam, ctx.by);
  record_leaving(ctx, exam, EventKind::read_declined,
                 no_images ? ExamState::acquiring : ExamState::ready,
                 std::string(decline_reasons[static_cast<std::size_t>(command.reason)]))
      .session = exam.reader_session;
  const SessionId session = exam.reader_session;
  take_from_reader(ctx, exam);
  if (no_images) {
    // Not readable: back to the regulator and the technologist, out of the waiting room.
    exam.epoch = ctx.epoch();
    exam.reader = {};
    exam.reader_session = {};
    exam.request.images_complete = false;
    exam.images_expected = 0;
    enter(ctx, exam, ExamState::acquiring);
    exam.images_at = exam.imaging.reported_at = {};
    exam.imaging.is_complete = false;
    record(ctx, exam, EventKind::images_stalled, "declined").card = card_of(exam);
    open_stalled_task(ctx, exam);
    ctx.state.reindex(exam);
  } else {
    if (is_vital) {
      miss_offer(ctx, exam);
    } else if (exam.declines == 3) {
      record_leaving(ctx, exam, EventKind::exam_without_reader, ExamState::ready, "declined");
    }
    return_to_waiting(ctx, exam);
  }
  next_for(ctx, session);
  return done(exam);
}

Refusal check(const Attempt& ctx, const Release& command) {
  if (auto no = check_assignment(ctx, command.exam, command.epoch, true)) return no;
  if (!is_reason(command.reason)) return refuse_reason();
  return {};
}

Answer on_release(Context& ctx, const Release& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  exclude(exam, ctx.by);
  exam.last_reader = ctx.by;
  const SessionId session = exam.reader_session;
  record_leaving(ctx, exam, EventKind::read_released, ExamState::ready, command.reason).session =
      session;
  take_from_reader(ctx, exam);
  return_to_waiting(ctx, exam);
  next_for(ctx, session);
  return done(exam);
}

Refusal check(const Attempt& ctx, const Suspend& command) {
  if (auto no = check_assignment(ctx, command.exam, command.epoch, true)) return no;
  const Exam& found = *ctx.state.exams().find(command.exam);
  if (is_submitted(found)) return wrong_state(found);
  if (found.urgency <= Urgency::p1) return refuse(Errc::bad_value, Why::only_p2_p3);
  if (ctx.state.sessions().find(ctx.session)->suspended)
    return refuse(Errc::busy_reader, Why::one_at_a_time);
  return {};
}

Answer on_suspend(Context& ctx, const Suspend& command) {
  const SessionId id = ctx.proposal.session;
  Exam& exam = ctx.state.edit_exam(command.exam);
  record_leaving(ctx, exam, EventKind::read_suspended, ExamState::suspended).session = id;
  take_from_reader(ctx, exam);
  enter(ctx, exam, ExamState::suspended);
  Session& session = ctx.state.edit_session(id);
  session.suspended = exam.id;
  session.mode = ReaderMode::free;  // for a P0, and nothing else
  assign_reader(ctx, id);
  return done(exam);
}

void bring_back(Context& ctx, Exam& exam) {
  Session& session = ctx.state.edit_session(exam.reader_session);
  session.suspended = {};
  session.exam = exam.id;
  session.submitted = {};
  exam.epoch = ctx.epoch();
  enter(ctx, exam, ExamState::reading);
  Event& event = record(ctx, exam, EventKind::read_accepted, "resumed");
  event.session = session.id;
  event.by = session.person;
  event.site = session.site;
  event.card = card_of(exam);
  ctx.state.reindex(exam);
  ctx.state.reindex(session);
}

Refusal check(const Attempt& ctx, const WantImages& command) {
  if (auto no = check_assignment(ctx, command.exam, command.epoch, true)) return no;
  if (!is_reason(command.reason)) return refuse_reason();
  if (ctx.state.exams().find(command.exam)->parent)
    return refuse(Errc::wrong_state, Why::ask_parent);
  return {};
}

Answer on_want_images(Context& ctx, const WantImages& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  note(ctx, exam, EventKind::images_wanted, command.reason);
  const SessionId session = leave_hand(ctx, exam);
  reserve(ctx, exam, ctx.by);  // it returns to him
  exam.request.images_complete = false;
  exam.images_expected = 0;
  exam.images_at = {};
  if (levels::opens_stalled_task(ctx.level())) {
    exam.imaging.reported_at = {};  // it would make the new images overdue at once
    exam.imaging.is_complete = false;
  }
  enter(ctx, exam, ExamState::acquiring);
  instruct(ctx, exam, {InstructionKind::more_images, Role::technologist, command.reason});
  Event& event = record(ctx, exam, EventKind::images_wanted, command.reason);
  event.session = session;
  event.card = card_of(exam);
  reassess_for_more_images(ctx, exam);
  ctx.state.reindex(exam);
  next_for(ctx, session);
  return done(exam);
}

void return_set_aside(Context& ctx, SessionId id) {
  const Session* session = ctx.state.sessions().find(id);
  if (!session || !session->suspended) return;
  Exam& aside = ctx.state.edit_exam(session->suspended);
  record_leaving(ctx, aside, EventKind::read_released, ExamState::ready, "away").session = id;
  leave_hand(ctx, aside);
  return_to_waiting(ctx, aside);
}

}  // namespace vigie::room
