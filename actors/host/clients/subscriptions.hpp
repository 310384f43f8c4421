// This node's subscriptions, each with the access that it was granted.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "actors/core/budget/fair_queue.hpp"
#include "actors/host/base/shell.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::actors {

class Subscriptions : Part {
 public:
  explicit Subscriptions(Shell& shell) : Part(shell) {}

  /// Begins, changes or ends a subscription, or refuses it. A subscription begins with a view, so a
  /// key that subscribes too often waits for its budget.
  void subscribe(Now now, Connection connection, const PublicKey& key, const Subscribe& wish);
  /// Serves those that have waited.
  void work(Now now);
  std::optional<BootTime> next_due() const { return waiting_.next_due(); }
  /// The session has moved to another node, or to the connection `but`.
  void end_of(SessionId session, Connection but);
  /// Ends the subscriptions whose access the directory has changed, or whose key has ended.
  void end_blind();
  /// The same for regulators only, whose qualification may have begun or ended. Once a second.
  void check_qualifications();
  void lose(Connection connection);

 private:
  struct Follower {
    PublicKey key{};
    Subscribe wish;
    Viewer viewer;
  };
  using Address = std::pair<Connection, std::uint32_t>;  ///< and number of the subscription
  /// @return false: it is refused.
  bool serve(Connection connection, const PublicKey& key, const Subscribe& wish);
  std::int64_t view_cost_us(const Follower& follower) const;
  /// Whether the connection already has as many other subscriptions of this kind as it may.
  bool is_full(const Address& address, Desk desk) const;
  /// @errors unauthorised, no_session.
  Result<Viewer> viewer_for(const PublicKey& key, const Subscribe& wish) const;
  /// Restarts the subscription if its access has changed. @return true: it has none, and is ended.
  bool end_if_access_changed(const Address& address, const Follower& follower);
  void end(const Address& address);

  std::map<Address, Follower> all_;
  /// Clients repeat a subscription that is not answered, so only the latest of each number waits.
  std::map<Address, Subscribe> wishes_;
  budget::FairQueue<std::uint32_t> waiting_{
      {.burst = 2_s, .weight_per_key = 4096, .weight_total = 16'384}};
};

}  // namespace vigie::actors
