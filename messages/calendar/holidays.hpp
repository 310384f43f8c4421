// Holidays as rules, and the days on which they fall.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::calendar {

inline std::chrono::sys_days day_of(UtcTime at) {
  constexpr std::int64_t day_ms = (24_h).value;
  const std::int64_t days = (at.value >= 0 ? at.value : at.value - day_ms + 1) / day_ms;
  return std::chrono::sys_days{std::chrono::days{days}};
}

/// A day of every year: a date, or so many days after Easter Sunday.
struct Holiday {
  bool by_easter = false;
  int days_after_easter = 0;     ///< Good Friday: -2
  std::chrono::month_day day{};  ///< where not by Easter
  bool operator==(const Holiday&) const = default;
};

/// The Gregorian Easter Sunday of that year, 1583 to 9999.
std::chrono::sys_days easter(std::chrono::year year);
/// The eleven of the French labour code (art. L3133-1).
const std::vector<Holiday>& french_holidays();
/// "12-26", "good-friday", "easter-monday", "ascension", "whit-monday", "easter+N", "easter-N".
/// @errors Errc::bad_value: what is understood.
Result<Holiday> parse_holiday(std::string_view text);

/// All of a calendar's: "france" stands for the eleven. @errors as parse_holiday().
Result<std::vector<Holiday>> parse_holidays(const std::vector<std::string>& texts);

/// Whether that day is one of `holidays`.
bool is_holiday(const std::vector<Holiday>& holidays, std::chrono::sys_days day);

}  // namespace vigie::calendar
