// What a locked screen still receives of its events: enough to keep its lists and to sound its
// alarms, and nothing about a patient.
#pragma once

#include <initializer_list>

#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// Reduces the `events` or `reader` of a WebSocket message to an allow-list of members, so that a
/// new member is withheld by default, and sets `locked`. Any other message stays as it is.
Json without_patient_data(Json message);
Json only_members(const Json& object, std::initializer_list<const char*> keys);

}  // namespace vigie::board
