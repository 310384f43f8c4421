#include "nodes/office/capacity/schedule.hpp"

#include <algorithm>
#include <cmath>

namespace vigie::capacity {

std::optional<std::int64_t> last_night_of_roster(const Directory& directory,
                                                 const LocalClock& clock) {
  const auto latest = std::ranges::max_element(directory.roster, {}, &Shift::until);
  if (latest == directory.roster.end()) return std::nullopt;
  const std::int64_t day = clock.service_day(latest->until - 1_ms);
  return latest->until <= clock.start_of_night(day) ? day - 1 : day;
}

Days days_of_roster(const Directory& directory, const LocalClock& clock, UtcTime now,
                    std::optional<std::int64_t> first, int count_max) {
  const std::int64_t day = first.value_or(clock.day(now));
  const auto last = last_night_of_roster(directory, clock);
  if (!last || *last < day) return {day, 7};
  return {day, static_cast<int>(std::min<std::int64_t>(*last - day + 1, count_max))};
}

Schedule::Schedule(const Directory& directory, const Model& model, Days days, SiteId closed)
    : days_(days),
      from_(model.clock().start_of_service_day(days.first)),
      end_(model.clock().start_of_service_day(days.first + days.count)),
      until_(model.clock().start_of_night(days.first + days.count)),
      readers_(slot_of(start_of_hour(until_) + 1_h)) {
  follows_roster_ = std::ranges::any_of(directory.roster, [&](const Shift& shift) {
    return shift.from < end_ && shift.until > model.clock().start_of_night(days.first);
  });
  std::vector<int> published(readers_.size());
  for (const Shift& shift : directory.roster) {
    if (!follows_roster_ || shift.until <= from_ || shift.from >= until_) continue;
    count_shift(shift, published);
    if (shift.site != closed) add_shift(directory, shift);
  }
  add_usual_readers(model, published, closed);
}

std::size_t Schedule::slot_of(UtcTime at) const {
  return static_cast<std::size_t>(std::max(at - start_of_hour(from_), 0_ms).value / slot.value);
}

void Schedule::count_shift(const Shift& shift, std::vector<int>& counts) const {
  const std::size_t last = std::min(slot_of(shift.until + slot / 2), counts.size());
  for (std::size_t i = slot_of(shift.from + slot / 2); i < last; ++i) ++counts[i];
}

void Schedule::add_shift(const Directory& directory, const Shift& shift) {
  const Person* person = directory.person(shift.person);
  if (!person) return;
  if (!std::ranges::contains(staff_.readers, person->id, &Person::id)) {
    staff_.readers.push_back(*person);
  }
  staff_.shifts.push_back(shift);
  staff_.roster.push_back(shift);
  count_shift(shift, readers_);
}

void Schedule::add_usual_readers(const Model& model, const std::vector<int>& published,
                                 SiteId closed) {
  const LocalClock& clock = model.clock();
  std::vector<int> counts;
  for (UtcTime hour = start_of_hour(from_); hour < until_; hour = hour + 1_h) {
    const double mean = model.usual_readers(clock.hour_of_week(hour), closed);
    const bool loses_all = mean == 0 && model.usual_readers(clock.hour_of_week(hour), {}) > 0;
    const int usual = loses_all ? 0 : std::max(1, static_cast<int>(std::lround(mean)));
    counts.push_back(0);
    for (UtcTime at = hour; at < hour + 1_h; at = at + slot) {
      if (published[slot_of(at)] > 0 || (follows_roster_ && clock.is_night(at))) continue;
      counts.back() = readers_[slot_of(at)] = usual;
    }
  }
  add_hourly_readers(staff_, {}, start_of_hour(from_), counts);
}

}  // namespace vigie::capacity
