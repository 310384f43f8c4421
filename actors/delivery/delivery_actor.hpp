// The delivery actor passes this centre's pending deliveries to the MLLP client, and proposes their
// results to the room. actors/core/delivery decides what is outstanding. Nothing is stored: after
// every start the room lists the pending deliveries again (rule D14).
//
// An exception ends the actor, and actors/supervisor starts a new one. A report whose result was
// not yet committed may then be sent twice, with the same bytes and the same MSH-10.
#pragma once

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/typed_actor.hpp>
#include <memory>
#include <string>

#include "actors/core/delivery/ledger.hpp"
#include "actors/delivery/delivery_setup.hpp"

namespace vigie::actors {

/// From the room.
struct DeliverBatch {
  AppliedBatchPtr batch;
};
/// From the MLLP client.
struct ReportSent {
  delivery::Send request;
  SendOutcome outcome = SendOutcome::withdrawn;
  std::string detail;
};
/// From the room.
struct ResultAnswered {
  delivery::DeliveryKey key;
  Errc code = Errc::ok;
};
/// From the actor to itself, after a pause.
struct ProposeAgain {
  delivery::Propose proposal;
};

}  // namespace vigie::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::DeliverBatch)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::ReportSent)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::ResultAnswered)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::ProposeAgain)

namespace vigie::actors {

using DeliveryHandle =
    caf::typed_actor<caf::reacts_to<DeliverBatch>, caf::reacts_to<ReportSent>,
                     caf::reacts_to<ResultAnswered>, caf::reacts_to<ProposeAgain>>;

DeliveryHandle spawn_delivery(caf::actor_system& system, const DeliverySetup& setup);

/// Sends the batch to the actor, unless nothing in it concerns a hospital.
void publish_to(const DeliveryHandle& actor, const DeliverySetup& setup,
                const AppliedBatchPtr& batch);

}  // namespace vigie::actors
