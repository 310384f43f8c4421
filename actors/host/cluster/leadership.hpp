// What only a leader does: it begins the federation, fires deadlines, tells the room which centres
// are lost, raises the level, and makes calendars longer.
#pragma once

#include <map>
#include <vector>

#include "actors/host/base/halting.hpp"
#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/leases.hpp"
#include "actors/host/cluster/membership.hpp"
#include "actors/host/cluster/peers.hpp"
#include "actors/host/cluster/service.hpp"
#include "actors/host/cluster/timekeeping.hpp"

namespace vigie::actors {

class Leadership : Part {
 public:
  Leadership(Shell& shell, const Halting& halting, Peers& peers, const Service& service,
             Proposals& proposals, Leases& leases, MembershipChanges& orders,
             Timekeeping& timekeeping);

  /// Begins or ends it, as the replica says, and does what is due.
  void work(Now now);
  /// Once a second.
  void housekeep(Now now);
  /// When the next deadline of the room is to be fired; 0: there is none, or a Tick is under way.
  BootTime next_tick(Now now) const;
  /// A Tick was applied.
  void ticked() { tick_proposed_ = false; }
  /// Nobody is to lose an offer that he could not accept (design D8).
  void restart_offers(Now now);
  /// Once every member, learners too, can apply more: who could not would have to leave.
  void raise_level(Now now);
  /// Logs the founding voters that are missing, when they change and once a minute.
  void log_missing_founders(Now now);
  /// The calendars may not cover the corrected date.
  void clock_corrected(Now now);
  /// Calendars know a year and a little more.
  Result<void> expand(Directory& directory, UtcTime utc) const;

 private:
  void begin(Now now);
  void end();
  void found(Now now);
  void found_rest(Now now);
  void extend_calendars(Now now);
  void watch_sites(Now now);
  bool is_lost(Now now, SiteId site, const PeerView& peer, bool was_lost);

  const Halting& halting_;
  Peers& peers_;
  const Service& service_;
  Proposals& proposals_;
  Leases& leases_;
  MembershipChanges& orders_;
  Timekeeping& timekeeping_;
  BootTime found_at_, extend_calendars_at_;  ///< not again before
  bool tick_proposed_ = false;
  Level level_proposed_;
  std::vector<SiteId> awaited_;  ///< founding voters, as last logged
  BootTime awaited_at_;
  std::map<SiteId, BootTime> out_of_service_since_;  ///< of centres that are still heard
};

}  // namespace vigie::actors
