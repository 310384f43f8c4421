// Who subscribed to what at this node, with what they might see then.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class Subscriptions : Part {
 public:
  explicit Subscriptions(Shell& shell) : Part(shell) {}

  /// Begins, changes or ends a subscription, or refuses it.
  void subscribe(Connection connection, const PublicKey& key, const Subscribe& wish);
  /// Whoever has it now sits elsewhere, or at `but`.
  void end_of(SessionId session, Connection but);
  /// Ends the subscriptions of those whom the directory lets see less, or others, than before, and
  /// of those whose key has ended.
  void end_blind();
  void lose(Connection connection);

 private:
  struct Follower {
    PublicKey key{};
    Desk desk = Desk::none;
    EstablishmentId hospital;
    SessionId session;
  };
  using Address = std::pair<Connection, std::uint32_t>;  ///< and number of the subscription
  /// Whether the connection already has as many other subscriptions of this kind as it may.
  bool is_full(const Address& address, Desk desk) const;
  void end(const Address& address);

  std::map<Address, Follower> all_;
};

}  // namespace vigie::actors
