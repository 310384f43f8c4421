// How frames reach each peer (decision 12). Bulk data goes through the peer's transport::Channel,
// and everything else overtakes it. transport::Routes chooses between the direct path and a relay.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/core/replica/replica.hpp"
#include "actors/core/transport/channel.hpp"
#include "actors/core/transport/routes.hpp"
#include "actors/host/base/ports.hpp"
#include "messages/codec/peer_codec.hpp"

namespace vigie::actors {

/// Other proposals may overtake it, so that a directory does not hold up a centre's orders.
inline bool is_large_proposal(std::string_view proposal) {
  return proposal.size() > limits::client_frame_bytes;
}

class PeerLinks {
 public:
  using Frames = std::vector<std::pair<SiteId, std::string>>;

  PeerLinks(const HostSettings& settings, const replica::Replica& replica);

  // Sending.

  /// Encodes what can go now, and queues the rest. `frame` has its header.
  void send(BootTime now, SiteId site, codec::PeerFrame& frame);
  /// Passes another node's frame on to its destination.
  void forward(transport::Relayed relayed) { forwarded_.push_back(std::move(relayed)); }
  /// Adds the pieces, acknowledgements and forwarded frames that are due. @return all that is
  /// ready.
  Frames take(BootTime now, const codec::PeerHeader& header);
  /// Abandons the transfers to `site` in that lane.
  void cancel(SiteId site, transport::Lane lane);
  /// Call every second.
  void tick(BootTime now);
  /// When take() has something without further input.
  std::optional<BootTime> next_deadline(BootTime now) const;

  // Receiving.

  struct Received {
    bool has_restarted = false;           ///< the frame is the first of a new process
    std::optional<std::string> transfer;  ///< completed by the frame's piece
  };
  /// Takes the transport's part of a frame whose header was admitted.
  Received receive(BootTime now, const codec::PeerFrame& frame, bool is_direct);
  /// The connection to `site` was established or lost.
  void link_changed(BootTime now, SiteId site, bool is_up);
  /// This node stood still: the silence so far is no evidence against any path.
  void excuse(BootTime now) { routes_.excuse(now); }

  // What is known.

  /// The channel to `site`; an idle one if nothing was ever exchanged with it.
  const transport::Channel& channel(SiteId site) const { return find(site).channel; }
  const transport::Routes& routes() const { return routes_; }
  /// The relay through which `site` has received this node's frames; 0: none is in use.
  SiteId relay_to(SiteId site) const { return find(site).working_via; }
  /// When `site` last received a frame of this node; 0: never.
  BootTime acknowledged_at(SiteId site) const { return find(site).acknowledged_at; }
  /// A transfer to or from `site` is incomplete and has just advanced.
  bool is_transferring(BootTime now, SiteId site) const;
  replica::LinkState log_state(SiteId site) const;

 private:
  struct Link {
    explicit Link(const HostSettings& settings);
    transport::Channel channel;
    bool is_down = false;
    bool is_probe_due = false;  ///< the direct path is to be tried again
    SiteId via;
    BootTime routed_at;  ///< when `via` last changed
    SiteId working_via;
    BootTime acknowledged_at;
    BootTime heartbeat_at;                      ///< when the last heartbeat left
    std::optional<replica::Message> heartbeat;  ///< waits for the next piece
  };
  Link& link_to(SiteId site);
  const Link& find(SiteId site) const;
  void follow_leadership();
  void route(BootTime now, SiteId site, Link& link);
  bool defers_heartbeat(BootTime now, Link& link, codec::PeerFrame& frame) const;
  void send_due(BootTime now, SiteId site, Link& link, const codec::PeerHeader& header);
  void emit(BootTime now, SiteId site, Link& link, codec::PeerFrame& frame, bool has_data);
  void emit_relayed(SiteId hop, const codec::PeerHeader& header, transport::Relayed relayed);
  void acknowledged(BootTime now, SiteId site, Link& link, BootTime at);

  const HostSettings& settings_;
  const replica::Replica& replica_;
  transport::Routes routes_;
  /// Never erased: a channel's counters must live as long as the process.
  std::map<SiteId, Link> links_;
  const Link idle_;
  SiteId leader_;  ///< the last one known
  Term led_in_;    ///< the term in which this node leads; 0: it does not
  std::vector<transport::Relayed> forwarded_;
  Frames ready_;
};

}  // namespace vigie::actors
