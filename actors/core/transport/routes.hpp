// Which way frames take to each peer: directly, or through one relay (decision 12).
//
// Each direction is judged separately, by what the peer acknowledges. When the direct path fails,
// frames go through a peer that this node reaches and that reports reaching the destination.
#pragma once

#include <map>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::transport {

class Routes {
 public:
  Routes(Millis election_min, Millis election_max);

  /// The connection to `site` was established or lost.
  void link_changed(BootTime now, SiteId site, bool is_up);
  /// A frame of `site` came over the direct path.
  void on_direct_frame(BootTime now, SiteId site) { peer(now, site).received_at = now; }
  /// `site` had received a frame of this node at time `at`.
  void acknowledged(BootTime now, SiteId site, BootTime at, Millis round_trip);
  /// What `site` reports once a second: its hears() of this node, and its reached().
  void reported(BootTime now, SiteId site, bool receives_from_us, std::vector<SiteId> reaches);
  /// This node stood still: the silence so far is no evidence against any path.
  void excuse(BootTime now);

  /// Decides the route to `site`. @return the relay; 0: the direct path.
  /// @param has_heartbeats One of the two leads the other, so a short silence is already a failure.
  SiteId choose(BootTime now, SiteId site, bool has_heartbeats);
  /// The last decision.
  SiteId via(SiteId site) const;
  /// Frames of `site` arrive over the direct path.
  bool is_receiving(BootTime now, SiteId site) const;
  /// The peers to which this node can relay.
  std::vector<SiteId> reached(BootTime now) const;

 private:
  struct Peer {
    SiteId via;
    bool is_link_down = false;
    bool has_heartbeats = false;
    BootTime trusted_from;  ///< the direct path gets a full timeout from then on
    BootTime confirmed_at;  ///< the direct path worked then
    BootTime relayed_from;
    BootTime received_at;
    BootTime reported_at;
    Millis round_trip;
    std::vector<SiteId> reaches;
  };
  Peer& peer(BootTime now, SiteId site);
  bool is_recent(BootTime now, BootTime then) const { return then && now - then <= timeout_; }
  bool is_reached(BootTime now, const Peer& peer) const;
  bool can_relay(BootTime now, const Peer& relay, SiteId to) const;
  SiteId best_relay(BootTime now, SiteId current, SiteId to) const;

  Millis heartbeat_timeout_;
  Millis timeout_;  ///< between peers that only exchange their status
  std::map<SiteId, Peer> peers_;
};

}  // namespace vigie::transport
