// The keys that this node has slowed lately because they exceeded their budget. They appear in the
// metrics, the log, and through the peers' status in `vigie incidents` at every centre.
#pragma once

#include <map>
#include <vector>

#include "messages/types/directory.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::actors {

class SlowedKeys {
 public:
  static constexpr Millis listed_for = 1_min;

  explicit SlowedKeys(telemetry::DoorMetrics& metrics) : metrics_(metrics) {}

  void add(BootTime now, const Key& key);
  /// Once a second.
  void expire(BootTime now);
  /// At most codec::slowed_keys_count.
  std::vector<KeyId> listed() const;

 private:
  telemetry::DoorMetrics& metrics_;
  std::map<KeyId, BootTime> last_slowed_;
};

}  // namespace vigie::actors
