// The room's side of one role actor. It sends a message only when the actor has something to do,
// and remembers the subscriptions that a restarted actor has to take over. Room actor only.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "actors/role/role_actor.hpp"

namespace vigie::actors {

class RoleRoute {
 public:
  using Wants = bool (*)(const Event&);

  /// @param wants Whether the role is sent an event.
  RoleRoute(Desk desk, Wants wants) : desk_(desk), wants_(wants) {}

  Desk desk() const { return desk_; }
  void connect(RoleHandle actor) { actor_ = std::move(actor); }
  /// Gives the subscribers and the room's current state to a newly connected actor.
  void restore(AppliedBatchPtr fresh);

  /// The actor needs every batch, for its view and for clients that fail over to this node. But a
  /// batch that no subscriber waits for is held back, and goes with the next message.
  void publish(const AppliedBatchPtr& batch);
  void subscribe(const subscription::Subscriber& subscriber);
  void unsubscribe(subscription::Address address);
  void forget(Connection connection);
  void heartbeat();

 private:
  void send_backlog();

  Desk desk_;
  Wants wants_;
  RoleHandle actor_;
  std::vector<AppliedBatchPtr> backlog_;
  std::size_t backlog_size_ = 0;                                           ///< batches plus events
  std::map<subscription::Address, subscription::Subscriber> subscribers_;  ///< as first requested
};

}  // namespace vigie::actors
