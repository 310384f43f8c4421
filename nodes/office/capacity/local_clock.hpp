// Local days and hours of the week, for a time zone and a span of time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/directory.hpp"

namespace vigie::capacity {

/// Hours of the week count from Monday 00:00.
inline constexpr std::size_t hours_per_week = 168;
constexpr bool is_weekend(std::size_t hour_of_week) { return hour_of_week >= std::size_t{5} * 24; }

constexpr UtcTime start_of_hour(UtcTime at) { return {at.value / (1_h).value * (1_h).value}; }
constexpr double minutes_of(Millis time) { return static_cast<double>(time.value) / 60'000; }

/// Days count from 1970-01-01. A service day runs from one morning's end of the guard to the next,
/// so that it contains one whole night.
class LocalClock {
 public:
  /// The guard's hours are those of the directory's first calendar, or else 18:00 to 08:00.
  /// @param zone An IANA name. Empty: that calendar's, or else Europe/Paris.
  /// @param around The clock is right from 100 days before it to 500 days after.
  /// @errors bad_value: there is no such zone.
  static Result<LocalClock> make(const Directory& directory, const std::string& zone,
                                 UtcTime around);

  const std::string& zone() const { return zone_; }
  std::int64_t day(UtcTime at) const;
  std::size_t hour_of_week(UtcTime at) const;
  std::int64_t service_day(UtcTime at) const;
  bool is_night(UtcTime at) const;
  UtcTime start_of_service_day(std::int64_t day) const { return utc(day, night_end_); }
  UtcTime start_of_night(std::int64_t day) const { return utc(day, night_begin_); }

 private:
  Millis ahead(UtcTime at) const;
  Millis local(UtcTime at) const { return Millis{at.value} + ahead(at); }
  UtcTime utc(std::int64_t day, Millis time_of_day) const;

  std::string zone_;
  std::vector<std::pair<UtcTime, Millis>> offsets_;  ///< from when, and how far ahead of UTC
  Millis night_begin_, night_end_;
};

}  // namespace vigie::capacity
