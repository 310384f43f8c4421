// What applying brought forth, in the node's metrics.
#pragma once

#include <array>

#include "actors/core/room/room.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::actors {

class EventCounts {
 public:
  explicit EventCounts(telemetry::RoomMetrics& metrics);
  void count(const std::vector<Event>& events);

 private:
  telemetry::RoomMetrics& metrics_;
  std::array<telemetry::Counter*, event_kind_count> counters_{};  ///< by EventKind
};

}  // namespace vigie::actors
