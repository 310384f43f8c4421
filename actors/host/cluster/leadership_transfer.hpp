// Transfers leadership away from a node that can be elected but should not lead: it has halted
// (F33), its disk is slow (F6), or an absent member may not know it. The transfer starts as soon as
// a better voter exists. If leadership returns, the node waits and then tries the next voter.
#pragma once

#include "actors/host/base/halting.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/peers.hpp"

namespace vigie::actors {

class LeadershipTransfer : Part {
 public:
  LeadershipTransfer(Shell& shell, const Peers& peers, const Halting& halting)
      : Part(shell), peers_(peers), halting_(halting) {}

  /// The site files list it as a voter, so every member knows it.
  bool is_listed(SiteId site) const;
  /// Once a second.
  void yield(Now now);
  /// Starts a transfer to a voter that is up and has the whole log. That voter may lose the
  /// election, which leaves the federation without a leader for a moment, so each attempt waits
  /// longer.
  bool hand_over(Now now, bool even_to_unfit);

  bool is_disk_slow() const { return is_disk_slow_; }

 private:
  bool may_be_unknown(SiteId site) const;
  bool is_fit(SiteId site) const;
  bool is_fit() const;
  bool offer(Now now, bool to_fit);

  const Peers& peers_;
  const Halting& halting_;
  bool is_disk_slow_ = false, is_any_peer_silent_ = false;
  SiteId heir_;       ///< the last voter tried
  BootTime next_at_;  ///< the earliest next attempt
  Millis pause_{};    ///< after the last attempt
};

}  // namespace vigie::actors
