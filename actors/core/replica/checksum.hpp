// Checksums that protect a command in memory, from its entry node to every node's disk and state
// machine. The network and the journal have their own checks, but would preserve damage that
// happened before them. Checksums are not stored: the journal's CRC takes over on disk.
#pragma once

#include <cstdint>
#include <string_view>

#include "messages/types/node/entry.hpp"

namespace vigie::replica {

/// XXH3, folded to 32 bits. Never 0, which stands for "no checksum".
std::uint32_t checksum_of(std::string_view bytes);
/// Over the entry's index, term, kind and payload.
std::uint32_t checksum_of(const LogEntry& entry);

/// The entry matches its checksum, or has none.
inline bool is_intact(const LogEntry& entry) {
  return entry.checksum == 0 || entry.checksum == checksum_of(entry);
}

}  // namespace vigie::replica
