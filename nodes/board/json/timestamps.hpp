// Timestamps as the API writes them: ISO-8601 in UTC, with milliseconds.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "messages/types/time.hpp"

namespace vigie::board {

/// CLOCK_REALTIME of this machine.
UtcTime utc_now();
/// Takes "2026-11-23T20:14:07.123Z", as views::iso_utc() gives it; seconds and what follows them
/// may be left out, and another offset than Z. Empty: 0. Nothing: it is none.
std::optional<UtcTime> moment_in(std::string_view text);

}  // namespace vigie::board
