#include "messages/calendar/civil.hpp"

#include <chrono>

#include "messages/calendar/holidays.hpp"

namespace vigie::calendar {
namespace {

constexpr std::int64_t day_ms = (24_h).value;

}  // namespace

std::optional<std::int64_t> day_number(int year, int month, int day) {
  if (month < 0 || day < 0) return std::nullopt;
  const std::chrono::year_month_day civil{std::chrono::year(year),
                                          std::chrono::month(static_cast<unsigned>(month)),
                                          std::chrono::day(static_cast<unsigned>(day))};
  if (!civil.ok()) return std::nullopt;
  return std::chrono::sys_days(civil).time_since_epoch().count();
}

std::optional<std::int64_t> parse_iso_day(std::string_view text) {
  if (text.size() != 10 || text[4] != '-' || text[7] != '-') return std::nullopt;
  int number = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (i == 4 || i == 7) continue;
    if (text[i] < '0' || text[i] > '9') return std::nullopt;
    number = number * 10 + (text[i] - '0');
  }
  return day_number(number / 10'000, number / 100 % 100, number % 100);
}

CivilTime civil_time(UtcTime at, Millis ahead) {
  const std::chrono::sys_days day = day_of(at + ahead);
  const std::chrono::year_month_day civil{day};
  const std::int64_t ms = (at + ahead).value - day.time_since_epoch().count() * day_ms;
  const auto part = [ms](std::int64_t unit, std::int64_t most) {
    return static_cast<int>(ms / unit % most);
  };
  return {int{civil.year()},
          static_cast<int>(unsigned{civil.month()}),
          static_cast<int>(unsigned{civil.day()}),
          part((1_h).value, 24),
          part((1_min).value, 60),
          part((1_s).value, 60),
          part(1, 1000)};
}

Millis legal_time_ahead(UtcTime at) {
  const std::chrono::year year = std::chrono::year_month_day{day_of(at)}.year();
  const auto last_sunday = [year](std::chrono::month month) {  // clocks change at 01:00 UTC
    const std::chrono::sys_days day{year / month / std::chrono::Sunday[std::chrono::last]};
    return UtcTime{day.time_since_epoch().count() * day_ms} + 1_h;
  };
  const bool is_summer =
      at >= last_sunday(std::chrono::March) && at < last_sunday(std::chrono::October);
  return is_summer ? 2_h : 1_h;
}

std::string digits(std::int64_t value, std::size_t width) {
  const std::string text = std::to_string(value);
  return text.size() < width ? std::string(width - text.size(), '0') + text : text;
}

}  // namespace vigie::calendar
