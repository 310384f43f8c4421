// The contents of the reply to QueryKind::local. Rooms (alone/rooms_query.cpp) takes that query,
// because it may open the local room. `shared` is always the host of the shared room.
#pragma once

#include <set>
#include <vector>

#include "actors/host/queries/node_view.hpp"
#include "messages/replies/local.hpp"
#include "messages/types/node/local_room_port.hpp"

namespace vigie::actors {

/// The members that the replies to `status` and `federation` have too.
replies::LocalRoom local_room_status(const NodeView& node);

/// The site leads of this centre and the duty heads who are connected to this node.
std::set<PersonId> connected_confirmers(const NodeView& shared);
/// A reader may confirm if no lead is connected, or if the leads' answer `is_overdue`.
/// @return The role in which the viewer may confirm; Role::none if they may not.
Role confirming_role(const NodeView& shared, const Viewer& viewer, bool is_overdue);

/// What this centre knows about the shared exams that the viewer may list, and its copy of the
/// shared room does not show. @param local The local room; null if there is none.
std::vector<replies::ChangedExam> changed_exams(const NodeView& shared, const room::State* local,
                                                const std::vector<StoredChange>& stored,
                                                const Viewer& viewer);

}  // namespace vigie::actors
