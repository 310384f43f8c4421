// A stand-in for a centre's MLLP listener, which needs threads and files: it chooses the room for a
// hospital's command as nodes/hospital/alone does, and replays the stored ones.
#pragma once

#include <functional>

#include "tests/sim/town.hpp"

namespace vigie::sim {

/// The call by which a hospital repeats an order that does not get through. It keeps the payload,
/// by which LocalRules pairs the two.
Submit call_for(Request order, bool names_patient);

class Listener {
 public:
  /// Is not called if the node's process ends first.
  using Done = std::function<void(bool is_acknowledged)>;

  Listener(Town& town, SiteId site)
      : town_(town), centre_(town.centre(site)), chance_(town.fork()) {}

  /// @param command Submit, Amend, AcquisitionComplete or Cancel, for the order `key`.
  void receive(const OrderKey& key, const Command& command, Done done);
  /// Proposes the oldest stored command, unless the local room is open. Call once a second.
  void replay();
  Centre& centre() { return centre_; }
  bool is_cut_off() const { return !centre_.host() || !centre_.host()->is_in_service(); }

 private:
  void to_shared(const OrderKey& key, const Command& command, Done done);
  void to_local(const OrderKey& key, const Command& command, Done done);

  Town& town_;
  Centre& centre_;
  Chance chance_;
  std::uint64_t replaying_in_ = 0;  ///< the life of the node in which an answer is awaited
};

}  // namespace vigie::sim
