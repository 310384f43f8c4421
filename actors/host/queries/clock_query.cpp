// Shows or corrects the federation's time. It is a query, because the room opens no session for a
// key that the wrong time has expired.
#include <string>

#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/query_call.hpp"
#include "messages/replies/clock.hpp"
#include "messages/replies/untrusted_json.hpp"
#include "messages/support/timestamps.hpp"

namespace vigie::actors {

QueryOutcome answer_clock(const QueryCall& call) {
  const auto json = replies::parse_untrusted(call.query.argument);
  if (!json.is_object()) return call.refuse({Errc::bad_value, "the argument is no JSON object"});
  if (call.node->service.problem() != ServiceProblem::none) {
    return call.refuse({Errc::no_leader, "this centre is out of service"});
  }
  const auto request = replies::read<replies::ClockRequest>(json);
  const Timekeeping& timekeeping = call.node->timekeeping;
  const ClockCorrection correction = timekeeping.correction(call.now, request.since);
  const replies::ClockPlan plan{call.view.utc(call.view.now), correction.offset_change,
                                call.view.utc(correction.since),
                                timekeeping.status(call.now).unconfirmed};
  if (!request.witness || plan.change_ms == 0_ms) return call.reply(plan);
  const auto proposed = timekeeping.correct(call.now, correction, request.witness);
  if (!proposed) return call.refuse(proposed.error());
  const std::string detail = "change_ms=" + std::to_string(plan.change_ms.value) +
                             " since=" + support::iso_utc(plan.since);
  call.audit.record(accessor_of(call.viewer),
                    {.kind = AuditKind::command, .what = "correct_clock", .detail = detail});
  return call.reply(plan);
}

}  // namespace vigie::actors
