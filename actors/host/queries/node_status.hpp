// What a node says of itself and of the others: the rows of `vigie status`.
#pragma once

#include "actors/core/views/view.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

/// `now.boot` 0 leaves out what needs the clock.
views::Json node_status(const Host& host, Now now);
/// Its key `local_room`, which holds no patient data.
views::Json local_room_json(const Host& host);

}  // namespace vigie::actors
