// The directory of a replay: the federation's routing, with the replay's own people and keys.
#pragma once

#include <cstddef>
#include <string>

#include "messages/types/directory.hpp"
#include "nodes/office/capacity/replay/staff.hpp"

namespace vigie::capacity {

/// The key of the node at the added site.
inline constexpr KeyId replay_node_key{1};
/// The key of Staff::readers[position]. The position after the last is a regulator's.
constexpr KeyId replay_key(std::size_t position) {
  return {static_cast<std::uint32_t>(position + 2)};
}

/// An id that no site of `live` has. The replay adds that site to every provider group.
SiteId added_site(const Directory& live);

/// Every modality and region has a protocol, and a vital one for P0.
std::string replay_protocol(Modality modality, Region region, Urgency urgency);

/// Leaves out what a replay does not simulate: regulation, deliveries, the PACS, limits on posts,
/// and supervision, whose second readings are among the measured arrivals.
Directory replay_directory(const Directory& live, const Staff& staff);

}  // namespace vigie::capacity
