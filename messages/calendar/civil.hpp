// The civil calendar and what clocks show, for cores, which may not include <chrono>.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "messages/types/base/time.hpp"

namespace vigie::calendar {

/// Days since 1970-01-01; nothing: there is no such day.
std::optional<std::int64_t> day_number(int year, int month, int day);
/// The same for "2026-03-01"; nothing also for any other format.
std::optional<std::int64_t> parse_iso_day(std::string_view text);

struct CivilTime {
  int year = 0, month = 0, day = 0;
  int hour = 0, minute = 0, second = 0, ms = 0;
};
/// What a clock shows that is `ahead` of UTC.
CivilTime civil_time(UtcTime at, Millis ahead = {});

/// French legal time, in mainland France: how far it is ahead of UTC.
Millis legal_time_ahead(UtcTime at);

/// `value` with as many zeros before it as `width` asks for.
std::string digits(std::int64_t value, std::size_t width);

}  // namespace vigie::calendar
