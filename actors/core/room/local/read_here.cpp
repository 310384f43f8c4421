// An exam of the last known shared room is copied into the local room (T38).
#include <algorithm>
#include <utility>

#include "actors/core/room/imaging.hpp"
#include "actors/core/room/local_rules.hpp"

namespace vigie::room {
namespace {

/// A node brings an exam here for its hospital's next message. Only a person may ask for an exam
/// that a reader of the shared room can have.
bool may_take(const Context& ctx, const Exam& exam) {
  return ctx.role != Role::node || stage_of(exam) < ExamState::ready;
}

/// Nobody has it here, and a person's request ends a pause.
ExamState state_of_copy(const Context& ctx, const Exam& shared) {
  const bool stays_held = ctx.role == Role::node || has(shared.flags, ExamFlag::announced);
  if (shared.state == ExamState::held && stays_held) return ExamState::held;
  const ExamState stage = stage_of(shared);
  return stage == ExamState::in_regulation ? ExamState::requested
                                           : std::min(stage, ExamState::ready);
}

Exam& insert_copy(Context& ctx, Exam exam, OrderRecord order) {
  exam.local = {};
  exam.local.shared = exam.id;
  exam.local.shared_order = order_version(exam.request);
  exam.id = next_exam_id(ctx);
  detach_from_room(ctx, exam);
  exam.reader = exam.last_reader = {};
  exam.origin_site = ctx.proposal.door;
  exam.reading_site = {};
  exam.excluded.clear();
  exam.critical.clear();
  exam.cancel_asked_at = {};
  std::erase_if(exam.tasks, [](const Task& task) { return task.kind != TaskKind::identity; });
  set_flag(exam, ExamFlag::late_report | ExamFlag::critical | ExamFlag::cancel_asked, false);
  set_flag(exam, ExamFlag::reader_regulated | ExamFlag::read_twice, false);
  set_flag(exam, ExamFlag::goes_preliminary, true);
  mark_if_local(ctx, exam);
  enter(ctx, exam, state_of_copy(ctx, exam));
  order.key = order_hash(exam.request.key);
  if (const OrderRecord* ended = ctx.state.order_of(order.key)) {
    exam.generation = std::max(exam.generation, static_cast<std::uint16_t>(ended->generation + 1));
    ctx.state.erase_order(ended->exam);
  }
  ctx.state.insert_order({order.key,
                          exam.id,
                          exam.generation,
                          false,
                          ctx.index,
                          order.message_hash,
                          order.content,
                          {},
                          {},
                          {}});
  return insert_arrived(ctx, std::move(exam));
}

Answer announce_copy(Context& ctx, Exam& exam, const std::string& reason) {
  if (ctx.role != Role::node) note(ctx, exam, EventKind::exam_copied, reason);
  announce_arrival(ctx, exam, EventKind::exam_copied);
  if (ctx.role == Role::reader) reserve(ctx, exam, ctx.by);
  if (exam.state == ExamState::ready) ctx.to_give.push_back(exam.id);
  return done(exam);
}

Answer take_local(Context& ctx, const Exam& found, const std::string& reason) {
  if (!may_speak_for(ctx, found.request.establishment)) return refuse(Errc::unauthorised);
  if (!is_moved(found) || !is_open(found) || ctx.role == Role::node) return done_again(found);
  Exam& exam = ctx.state.edit_exam(found.id);
  for (const Exam* one : family_of(ctx.state, exam)) take_back(ctx, ctx.state.edit_exam(one->id));
  return announce_copy(ctx, exam, reason);
}

}  // namespace

Answer on_read_here(Context& ctx, const ReadHere& command) {
  if (!ctx.state.local_room()) return refuse(Errc::wrong_state, Why::no_local_room);
  if (ctx.role != Role::node && !is_reason(command.reason)) return refuse_reason();
  if (const Exam* here = ctx.state.exams().find(command.exam)) {
    return take_local(ctx, *here, command.reason);
  }
  auto transfer = read_transfer(command.record);
  if (!transfer || !is_open(transfer->exams.front()) || transfer->exams.front().parent) {
    return refuse(Errc::unknown_exam, Why::not_readable_here);
  }
  Exam& shared = transfer->exams.front();
  if (!may_speak_for(ctx, shared.request.establishment)) return refuse(Errc::unauthorised);
  const Exam* same = find_exam(ctx.state, {{}, shared.request.key});
  if (same && (!is_ended_unread(same->state) || ctx.role == Role::node)) {
    const bool is_other = same->local.shared != shared.id &&
                          is_another(same->request.patient_key, shared.request.patient_key);
    if (is_other) return refuse(Errc::other_patient, Why::order, {shared.request.key.number});
    return take_local(ctx, *same, command.reason);
  }
  if (!may_take(ctx, shared)) return refuse(in_state(Errc::wrong_state, shared));
  return announce_copy(ctx, insert_copy(ctx, std::move(shared), transfer->order), command.reason);
}

}  // namespace vigie::room
