// The local room's side of the return: an exam is marked as moved before its import, and removed
// after it unless it has changed meanwhile (T39).
#include <algorithm>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

/// Whatever the directory's rules, an interrupted reader has this long to reach the shared room.
constexpr Millis login_wait = 1_min;

/// A report that is on its way is left to arrive, or the shared room's version could overtake it.
bool is_being_delivered(const State& state, const Exam& exam) {
  const Millis wait_max = state.directory().rules.delivery_owner_timeout;
  return std::ranges::any_of(exam.deliveries, [&](const Delivery& delivery) {
    return delivery.state == DeliveryState::pending &&
           owed_since(exam, delivery) + wait_max > state.scalars().at;
  });
}

bool has_waiting_p0(const State& state, const Exam& exam) {
  return std::ranges::any_of(family_of(state, exam), [](const Exam* one) {
    return one->urgency == Urgency::p0 && stage_of(*one) == ExamState::ready;
  });
}

/// A hospital that is slow to acknowledge must not keep a P0 from the other centres' readers. The
/// shared room sends the pending reports again.
bool cannot_await_delivery(const State& state, const Exam& exam) {
  return levels::follows_parent(state.scalars().level) && has_waiting_p0(state, exam);
}

/// The shared room must learn that an order has ended before it gets the order that replaces it.
bool follows_ended_order(const State& state, const Exam& exam) {
  if (exam.generation == 1) return false;
  return std::ranges::any_of(state.exams().slots(), [&](const auto& item) {
    const Exam& other = item.second.record;
    return other.generation < exam.generation && other.request.key == exam.request.key;
  });
}

/// A reader who waits for a mandatory reading cannot finish, and only another centre may have a
/// reader for it.
bool reader_can_finish(const State& state, const Exam& exam) {
  return is_being_read(exam) &&
         !(levels::follows_parent(state.scalars().level) && exam.state == ExamState::preliminary &&
           has_open_mandatory(state, exam));
}

/// Whether the shared room can give the exam straight back to its reader.
bool can_continue_after_move(const State& state, const Exam& exam) {
  if (!levels::returns_with_reader(state.scalars().level)) return false;
  if (!is_being_read(exam) || is_submitted(exam)) return false;
  const Session* reader = state.sessions().find(exam.reader_session);
  // A program could be given another exam in between, and sign its text for that patient.
  if (!reader || reader->accept == AcceptMode::automatic) return false;
  // A reader who has asked for a pause is given nothing.
  return reader->mode == ReaderMode::free;
}

/// Whether the family of `parent` stays until the reader of `held` has finished.
bool awaits_reader(const State& state, const Exam& parent, const Exam& held) {
  if (!reader_can_finish(state, held)) return false;
  if (!can_continue_after_move(state, held)) return true;
  // The free readers already work in the shared room, so nobody would take a reading that waits.
  return !std::ranges::contains(family_of(state, parent), ExamState::ready, &Exam::state);
}

void hold_for_move(Context& ctx, Exam& exam) {
  exam.local.was_held = exam.state == ExamState::held;
  const ExamState stage = stage_of(exam);
  if (in_hand_of(exam) || is_being_read(exam)) {
    const auto kind = is_being_read(exam) ? EventKind::read_released : EventKind::offer_withdrawn;
    record_leaving(ctx, exam, kind, ExamState::held, "moved").session = exam.reader_session;
    leave_hand(ctx, exam);
  }
  exam.regulator_session = {};
  exam.claimed_until = {};
  enter(ctx, exam, ExamState::held);
  exam.held_from =
      stage == ExamState::in_regulation ? ExamState::requested : std::min(stage, ExamState::ready);
}

/// @return The session that had the exam or its offer, and is now free for another; 0: none.
SessionId mark_moved(Context& ctx, Exam& exam) {
  const bool is_interrupted = can_continue_after_move(ctx.state, exam);
  const SessionId freed = is_interrupted ? SessionId{} : in_hand_of(exam);
  const Epoch epoch = exam.epoch;
  if (is_open(exam)) hold_for_move(ctx, exam);
  if (is_interrupted) exam.interrupted_epoch = epoch;
  if (!has(exam.flags, ExamFlag::goes_preliminary)) {
    exam.local.final_through = previous(next_version(exam));
  }
  for (Delivery& delivery : exam.deliveries) {
    if (delivery.state != DeliveryState::pending) continue;
    delivery.state = DeliveryState::failed;
    delivery.detail = moved_detail;
  }
  set_flag(exam, ExamFlag::moved, true);
  record(ctx, exam, EventKind::exam_moved);
  ctx.state.reindex(exam);
  return freed;
}

bool has_same_images(const Exam& one, const Exam& other) {
  const auto is_in_other = [&](const Study& study) { return linked_study(other, study.uid); };
  return one.images == other.images && one.imaging.studies.size() == other.imaging.studies.size() &&
         std::ranges::all_of(one.imaging.studies, is_in_other);
}

void remove_exam(Context& ctx, const Exam& exam) {
  const ExamId id = exam.id;
  for (const Bits128& key : ctx.state.unmatched_of(exam.request.establishment)) {
    if (ctx.state.unmatched().find(key)->exam == id) drop_unmatched(ctx, key);
  }
  mention(ctx, exam, EventKind::exam_removed).state = ExamState::closed;
  if (ctx.state.orders().find(id)) ctx.state.erase_order(id);
  ctx.state.erase_exam(id);
  ++ctx.state.edit_scalars().local.removed;
}

}  // namespace

ReturnStep return_step(const State& local, const Exam& exam) {
  if (exam.parent || follows_ended_order(local, exam)) return ReturnStep::stay;
  ReturnStep step = ReturnStep::import;
  for (const Exam* one : family_of(local, exam)) {
    const bool awaits_delivery =
        is_being_delivered(local, *one) && !cannot_await_delivery(local, exam);
    if (awaits_reader(local, exam, *one) || awaits_delivery) return ReturnStep::stay;
    if (!is_moved(*one)) step = ReturnStep::move;
  }
  return step;
}

/// A text that is dated in the shared room's future would count as newer than the correction or
/// change of patient that follows it. Its timestamp must stay, because message ids depend on it.
FedTime returns_not_before(const State& local, const Exam& exam) {
  if (has_waiting_p0(local, exam)) return {};  // the free readers already work in the shared room
  FedTime newest;
  for (const Exam* one : family_of(local, exam)) {
    for (const Report& report : one->reports) newest = std::max(newest, report.at);
    for (const Report& text : one->held_texts) newest = std::max(newest, text.at);
    for (const RegionText& region : one->regions) newest = std::max(newest, region.text.at);
  }
  return newest;
}

void end_move(Context& ctx, Exam& exam) {
  set_flag(exam, ExamFlag::moved, false);
  if (exam.state != ExamState::held || std::exchange(exam.local.was_held, false)) return;
  const ExamState stage = exam.held_from;
  if (stage == ExamState::ready) return return_to_waiting(ctx, exam);
  enter(ctx, exam, stage);
  if (stage >= ExamState::protocolled && exam.request.images_complete) make_ready(ctx, exam);
}

void keep_for_reader(Context& ctx, Exam& exam, const Exam& moved) {
  if (moved.interrupted_epoch == Epoch{}) return;
  const PersonId reader = moved.last_reader;
  // Another reader has it, or a person has decided otherwise in this room.
  const bool is_taken = exam.state != ExamState::ready || exam.reserved_for ||
                        std::ranges::contains(exam.excluded, reader);
  // Their text is about another patient, side or procedure, or about other images.
  const bool has_changed =
      differs_from_local(ctx.state, exam, moved) || !has_same_images(exam, moved);
  if (is_taken || has_changed) return;
  exam.last_reader = reader;
  exam.interrupted_epoch = moved.interrupted_epoch;
  reserve(ctx, exam, reader);
  if (exam.reserved_for) exam.reserved_until = std::max(exam.reserved_until, ctx.at + login_wait);
  ctx.to_give.push_back(exam.id);
  const Session* session = ctx.state.session_of(reader, Role::reader);
  if (session) withdraw_offer(ctx, session->id, "local");
}

void take_back(Context& ctx, Exam& exam) {
  if (!is_moved(exam)) return;
  if (!exam.parent) set_flag(exam, ExamFlag::goes_preliminary, true);
  const Exam moved = exam;
  end_move(ctx, exam);
  keep_for_reader(ctx, exam, moved);
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  for (const Delivery& row : std::vector(exam.deliveries)) {
    if (hospital && row.version == protocol_message && row.detail == moved_detail &&
        !has_begun(exam))
      owe_delivery(ctx, exam, *hospital, row);
  }
}

Answer on_move_exams(Context& ctx, const MoveExams& command) {
  if (!ctx.state.local_room()) return refuse(Errc::wrong_state, Why::no_local_room);
  std::vector<SessionId> freed;
  for (const ExamId id : command.exams) {
    const Exam* exam = ctx.state.exams().find(id);
    if (!exam || return_step(ctx.state, *exam) != ReturnStep::move) continue;
    for (const Exam* one : family_of(ctx.state, *exam)) {
      if (!is_moved(*one)) freed.push_back(mark_moved(ctx, ctx.state.edit_exam(one->id)));
    }
  }
  // Only now: nobody is given an exam that moves in this entry.
  for (const SessionId session : freed) next_for(ctx, session);
  return {};
}

Answer on_remove_exams(Context& ctx, const RemoveExams& command) {
  if (!ctx.state.local_room()) return refuse(Errc::wrong_state, Why::no_local_room);
  for (const RemovedExam& imported : command.exams) {
    const Exam* exam = ctx.state.exams().find(imported.exam);
    if (!exam || return_step(ctx.state, *exam) != ReturnStep::import) continue;
    if (family_hash(ctx.state, *exam) != imported.hash) continue;
    for (const Exam* one : family_of(ctx.state, *exam)) remove_exam(ctx, *one);
  }
  for (const ReportId report : command.reports) {
    if (ctx.state.parked().find(report)) ctx.state.erase_parked(report);
  }
  return {};
}

}  // namespace vigie::room
