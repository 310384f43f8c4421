// Where the exam numbers of a new local room start (T35). They must avoid those of an earlier room
// that was lost with its disk, and of which nothing is known.
#pragma once

#include <algorithm>
#include <cstdint>

namespace vigie::room {

/// The lowest start of a room that opens at this time: eight numbers a second, from November 2023.
/// The result of apply depends on it, so it must never change.
constexpr std::uint64_t sequence_floor(std::uint64_t opened_utc_ms) {
  constexpr std::uint64_t start_ms = 1'700'000'000'000, ms_per_number = 125;
  return (opened_utc_ms < start_ms ? opened_utc_ms : opened_utc_ms - start_ms) / ms_per_number;
}

/// What a node proposes as FoundLocalRoom::last_sequence. The floor alone does not separate two
/// rooms: after a reboot with a wrong clock, the second can open at the same time as the first.
/// @param known The highest local sequence of this centre that the shared room has imported.
constexpr std::uint64_t last_sequence_for(std::uint64_t known, std::uint64_t opened_utc_ms,
                                          std::uint64_t random) {
  // A wider range would lengthen the numbers, which people read out on the phone.
  constexpr std::uint64_t skipped_max = 1 << 24;
  return std::max(known, sequence_floor(opened_utc_ms)) + random % skipped_max;
}

}  // namespace vigie::room
