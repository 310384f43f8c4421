// The id of a person or a hospital that a client adds to the directory.
#pragma once

#include <algorithm>
#include <cstdint>

#include "messages/types/node/identities.hpp"

namespace vigie {

/// A restored backup, a file and a room below level 10 do not know every id that was issued. So ids
/// also grow with the time, by one a second from 2026 on.
inline std::uint32_t new_live_id(const Directory& directory, PartyKind kind, UtcTime now) {
  const auto seconds = std::clamp<std::int64_t>(now.value / 1000 - 1'767'225'600, 0, 2'000'000'000);
  return std::max(unused_id(directory, kind), static_cast<std::uint32_t>(seconds));
}

}  // namespace vigie
