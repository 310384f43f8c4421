// The key `local_room` of the status and federation replies. It holds no patient data.
#pragma once

#include "actors/core/views/view.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

views::Json local_room_json(const Host& host);

}  // namespace vigie::actors
