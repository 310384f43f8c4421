// The keys and hospitals that this centre has slowed lately because they exceeded their budget.
// Through the peers' status they appear in `vigie incidents` at every centre.
#pragma once

#include <map>
#include <vector>

#include "messages/types/directory.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::actors {

class SlowedSenders {
 public:
  static constexpr Millis listed_for = 1_min;

  explicit SlowedSenders(telemetry::DoorMetrics& metrics) : metrics_(metrics) {}

  void add(BootTime now, const Key& key);
  void add(BootTime now, EstablishmentId hospital) { hospitals_[hospital] = now; }
  /// Once a second.
  void expire(BootTime now);
  /// At most codec::slowed_senders_count of each.
  std::vector<KeyId> keys() const;
  std::vector<EstablishmentId> hospitals() const;

 private:
  telemetry::DoorMetrics& metrics_;
  std::map<KeyId, BootTime> keys_;  ///< when each was last slowed
  std::map<EstablishmentId, BootTime> hospitals_;
};

}  // namespace vigie::actors
