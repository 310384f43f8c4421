// The link records of all centres (messages/types/protocol/link.hpp).
#pragma once

#include <string_view>
#include <vector>

#include "actors/core/room/state/state.hpp"

namespace vigie::room {

/// Every centre's record of the feed.
std::vector<const StoredLink*> links_of(const State& state, std::string_view feed);
/// Whether one of the hospital's centres says so, even one that is down.
bool takes_protocols(const State& state, const Establishment& hospital, std::string_view feed);

}  // namespace vigie::room
