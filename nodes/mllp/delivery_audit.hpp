// Records messages to hospitals in the audit trail. This happens where they are sent, and not when
// their result is committed, so that a centre without a quorum records them too.
#pragma once

#include <functional>
#include <string>

#include "messages/types/node/report_sender.hpp"
#include "messages/types/protocol/audit.hpp"

namespace vigie::door {

using DeliveryDone = std::function<void(SendOutcome, std::string)>;

/// Writes the line for a message that is about to be queued.
/// @return `done`, preceded by the recording of the outcome. The hospital's words are not recorded.
DeliveryDone record_delivery(AuditRecorder& audit, const DeliveryJob& job, DeliveryDone done);

}  // namespace vigie::door
