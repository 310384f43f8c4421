// The typed interface and the message handlers that the regulator, reader and queue actors share.
// Each actor owns a Publisher with its role's view, subscribers, cursors and history. An exception
// ends the actor, and actors/supervisor starts a new one.
//
// The actors are defined in headers so that CAF's templates are compiled once, in
// actors/supervisor, and not once for each role. No other module includes these headers.
#pragma once

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "actors/core/subscription/publisher.hpp"
#include "actors/loop/loop.hpp"

namespace vigie::actors {

/// Consecutive batches, oldest first.
struct ApplyBatches {
  std::vector<AppliedBatchPtr> batches;
};
struct AddSubscriber {
  subscription::Subscriber subscriber;
};
struct RemoveSubscribers {
  std::vector<subscription::Address> addresses;
};
/// The first message after a restart.
struct RestoreSubscribers {
  std::vector<subscription::Subscriber> subscribers;
  AppliedBatchPtr fresh;
};
struct SendHeartbeats {};
/// From the actor to itself.
struct FlushOutput {};

}  // namespace vigie::actors

// These messages never leave the process, so they need no serialisation.
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::ApplyBatches)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::AddSubscriber)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::RemoveSubscribers)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::RestoreSubscribers)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::SendHeartbeats)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::FlushOutput)

namespace vigie::actors {

using RoleHandle =
    caf::typed_actor<caf::reacts_to<ApplyBatches>, caf::reacts_to<AddSubscriber>,
                     caf::reacts_to<RemoveSubscribers>, caf::reacts_to<RestoreSubscribers>,
                     caf::reacts_to<SendHeartbeats>, caf::reacts_to<FlushOutput>>;

/// Called on the actor's thread. Must not block.
using SendClients = std::function<void(subscription::ClientMessages)>;

class RoleActor : public RoleHandle::base {
 protected:
  RoleActor(caf::actor_config& config, std::unique_ptr<subscription::RoleView> view,
            SendClients send_clients, AuditRecorder* audit)
      : RoleHandle::base(config),
        publisher_(std::move(view)),
        send_clients_(std::move(send_clients)),
        audit_(*audit) {
    report_exceptions_to_monitors(*this);
  }

  behavior_type make_behavior() override {
    return {
        [this](const ApplyBatches& message) {
          for (const AppliedBatchPtr& batch : message.batches) publisher_.apply(batch, output_);
          flush_soon();
        },
        [this](const AddSubscriber& message) {
          publisher_.subscribe(message.subscriber, output_);
          flush_soon();
        },
        [this](const RemoveSubscribers& message) {
          for (const subscription::Address& one : message.addresses) publisher_.unsubscribe(one);
        },
        [this](const RestoreSubscribers& message) {
          publisher_.restore(message.subscribers, *message.fresh, output_);
          flush_soon();
        },
        [this](const SendHeartbeats&) {
          publisher_.heartbeat(output_);
          flush_soon();
        },
        [this](const FlushOutput&) { flush(); },
    };
  }

 private:
  /// Waits for the messages that are already in the mailbox. A thousand subscriptions are then
  /// answered in a few frames, which fit a client's queue, and not in a thousand.
  void flush_soon() {
    if (output_.empty() || is_flush_queued_) return;
    if (mailbox().empty()) return flush();
    is_flush_queued_ = true;
    actors::send(RoleHandle(this), FlushOutput{});
  }

  void flush() {
    is_flush_queued_ = false;
    for (const subscription::Showing& showing : publisher_.take_showings()) record(showing);
    send_clients_(std::exchange(output_, {}));
  }

  void record(const subscription::Showing& showing) {
    const AuditedExam exam =
        showing.card ? audited(*showing.card) : AuditedExam{showing.exam, showing.hospital};
    audit_.record(showing.to, {.what = showing.card ? "card" : "event",
                               .exams = {&exam, 1},
                               .is_worklist = showing.card != nullptr});
  }

  subscription::Publisher publisher_;
  SendClients send_clients_;
  AuditRecorder& audit_;
  subscription::ClientMessages output_;
  bool is_flush_queued_ = false;
};

}  // namespace vigie::actors
