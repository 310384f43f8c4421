// Counts the hospitals' connections by sender. Each feed has a few places of its own, and all share
// a reserve. When that is used up, the sender that has taken most of it must give a place back.
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>

#include "nodes/hospital/live_feed.hpp"

namespace vigie::door {

/// A feed or, until a message names its hospital, the feeds that share a listener and a source.
struct Sender {
  const hospital::LiveFeed* first_feed = nullptr;
  std::size_t feeds = 1;
  auto operator<=>(const Sender&) const = default;
};

class ConnectionShares {
 public:
  ConnectionShares(std::size_t per_feed, std::size_t reserve)
      : per_feed_(per_feed), reserve_(reserve) {}

  void add(const Sender& sender) {
    if (++counts_[sender] > sender.feeds * per_feed_) ++borrowed_;
  }
  void remove(const Sender& sender) {
    if (counts_[sender]-- > sender.feeds * per_feed_) --borrowed_;
  }
  /// The sender that must close a connection, if any.
  std::optional<Sender> over_limit() const {
    if (borrowed_ <= reserve_) return std::nullopt;
    const auto borrowed_by = [this](const auto& entry) {
      return entry.second - std::min(entry.second, entry.first.feeds * per_feed_);
    };
    return std::ranges::max_element(counts_, {}, borrowed_by)->first;
  }

 private:
  std::size_t per_feed_, reserve_, borrowed_ = 0;
  std::map<Sender, std::size_t> counts_;
};

}  // namespace vigie::door
