// QueryKind::status: what a node knows of itself and of the other centres.
#pragma once

#include "actors/host/queries/node_view.hpp"
#include "messages/replies/status.hpp"

namespace vigie::actors {

/// Without `hospitals_trying`, which depends on the viewer. `now.boot` 0 leaves out what needs the
/// clock.
replies::Status node_status(const NodeView& node, Now now);

}  // namespace vigie::actors
