// The listening sockets of the feeds. Feeds with the same address share one.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "nodes/hospital/live_feed.hpp"
#include "nodes/mllp/loop.hpp"
#include "nodes/mllp/socket_address.hpp"

namespace vigie::door {

class Listeners {
 public:
  using Feeds = std::vector<hospital::LiveFeed*>;
  using Accepted = std::function<void(const Feeds&, int fd, const SocketAddress& source)>;

  Listeners(Loop& loop, Accepted accepted) : loop_(loop), accepted_(std::move(accepted)) {}
  ~Listeners();

  /// @param feed Outlives this. @errors As listen_on().
  Result<void> add(hospital::LiveFeed& feed);
  /// A socket whose feeds are all inactive refuses connections, so that no load balancer chooses
  /// it.
  void follow_feeds();
  /// 0: it has no socket.
  std::uint16_t port_of(std::string_view feed) const;

 private:
  struct Listener {
    int fd = -1;
    WatchId watch = 0;  ///< 0: it refuses connections
    Feeds feeds;
  };
  void watch(Listener& listener);
  void accept_some(Listener& listener);

  Loop& loop_;
  Accepted accepted_;
  std::map<settings::Endpoint, Listener> listeners_;
};

}  // namespace vigie::door
