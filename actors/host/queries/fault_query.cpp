// QueryKind::fault: a client reports a fault that the node cannot see.
#include "actors/host/clients/client_faults.hpp"
#include "actors/host/queries/query_call.hpp"
#include "messages/replies/untrusted_json.hpp"

namespace vigie::actors {

QueryOutcome answer_fault(const QueryCall& call) {
  const auto fault =
      replies::read<replies::FaultReport>(replies::parse_untrusted(call.query.argument));
  if (!fault.slowed && !fault.hospital && !fault.health)
    return call.refuse(
        bad_value("the argument needs `slowed`, `health` or the id of a `hospital`"));
  const auto reported = call.faults->report(call.now, call.viewer, fault);
  return reported ? call.reply(replies::Json::object()) : call.refuse(reported.error());
}

}  // namespace vigie::actors
