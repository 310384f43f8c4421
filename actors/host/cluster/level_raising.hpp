// Raises the room's feature level. A node that does not support the new level must stop, so the
// leader normally waits for every member. Data below level_min is the exception: nothing is served
// until it has risen, and the nodes that cannot follow are refused anyway.
#pragma once

#include "actors/host/base/halting.hpp"
#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/peers.hpp"

namespace vigie::actors {

class LevelRaising : Part {
 public:
  LevelRaising(Shell& shell, const Halting& halting, const Peers& peers, Proposals& proposals)
      : Part(shell), halting_(halting), peers_(peers), proposals_(proposals) {}

  /// After each batch of inputs.
  void work(Now now);

 private:
  Level reachable_level(Now now) const;
  /// The level that `site` supports; 0: it has not been heard lately, or it is refused.
  Level supported_by(Now now, SiteId site) const;

  const Halting& halting_;
  const Peers& peers_;
  Proposals& proposals_;
  bool is_proposing_ = false;
  BootTime retry_at_;
};

}  // namespace vigie::actors
