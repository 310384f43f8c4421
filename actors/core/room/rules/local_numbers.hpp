// Where the exam numbers of a new local room start (T35). They must avoid those of an earlier room
// that was lost with its disk, and of which nothing is known.
#pragma once

#include <algorithm>
#include <cstdint>

namespace vigie::room {

/// The lowest start of a room that opens at this time: eight numbers a second, from November 2023.
constexpr std::uint64_t sequence_floor(std::uint64_t opened_utc_ms) {
  constexpr std::uint64_t start_ms = 1'700'000'000'000, ms_per_number = 125;
  return (opened_utc_ms < start_ms ? opened_utc_ms : opened_utc_ms - start_ms) / ms_per_number;
}

/// What a node proposes as FoundLocalRoom::last_sequence.
/// @param known The highest local sequence of this centre that the shared room has imported.
/// @param is_time_guessed The machine has rebooted, and no leader has confirmed the time since.
constexpr std::uint64_t last_sequence_for(std::uint64_t known, std::uint64_t opened_utc_ms,
                                          bool is_time_guessed, std::uint64_t random) {
  const std::uint64_t floor = sequence_floor(opened_utc_ms);
  // A guessed time can be the same after each reboot, and a floor below `known` has no effect.
  const bool time_separates_rooms = !is_time_guessed && known <= floor;
  if (time_separates_rooms) return known;
  // A wider range would lengthen the numbers, which people read out on the phone.
  constexpr std::uint64_t skipped_max = 1 << 24;
  return std::max(known, floor) + random % skipped_max;
}

}  // namespace vigie::room
