#include "nodes/office/capacity/local_clock.hpp"

#include "config/zones/zones.hpp"
#include "messages/calendar/civil.hpp"

namespace vigie::capacity {

Result<LocalClock> LocalClock::make(const Directory& directory, const std::string& zone,
                                    UtcTime around) {
  constexpr std::size_t zone_bytes_max = 64;
  const Calendar usual;
  const Calendar& first = directory.calendars.empty() ? usual : directory.calendars.front();
  LocalClock clock;
  clock.zone_ = !zone.empty() ? zone : first.zone.empty() ? "Europe/Paris" : first.zone;
  clock.night_begin_ = first.guard_begin;
  clock.night_end_ = first.guard_end;
  const Error unknown = bad_value("zone: must be an IANA time zone, such as Europe/Paris");
  if (clock.zone_.size() > zone_bytes_max) return unknown;
  const auto offsets = zones::offsets_of(clock.zone_, around - 24_h * 100, around + 24_h * 500);
  if (!offsets) return unknown;
  for (const calendar::Offset& offset : *offsets) {
    clock.offsets_.emplace_back(offset.from, offset.ahead);
  }
  return clock;
}

Millis LocalClock::ahead(UtcTime at) const {
  Millis found = offsets_.empty() ? 0_ms : offsets_.front().second;
  for (const auto& [from, offset] : offsets_) {
    if (from <= at) found = offset;
  }
  return found;
}

UtcTime LocalClock::utc(std::int64_t day, Millis time_of_day) const {
  const UtcTime shown = UtcTime{} + 24_h * day + time_of_day;
  return shown - ahead(shown - ahead(shown));
}

std::int64_t LocalClock::day(UtcTime at) const { return local(at).value / (24_h).value; }

std::size_t LocalClock::hour_of_week(UtcTime at) const {
  constexpr Millis monday_to_thursday = 72_h;  // 1970-01-01 was a Thursday
  return static_cast<std::size_t>((local(at) + monday_to_thursday).value / (1_h).value) %
         hours_per_week;
}

std::int64_t LocalClock::service_day(UtcTime at) const {
  return (local(at) - night_end_).value / (24_h).value;
}

bool LocalClock::is_night(UtcTime at) const {
  const Millis time_of_day{local(at).value % (24_h).value};
  return time_of_day >= night_begin_ || time_of_day < night_end_;
}

}  // namespace vigie::capacity
