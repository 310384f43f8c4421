// Chooses where exam numbers continue after a recovery.
//
// The lost entries may have issued any number of exam numbers, and the same backup may have been
// restored before, so the journal alone cannot tell which numbers are unused. The clock can: each
// recovery starts at a number that grows with the date and time, faster than a centre issues
// numbers.
#pragma once

#include <cstdint>

#include "messages/types/time.hpp"

namespace vigie::cli {

/// Numbers stay unique while each centre issues fewer than this, on average, between two
/// recoveries. A higher rate would make the numbers longer. At this one they last until 2060.
inline constexpr std::uint64_t exam_numbers_per_second = 32;

/// True if `now` cannot be right, because the journal has entries from well after it.
bool is_clock_behind(UtcTime journal_time, UtcTime now);

/// @param highest The highest sequence number that any centre has issued in the journal.
/// @param journal_time Of the journal's last entry; ignored unless between 2026 and 2060.
/// @return The last sequence number that must not be issued.
std::uint64_t last_skipped_sequence(std::uint64_t highest, UtcTime journal_time, UtcTime now);

}  // namespace vigie::cli
