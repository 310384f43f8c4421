// What a time zone's clocks say, from the system's tzdata. Used for what is proposed, never in
// apply: what is found travels in the log (calendar.hpp).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "messages/calendar/expand.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"

namespace vigie::zones {

/// The offsets of `zone` that are needed for `[from, to)`.
/// @errors Errc::bad_value: the system knows no such zone, or has no tzdata.
Result<std::vector<calendar::Offset>> offsets_of(const std::string& zone, UtcTime from, UtcTime to);
/// How far the clocks of `zone` are ahead of UTC at `at`. Nothing: the system knows no such zone.
std::optional<Millis> offset_at(const std::string& zone, UtcTime at);
/// The year 2200: the end of a table of offsets that is built once and serves any later date.
inline constexpr UtcTime far_future{7'258'118'400'000};
/// How far calendars reach from when they are expanded.
inline constexpr int horizon_days = 400;

/// Expands every calendar of `directory`: from a week before `now` to `horizon_days` after it.
/// @errors Errc::bad_value: which calendar, and why; or what is amiss with the directory then.
Result<void> expand_calendars(Directory& directory, UtcTime now);
/// "2025b": the release of tzdata that is in use; empty if the system has none.
std::string version();

}  // namespace vigie::zones
