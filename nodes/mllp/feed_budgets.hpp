// Limits how many messages of each feed are under way, so that a hospital that sends thousands at
// once takes no more of the room than any other. A connection whose feed has no free place waits
// in that feed's queue, and is not read meanwhile: TCP then slows the sender.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>

#include "nodes/hospital/live_feed.hpp"
#include "nodes/mllp/door_times.hpp"
#include "nodes/mllp/loop.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::door {

using ConnectionId = std::uint64_t;

/// On the listener's thread.
class FeedBudgets {
 public:
  using Feed = const hospital::LiveFeed*;
  using Notify = std::function<void(ConnectionId)>;

  /// @param resume A place is free for this connection.
  /// @param time_out The room has not answered this connection, or the one that it waits behind.
  FeedBudgets(Loop& loop, const DoorTimes& times, telemetry::DoorMetrics& metrics, Notify resume,
              Notify time_out);

  bool has_place(Feed feed);
  /// Whether the feed has been slowed for DoorTimes::backlog_after without a break.
  bool has_backlog(Feed feed);
  /// Takes a free place. It stays taken when the connection closes, because the room still has the
  /// work. @return A function that frees it; so does DoorTimes::answer_max.
  std::function<void()> take_place(Feed feed, ConnectionId connection);
  /// Does nothing if the connection is in the queue already.
  void enqueue(Feed feed, ConnectionId connection);
  void dequeue(Feed feed, ConnectionId connection) { std::erase(budgets_[feed].queue, connection); }

 private:
  struct Budget {
    std::size_t running = 0;
    BootTime slowed_since;  ///< from the first message that waits until none is under way
    BootTime yields_until;
    std::deque<ConnectionId> queue;  ///< empty while no message is under way
  };
  void free_place(Feed feed);

  Loop& loop_;
  const DoorTimes& times_;
  telemetry::DoorMetrics& metrics_;
  Notify resume_, time_out_;
  std::map<Feed, Budget> budgets_;
};

}  // namespace vigie::door
