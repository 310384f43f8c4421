// The end of a guard: what its hospital's day service takes, and what is read all the same (O17).
#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

FedTime guard_end(const Context& ctx, EstablishmentId establishment) {
  if (!is_guard(ctx.directory().band(establishment, ctx.utc()))) return {};
  const UtcTime end = ctx.directory().shift_end(establishment, ctx.utc());
  return end ? ctx.fed(end) : FedTime{};
}

void guard_is_over(Context& ctx, Exam& exam) {
  exam.guard_until = {};
  open_task(ctx, exam, TaskKind::hand_over, ctx.rules().task);
}

Refusal check(const Attempt& ctx, const HandOver& command) {
  const Exam* found = ctx.exam;
  const bool hospital = ctx.role == Role::requester;
  if (command.kept && hospital) return refuse(Errc::unauthorised, Why::guard_keeps);
  if (!has_task(*found, TaskKind::hand_over)) {
    const bool is_early =
        is_open(*found) && found->guard_until && levels::explains_early_hand_over(ctx.level());
    return is_early ? refuse(Errc::wrong_state, Why::guard_not_over) : wrong_state(*found);
  }
  if (!command.kept && is_being_read(*found)) return wrong_state(*found);  // it is all but done
  return {};
}

Answer on_hand_over(Context& ctx, const HandOver& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  note(ctx, exam, EventKind::exam_handed_over, command.reason);
  record(ctx, exam, EventKind::exam_handed_over, command.kept ? "kept" : "day service").card =
      card_of(exam);
  close_task(ctx, exam, TaskKind::hand_over);
  if (!command.kept) cancel_exam(ctx, exam, command.reason);
  return done(exam);
}

}  // namespace vigie::room
