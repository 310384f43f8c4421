#include "actors/core/replica/checksum.hpp"

#include <xxhash.h>

#include <algorithm>

namespace vigie::replica {
namespace {

std::uint32_t folded_hash(std::string_view bytes, std::uint64_t seed) {
  const std::uint64_t hash = XXH3_64bits_withSeed(bytes.data(), bytes.size(), seed);
  return std::max<std::uint32_t>(static_cast<std::uint32_t>(hash ^ (hash >> 32)), 1);
}

}  // namespace

std::uint32_t checksum_of(std::string_view bytes) { return folded_hash(bytes, 0); }

std::uint32_t checksum_of(const LogEntry& entry) {
  const std::uint64_t head[] = {entry.index.value, entry.term.value,
                                static_cast<std::uint64_t>(entry.kind)};
  return folded_hash(entry.payload.bytes(), XXH3_64bits(head, sizeof head));
}

}  // namespace vigie::replica
