// Rebuilds, from a node's JSON of an exam, the input from which the node itself prints a report for
// a CDA. Both then call delivery::printed_report().
#pragma once

#include "messages/types/node/applied.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// Times are UTC. The feed is the hospital's first recipient, whose document id completes the
/// viewer link. The version is left for the caller.
/// @errors Errc::reason_required, Errc::unauthorised: the node has withheld the patient data.
///   Errc::busy: `directory` has not been fetched yet.
Result<DeliveryJob> report_source(const Json& exam, const Directory& directory);

}  // namespace vigie::board
