// Delays queries and subscriptions until this node has applied the index that their client has
// seen. A linearizable read first asks the leader for its commit index, and writes no entry (Raft's
// ReadIndex).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <variant>
#include <vector>

#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/peers.hpp"

namespace vigie::actors {

/// A query or a subscription, with its sender.
struct Wish {
  Connection connection = 0;
  PublicKey key{};
  std::variant<Query, Subscribe> what;
};

class Reads : Part {
 public:
  /// Answers it from the applied state.
  using Serve = std::function<void(Now now, Wish wish)>;
  /// The end of a read barrier: Errc::ok, or timeout, no_leader, busy or stopping as for a
  /// proposal.
  using Passed = std::function<void(Errc)>;

  Reads(Shell& shell, const Peers& peers, Serve serve);

  /// Waits until `seen` is applied here.
  void defer(Now now, Wish wish, LogIndex seen);
  /// Something was applied.
  void applied(Now now);
  /// Waits until what is committed now is applied here.
  void read_fresh(Now now, Wish wish);
  /// The same for a part of this node. `passed` is called once.
  void await_commit(Now now, Passed passed);

  /// After each batch of inputs: asks the leader for its commit index.
  void ask_leader(Now now);
  /// As leader, for `asker`.
  void ask_replica(Now now, SiteId asker, std::uint64_t number);
  void send_read_index(Now now, const replica::ReadState& state);
  /// The leader's answer.
  void serve(Now now, const replica::ReadState& state);

  /// Once a second.
  void expire(Now now);
  void lose(Connection connection);
  /// The node stops.
  void end();

 private:
  struct Deferred {
    Wish wish;
    LogIndex seen;
    BootTime since;
  };
  struct Fresh {
    Wish wish;
    BootTime since, asked;
    Term asked_in;
  };
  /// Has an entry of the same number in `fresh_` until the leader has answered.
  struct Barrier {
    Passed passed;
    BootTime since;
    LogIndex index;  ///< the leader's answer; 0: none yet
  };
  void refuse_as_busy(Now now, const Wish& wish);
  void end_barriers(Errc code, const std::function<bool(const Barrier&)>& is_over);
  void pass_barriers();

  const Peers& peers_;
  Serve serve_;
  std::vector<Deferred> deferred_;
  std::map<std::uint64_t, Fresh> fresh_;                                  ///< by number
  std::map<std::uint64_t, std::pair<SiteId, std::uint64_t>> asked_here_;  ///< on the leader
  std::map<std::uint64_t, Barrier> barriers_;                             ///< by number
  std::uint64_t last_number_, last_asked_here_ = 0;
};

}  // namespace vigie::actors
