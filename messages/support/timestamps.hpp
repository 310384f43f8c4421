// ISO 8601 timestamps and dates, as replies, the API and the audit trail write them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "messages/types/base/time.hpp"

namespace vigie::support {

/// "2026-03-01T21:14:07.123Z"; empty for an unset time.
std::string iso_utc(UtcTime at);
/// "2026-03-01", from the days since 1970-01-01. calendar::parse_iso_day() reads it.
std::string iso_day(std::int64_t day);

/// Reads what iso_utc() writes. Seconds and their fraction are optional, and the zone may be an
/// offset such as "+02:00". Returns an unset time for empty text, and nothing for invalid text.
std::optional<UtcTime> parse_timestamp(std::string_view text);

}  // namespace vigie::support
