// Who should lead, and who should not though it could be elected: who applies nothing more (F33),
// whose disk is slow (faults F6), or whom a member that was away may not know. Such a leader hands
// over as soon as there is a better one; if leadership comes back, after a pause and to the next.
#pragma once

#include "actors/host/base/halting.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/peers.hpp"

namespace vigie::actors {

class LeadershipTransfer : Part {
 public:
  LeadershipTransfer(Shell& shell, const Peers& peers, const Halting& halting)
      : Part(shell), peers_(peers), halting_(halting) {}

  /// As a voter, in the site files: all know it.
  bool is_listed(SiteId site) const;
  /// Once a second.
  void yield(Now now);
  /// Begins to hand over, if there is a voter that is up and has the log. It may not reach the
  /// others and lose the election: nobody leads then for a moment, so that each time waits longer.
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
  SiteId heir_;       ///< whom leadership was offered to last
  BootTime next_at_;  ///< not again before
  Millis pause_{};    ///< after the last one
};

}  // namespace vigie::actors
