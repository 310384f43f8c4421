#include "actors/core/delivery/local_clock.hpp"

#include <algorithm>
#include <cstdint>

#include "messages/calendar/civil.hpp"

namespace vigie::delivery {
namespace {

constexpr std::int64_t day_ms = 86'400'000;
constexpr std::int64_t minute_ms = 60'000;

/// The number in `text` at `at`; -1: these are no digits.
int number_at(std::string_view text, std::size_t at, std::size_t digits) {
  int out = 0;
  for (std::size_t i = at; i < at + digits; ++i) {
    if (i >= text.size() || text[i] < '0' || text[i] > '9') return -1;
    out = out * 10 + (text[i] - '0');
  }
  return out;
}

/// As if clocks were UTC's; 0: no such time.
UtcTime shown_time(std::string_view written) {
  const auto day = calendar::day_number(number_at(written, 0, 4), number_at(written, 4, 2),
                                        number_at(written, 6, 2));
  const int hour = number_at(written, 8, 2), minute = number_at(written, 10, 2);
  const bool is_time = hour >= 0 && hour < 24 && minute >= 0 && minute < 60;
  if (!is_time || !day || *day < 0) return {};
  const int second = std::clamp(number_at(written, 12, 2), 0, 59);
  return {*day * day_ms + (hour * 60 + minute) * minute_ms + second * 1000};
}

}  // namespace

int LocalClock::offset_minutes(UtcTime utc) const {
  if (offsets_.empty()) return static_cast<int>(calendar::legal_time_ahead(utc).value / minute_ms);
  const auto after = std::upper_bound(
      offsets_.begin(), offsets_.end(), utc,
      [](UtcTime when, const calendar::Offset& offset) { return when < offset.from; });
  const calendar::Offset& valid = after == offsets_.begin() ? *after : *(after - 1);
  return static_cast<int>(valid.ahead.value / minute_ms);
}

hl7::LocalTime LocalClock::read(std::string_view written) const {
  const UtcTime shown = shown_time(written);
  if (!shown) return {};
  const std::size_t sign = written.find_first_of("+-");
  const int hours = sign == std::string_view::npos ? -1 : number_at(written, sign + 1, 2);
  const int minutes = hours < 0 ? -1 : number_at(written, sign + 3, 2);
  // The offset at the time that is meant, which is that much earlier.
  int offset = offset_minutes({shown.value - offset_minutes(shown) * minute_ms});
  if (minutes >= 0) offset = (written[sign] == '-' ? -1 : 1) * (hours * 60 + minutes);
  return {{shown.value - offset * minute_ms}, offset};
}

int LocalClock::hour(UtcTime utc) const {
  return static_cast<int>((utc.value / minute_ms + offset_minutes(utc)) / 60 % 24);
}

}  // namespace vigie::delivery
