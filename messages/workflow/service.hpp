// Whether centres are in service, as the screens read it from a node's status.
#pragma once

#include "messages/workflow/labels.hpp"

namespace vigie::presentation {

/// Gives a status from a node of the previous release the keys `in_service`, `service_problem` and
/// `hospitals_trying`, derived from `has_leader` and each centre's `mode`. Existing keys stay.
/// @param status A reply to QueryKind::status.
void add_missing_service_keys(Json& status);

}  // namespace vigie::presentation
