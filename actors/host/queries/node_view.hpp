// Read-only access to the parts of a host, for code that reports on the whole node: queries, the
// status that peers receive, and metrics. Room's thread only. Its source also answers
// QueryKind::status.
#pragma once

#include "actors/core/kpi/measures.hpp"
#include "actors/host/base/halting.hpp"
#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/clients/client_presence.hpp"
#include "actors/host/clients/store_and_forward.hpp"
#include "actors/host/cluster/health_reports.hpp"
#include "actors/host/cluster/leadership_transfer.hpp"
#include "actors/host/cluster/membership.hpp"
#include "actors/host/cluster/peers.hpp"
#include "actors/host/cluster/service.hpp"
#include "actors/host/cluster/timekeeping.hpp"
#include "actors/host/storage/archives.hpp"
#include "actors/host/storage/erasure.hpp"
#include "messages/replies/incidents.hpp"
#include "messages/replies/status.hpp"

namespace vigie::views {
struct View;
}

namespace vigie::actors {

struct NodeView {
  const Shell& shell;
  const kpi::Measures& measures;
  const Halting& halting;
  const Peers& peers;
  const Proposals& proposals;
  const Service& service;
  const ClientPresence& presence;
  const LeadershipTransfer& leadership_transfer;
  const MembershipChanges& membership;
  const Archives& archives;
  const StoreAndForward& store_and_forward;
  const Erasure& erasure;
  const Timekeeping& timekeeping;
  const HealthReports& health;

  views::View room_view(Now now) const;
  codec::SiteStatus own_status() const;
  /// True for this centre and its peers.
  bool is_member(SiteId site) const {
    return site == shell.settings.self || peers.all().contains(site);
  }
};

/// What the replies to `local`, `status` and `federation` have in common.
replies::LocalRoom local_room_status(const NodeView& node);
/// For View::own_links.
std::vector<room::StoredLink> own_links(const NodeView& node, FedTime now);

/// Without `hospitals_trying`, `outstanding` and `expiries`, which depend on the viewer. `now.boot`
/// 0 leaves out what needs the clock.
replies::Status node_status(const NodeView& node, Now now);
/// For no viewer, so a delivery's `detail` may name a patient.
replies::Incidents node_incidents(const NodeView& node, Now now);

}  // namespace vigie::actors
