// Readers whose connection is lost, while the centre that carried it is well. Their session lives
// on without a door: nothing is offered through it, and the next word of theirs brings them back.
#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

void set_entry_node(Context& ctx, SessionId id) {
  Session& session = ctx.state.edit_session(id);
  session.door = ctx.proposal.door;
  ctx.state.reindex(session);
}

Answer on_reader_contact(Context& ctx, const ReaderContact& command) {
  const Session* found = ctx.state.sessions().find(command.session);
  const bool is_reader = found && found->live && found->role == Role::reader;
  if (!is_reader) return refuse(Errc::no_session);
  if (found->incarnation != command.incarnation) return refuse(Errc::superseded);
  if (command.reachable) {
    if (found->door) return {};
    set_entry_node(ctx, found->id);
    assign_reader(ctx, found->id);
    return {};
  }
  if (found->door != ctx.proposal.door) return refuse(Errc::not_holder);
  Session& session = ctx.state.edit_session(found->id);
  session.door = {};
  ctx.state.reindex(session);
  const Exam* given = ctx.state.exams().find(session.exam);
  if (!given || given->state != ExamState::offered) return {};
  Exam& exam = ctx.state.edit_exam(given->id);
  record_leaving(ctx, exam, EventKind::offer_withdrawn, ExamState::ready, "connection").session =
      session.id;
  miss_offer(ctx, exam);
  take_from_reader(ctx, exam);
  return_to_waiting(ctx, exam);
  return {};
}

}  // namespace vigie::room
