// The commands of one HL7 message in one entry: all of them apply, or none. Also the commands that
// an entry node adds to a client's order.
#include "messages/types/protocol/batch.hpp"

#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/state/savepoint.hpp"

namespace vigie::room {
namespace {

bool ends_batch(const BatchStep& step, Errc code) {
  const bool is_progress = code == Errc::wrong_state || code == Errc::acquisition_begun;
  return code != Errc::ok && !step.is_optional && !(step.allows_progress && is_progress);
}

/// Each step is authorised and applied as if it were the entry's own command.
Answer apply_step(Context& ctx, const BatchStep& step, KeyId key) {
  Proposal proposal;
  proposal.key = key;
  proposal.door = ctx.proposal.door;
  proposal.command = command_of(step);
  Context own{ctx.state, ctx.index, ctx.at, proposal, {}, Role::none, ctx.out, ctx.door};
  Answer answer = execute(own);
  ctx.to_give.insert(ctx.to_give.end(), own.to_give.begin(), own.to_give.end());
  ctx.concerns_all_exams = ctx.concerns_all_exams || own.concerns_all_exams;
  if (!answer.index) answer.index = ctx.index;
  return answer;
}

}  // namespace

Answer on_batch(Context& ctx, const Batch& command) {
  if (command.steps.empty()) return refuse(Errc::bad_value);
  if (!is_current(ctx.state, command)) return refuse(Errc::stale);
  Savepoint savepoint(ctx.state);
  const std::size_t events = ctx.out.events.size(), leases = ctx.out.shorter_leases.size();
  const std::size_t to_give = ctx.to_give.size();
  Answer all;
  for (const BatchStep& step : command.steps) {
    const Errc code = all.steps.emplace_back(apply_step(ctx, step, ctx.proposal.key)).code;
    if (!ends_batch(step, code)) continue;
    savepoint.roll_back();
    ctx.out.events.resize(events);
    ctx.out.shorter_leases.resize(leases);
    ctx.to_give.resize(to_give);
    all.code = code;
    break;
  }
  return all;
}

void apply_follow_up(Context& ctx) {
  for (const BatchStep& step : ctx.proposal.follow_up.steps) {
    (void)apply_step(ctx, step, ctx.proposal.node_key);
  }
}

}  // namespace vigie::room
