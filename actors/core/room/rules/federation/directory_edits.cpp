// Commands that change one item of the directory, so that the log need not carry all of it.
#include <utility>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/types/node/key_change.hpp"
#include "messages/types/node/site_change.hpp"

namespace vigie::room {
namespace {

KeyId revoking_key(const Context& ctx) {
  return levels::revokes_any_administrator(ctx.level()) ? ctx.proposal.key : KeyId{};
}

}  // namespace

Answer on_change_key(Context& ctx, const ChangeKey& command) {
  const Person* owner = command.revoke ? nullptr : ctx.directory().person(command.person);
  if (owner && owner->is_retired() && levels::keeps_identities(ctx.level())) {
    return refuse(Errc::unknown_person);
  }
  Directory directory = ctx.directory();
  const auto key = change_key(directory, command, ctx.utc(), revoking_key(ctx));
  if (!key) return refuse(key.error());
  if (directory.version != ctx.directory().version) take_directory(ctx, std::move(directory));
  return {};
}

Answer on_move_site(Context& ctx, const MoveSite& command) {
  Directory directory = ctx.directory();
  if (const auto moved = move_site(directory, command); !moved) return refuse(moved.error());
  if (directory.version != ctx.directory().version) take_directory(ctx, std::move(directory));
  return {};
}

Answer on_retire_person(Context& ctx, const RetirePerson& command) {
  Directory directory = ctx.directory();
  const auto retired = retire_person(directory, command.person, ctx.utc(), revoking_key(ctx));
  if (!retired) return refuse(retired.error());
  drop_undone_swaps(directory);
  if (directory.version != ctx.directory().version) take_directory(ctx, std::move(directory));
  return {};
}

void release_retired(Context& ctx) {
  const auto has_left = [&](PersonId id) {
    const Person* person = ctx.directory().person(id);
    return person && person->is_retired();
  };
  std::vector<SessionId> sessions;
  for (const auto& [id, slot] : ctx.state.sessions().slots()) {
    if (slot.record.live && has_left(slot.record.person)) sessions.push_back(id);
  }
  for (const SessionId id : sessions) end_session(ctx, id, EventKind::read_released);
  std::vector<ExamId> exams;
  ctx.state.briefs().each([&](const ExamBrief& brief) {
    if (brief.is_open && brief.has_had_reader) exams.push_back(brief.id);
  });
  for (const ExamId id : exams) {
    const Exam* found = ctx.state.exams().find(id);
    if (!found || !has_left(found->reserved_for)) continue;
    Exam& exam = ctx.state.edit_exam(id);
    exam.reserved_for = {};
    exam.reserved_until = {};
    if (exam.state == ExamState::ready) ctx.to_give.push_back(id);
  }
}

}  // namespace vigie::room
