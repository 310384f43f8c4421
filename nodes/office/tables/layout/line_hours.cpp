#include "nodes/office/tables/layout/line_hours.hpp"

#include <algorithm>
#include <utility>

namespace vigie::tables {

LineHours::LineHours(const Directory& directory, const CentreClocks& clocks) {
  for (const Site& site : directory.sites) {
    std::map<CalendarId, int> counts;
    for (const Establishment& hospital : directory.establishments) {
      if (!hospital.doors.empty() && hospital.doors.front() == site.id) ++counts[hospital.calendar];
    }
    const auto best = std::ranges::max_element(directory.calendars, {}, [&](const Calendar& one) {
      return std::pair(one.zone == clocks.zone(site.id), counts[one.id]);
    });
    const Calendar rule = best == directory.calendars.end() ? Calendar{} : *best;
    const auto holidays = calendar::parse_holidays(rule.holidays);
    rules_[site.id] = {rule.guard_begin, rule.guard_end,
                       holidays ? *holidays : calendar::french_holidays()};
  }
}

std::optional<ClockHours> LineHours::on(LocalTime day, SiteId centre, const Label& line) const {
  const auto& [evening, morning, holidays] = rules_.at(centre);
  const bool is_day_off =
      weekday_of(day) >= 5 || calendar::is_holiday(holidays, calendar::day_of({day.value}));
  const auto parts =
      std::ranges::count_if(line.terms, [](Term one) { return one < Term::vague_hours; });
  if (line.hours.size() == 1) {
    const bool is_for_days_off =
        line.has(Term::weekend) && line.hours[0].from == line.hours[0].until;
    return is_for_days_off && !is_day_off ? std::nullopt : std::optional(line.hours[0]);
  }
  if (line.hours.size() == 2) {
    const auto [earlier, later] = std::ranges::minmax(line.hours, {}, &ClockHours::from);
    const bool are_day_and_night = earlier.until == later.from && later.until == earlier.from;
    if (are_day_and_night && line.has(Term::daytime) != line.has(Term::night))
      return line.has(Term::night) ? later : earlier;
    if (line.has(Term::weekend) && earlier.from == earlier.until && !line.has(Term::daytime))
      return is_day_off ? earlier : later;
  }
  if (!line.hours.empty() || parts > 1 || line.has(Term::vague_hours)) return std::nullopt;
  if (line.has(Term::daytime)) return ClockHours{morning, evening};
  if (line.has(Term::evening)) return ClockHours{evening, 0_h};
  if (line.has(Term::deep_night)) return ClockHours{0_h, morning};
  return ClockHours{
      line.has(Term::whole_day) || (is_day_off && !line.has(Term::night)) ? morning : evening,
      morning};
}

}  // namespace vigie::tables
