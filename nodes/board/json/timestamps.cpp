#include "nodes/board/json/timestamps.hpp"

#include <chrono>
#include <cmath>
#include <cstdio>

#include "messages/calendar/civil.hpp"

namespace vigie::board {

UtcTime utc_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(now).count()};
}

std::optional<UtcTime> moment_in(std::string_view text) {
  if (text.empty()) return UtcTime{};
  const std::string all(text);
  int year = 0, month = 0, day = 0, hour = 0, minute = 0, read = 0;
  if (std::sscanf(all.c_str(), "%4d-%2d-%2dT%2d:%2d%n", &year, &month, &day, &hour, &minute,
                  &read) != 5) {
    return std::nullopt;
  }
  std::size_t at = static_cast<std::size_t>(read);
  double seconds = 0;
  if (at < all.size() && all[at] == ':') {
    if (std::sscanf(all.c_str() + at, ":%lf%n", &seconds, &read) != 1) return std::nullopt;
    at += static_cast<std::size_t>(read);
  }
  int ahead = 0;
  const std::string zone = all.substr(at);
  if (zone != "Z") {
    int hours = 0, minutes = 0;
    char sign = 0;
    const bool is_offset =
        std::sscanf(zone.c_str(), "%c%2d:%2d%n", &sign, &hours, &minutes, &read) == 3 &&
        static_cast<std::size_t>(read) == zone.size();
    if (!is_offset || (sign != '+' && sign != '-')) return std::nullopt;
    ahead = (hours * 60 + minutes) * (sign == '-' ? -1 : 1);
  }
  const auto days = calendar::day_number(year, month, day);
  const bool is_time =
      hour >= 0 && hour < 24 && minute >= 0 && minute < 60 && seconds >= 0 && seconds < 61;
  if (!days || !is_time) return std::nullopt;
  const std::int64_t minutes = *days * 1440 + hour * 60 + minute - ahead;
  return UtcTime{minutes * 60'000 + std::llround(seconds * 1000)};
}

}  // namespace vigie::board
