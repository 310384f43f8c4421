// Admits the frames of peers, relays those for another centre, and passes the contents of the
// others to the replica and to the parts that they concern.
#pragma once

#include "actors/host/base/shell.hpp"
#include "actors/host/clients/reads.hpp"
#include "actors/host/cluster/leases.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/storage/scrubbing.hpp"
#include "actors/host/storage/snapshots.hpp"

namespace vigie::actors {

class PeerReceiver : Part {
 public:
  PeerReceiver(Shell& shell, const NodeView& node, Peers& peers, Service& service,
               Proposals& proposals, Leases& leases, Reads& reads, Archives& archives,
               Scrubbing& scrubbing, const Snapshots& snapshots);

  void on_frame(Now now, SiteId from, codec::PeerFrame frame);
  void on_up(Now now, SiteId site);
  void on_lost(Now now, SiteId site);
  /// Gives a leader's replica the state of each link.
  void report_links(Now now);

 private:
  void receive(Now now, codec::PeerFrame& frame, bool is_direct);
  void relay(Now now, codec::PeerFrame& envelope);
  void on_peer_frame(Now now, PeerView& peer, codec::PeerFrame& frame);
  void on_log_frame(Now now, SiteId from, codec::PeerFrame& frame);
  void step(Now now, SiteId from, replica::Message& message);
  void take_archive(Now now, SiteId from, codec::ArchiveChunk chunk);
  void reject(Errc code);
  void resume_with(Now now, SiteId site);
  void report_link(Now now, SiteId site);

  const NodeView& node_;
  Peers& peers_;
  Service& service_;
  Proposals& proposals_;
  Leases& leases_;
  Reads& reads_;
  Archives& archives_;
  Scrubbing& scrubbing_;
  const Snapshots& snapshots_;
};

}  // namespace vigie::actors
