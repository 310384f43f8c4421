// Waiting local exams, unacknowledged changes of side and tasks to resend. The commands, the alerts
// and the duty screen all take them from here. Centres exchange a summary of their local room with
// their status, so every centre that hears another gives the same list.
#pragma once

#include <vector>

#include "actors/host/queries/node_view.hpp"
#include "messages/replies/local.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::actors {

/// Fills the lists of `summary`. @param local Null if there is no local room.
void summarise_local_work(const room::State& shared, const room::State* local,
                          const std::vector<StoredChange>& stored, codec::LocalSummary& summary);

codec::LocalSummary own_local_summary(const Shell& shell);
/// Null if the peer has not reported one lately.
const codec::LocalSummary* local_summary_of(const PeerView& peer, Now now);

/// Most dangerous first.
std::vector<replies::Outstanding> outstanding(const NodeView& node, Now now);
/// Only of the hospitals whose incidents the viewer may see.
std::vector<replies::Outstanding> outstanding(const NodeView& node, Now now, const Viewer& viewer);

}  // namespace vigie::actors
