// The leader's duties: it founds the federation, fires deadlines, records lost centres in the room,
// and extends the calendars.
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

  /// Follows the replica's role, and does what is due.
  void work(Now now);
  /// Once a second.
  void housekeep(Now now);
  /// The room's next deadline; 0: there is none, or a Tick is pending.
  BootTime next_tick(Now now) const;
  /// A Tick was applied.
  void ticked() { tick_proposed_ = false; }
  /// A reader must not lose an offer while it could not be accepted (D8).
  void restart_offers(Now now);
  /// Logs the founding voters that are missing, when they change and once a minute.
  void log_missing_founders(Now now);
  /// The calendars may not cover the corrected date.
  void clock_corrected(Now now);
  /// Calendars cover a little more than a year.
  Result<void> expand(Directory& directory, UtcTime utc) const;

 private:
  void begin(Now now);
  void end();
  void found(Now now);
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
  BootTime found_at_, extend_calendars_at_;  ///< the earliest next attempts
  bool tick_proposed_ = false;
  std::vector<SiteId> awaited_;  ///< founding voters, as last logged
  BootTime awaited_at_;
  std::map<SiteId, BootTime> out_of_service_since_;  ///< of centres that are still heard
};

}  // namespace vigie::actors
