#include "nodes/office/tables/review/gaps.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "config/settings/roster_check.hpp"
#include "config/zones/zones.hpp"
#include "messages/calendar/holidays.hpp"

namespace vigie::tables {
namespace {

using Intervals = std::vector<Interval>;

/// One evening, deep night, or daytime of a weekend or holiday.
struct GuardSlot {
  Interval hours;
  Band band = Band::none;
};

/// A directory file has only a calendar's rule, so it is expanded here.
std::vector<GuardSlot> guard_slots(Calendar calendar, const Intervals& checked, UtcTime now) {
  const UtcTime from = std::max(checked.front().from, now) - 48_h;
  const UtcTime until = std::min(checked.back().until, now + 24_h * zones::horizon_days) + 48_h;
  const auto offsets = zones::offsets_of(calendar.zone, from - 48_h, until + 48_h);
  // No node accepts a directory with such a calendar.
  if (!offsets ||
      !calendar::expand(calendar, *offsets, calendar::day_of(from), calendar::day_of(until)))
    return {};
  std::vector<GuardSlot> slots;
  for (std::size_t i = 0; i + 1 < calendar.turns.size(); ++i) {
    const Turn& turn = calendar.turns[i];
    for (const Interval& part : checked) {
      const Interval hours{std::max(turn.at, part.from),
                           std::min(calendar.turns[i + 1].at, part.until)};
      if (is_guard(turn.band) && std::max(hours.from, now) < hours.until) {
        slots.push_back({hours, turn.band});
      }
    }
  }
  return slots;
}

Intervals staffed_hours(const Directory& d, const std::function<bool(const Shift&)>& counts) {
  Intervals hours;
  for (const Shift& shift : d.roster) {
    if (!counts(shift)) continue;
    hours.push_back({shift.from, settings::privileged_until(*d.person(shift.person), shift)});
  }
  return merged_intervals(std::move(hours));
}

bool overlaps_any(Interval hours, const Intervals& merged) {
  const auto next = std::ranges::upper_bound(merged, hours.from, {}, &Interval::until);
  return next != merged.end() && next->from < hours.until;
}

Intervals unstaffed_hours(const Intervals& wanted, const Intervals& staffed) {
  Intervals rest;
  for (auto [from, until] : wanted) {
    auto next = std::ranges::upper_bound(staffed, from, {}, &Interval::until);
    for (; next != staffed.end() && next->from < until; ++next) {
      rest.push_back({std::exchange(from, next->until), next->from});
    }
    rest.push_back({from, until});
  }
  return merged_intervals(std::move(rest));
}

bool reads_for(const Directory& d, GroupId id, const Shift& shift) {
  const ProviderGroup* group = d.group(id);
  return group &&
         (std::ranges::contains(group->sites, shift.site) ||
          std::ranges::contains(group->establishments, d.person(shift.person)->institution));
}

std::set<CalendarId> calendars_under(const Directory& d, const Agreement& agreement) {
  std::set<CalendarId> calendars;
  for (const Establishment& hospital : d.establishments) {
    if (!hospital.calendar || calendars.contains(hospital.calendar)) continue;
    const Place place = d.place(hospital.id);
    for (const Modality modality : {Modality::ct, Modality::mr, Modality::cr, Modality::dx}) {
      if (agreement.covers(place, modality)) calendars.insert(hospital.calendar);
    }
  }
  return calendars;
}

using SlotsByCalendar = std::map<CalendarId, std::vector<GuardSlot>>;

/// By group and overflow group.
std::map<std::pair<GroupId, GroupId>, Intervals> agreed_hours(const Directory& d,
                                                              const SlotsByCalendar& slots) {
  std::map<std::pair<GroupId, GroupId>, Intervals> agreed;
  for (const Agreement& a : d.agreements) {
    for (const CalendarId calendar : calendars_under(d, a)) {
      for (const auto& [hours, band] : slots.at(calendar)) {
        const bool is_in_bands = a.bands == Set<Band>{} || a.bands.contains(band);
        if (is_in_bands && a.is_in_force(hours.from))
          agreed[{a.group, a.overflow}].push_back(hours);
      }
    }
  }
  return agreed;
}

/// Under group 0, the hours without any reader; under the others, their further hours.
std::map<GroupId, Intervals> group_gaps(const Directory& d, const SlotsByCalendar& slots) {
  const Intervals anybody = staffed_hours(d, [](const Shift&) { return true; });
  std::map<GroupId, Intervals> gaps;
  const auto add = [&](GroupId group, const Intervals& hours) {
    gaps[group].insert(gaps[group].end(), hours.begin(), hours.end());
  };
  for (const auto& agreed : agreed_hours(d, slots)) {
    const GroupId group = agreed.first.first, overflow = agreed.first.second;
    const Intervals own = staffed_hours(d, [&](const Shift& shift) {
      return reads_for(d, group, shift) || reads_for(d, overflow, shift);
    });
    const Intervals empty = unstaffed_hours(agreed.second, anybody);
    add({}, empty);
    add(group, unstaffed_hours(unstaffed_hours(agreed.second, own), empty));
  }
  return gaps;
}

/// The empty slots of a band that the centre staffs three times out of four, unless it is empty on
/// that weekday every week.
Intervals centre_gaps(const Directory& d, const CentreClocks& clocks, SiteId centre,
                      const std::vector<GuardSlot>& slots) {
  struct Tally {
    int staffed = 0, empty = 0;
  };
  const Intervals staffed = staffed_hours(d, [&](const Shift& one) { return one.site == centre; });
  std::map<Band, Tally> by_band;
  std::map<std::pair<Band, std::size_t>, Tally> by_weekday;
  const auto weekly = [&](const GuardSlot& slot) -> Tally& {
    return by_weekday[{slot.band, weekday_of(clocks.local(centre, slot.hours.from))}];
  };
  for (const GuardSlot& slot : slots) {
    const auto count = overlaps_any(slot.hours, staffed) ? &Tally::staffed : &Tally::empty;
    ++(by_band[slot.band].*count);
    ++(weekly(slot).*count);
  }
  Intervals gaps;
  for (const GuardSlot& slot : slots) {
    const bool is_usual = by_band[slot.band].staffed >= 3 * by_band[slot.band].empty &&
                          (weekly(slot).staffed > 0 || weekly(slot).empty == 1);
    if (is_usual && !overlaps_any(slot.hours, staffed)) gaps.push_back(slot.hours);
  }
  return gaps;
}

}  // namespace

std::vector<Interval> merged_intervals(std::vector<Interval> intervals) {
  std::ranges::sort(intervals, {}, &Interval::from);
  Intervals merged;
  for (const Interval& one : intervals) {
    if (one.until <= one.from) continue;
    if (merged.empty() || merged.back().until < one.from) merged.push_back(one);
    merged.back().until = std::max(merged.back().until, one.until);
  }
  return merged;
}

std::vector<Gaps> find_gaps(const Directory& d, const CentreClocks& clocks,
                            const std::set<SiteId>& centres, const std::vector<Interval>& checked,
                            UtcTime now) {
  if (checked.empty()) return {};
  SlotsByCalendar slots;
  for (const Calendar& one : d.calendars) slots[one.id] = guard_slots(one, checked, now);
  std::vector<Gaps> all;
  auto groups = group_gaps(d, slots);
  for (auto& [id, hours] : groups) {
    hours = merged_intervals(std::move(hours));
    all.push_back({*centres.begin(), false, id ? d.group(id)->name : "", hours});
  }
  for (const SiteId centre : centres) {
    const auto calendar = std::ranges::find(d.calendars, clocks.zone(centre), &Calendar::zone);
    if (calendar == d.calendars.end()) continue;
    const Intervals own = centre_gaps(d, clocks, centre, slots.at(calendar->id));
    all.push_back({centre, true, "", unstaffed_hours(own, groups[{}])});
  }
  return all;
}

std::vector<sheets::Message> gap_warnings(const Gaps& gaps, const Directory& directory,
                                          const CentreClocks& clocks) {
  using support::bilingual;
  constexpr std::size_t listed_max = 6;
  sheets::Message who{"nobody is on guard", "personne n'est de garde"};
  if (gaps.is_of_centre) {
    who = bilingual("{} has no reader, unlike on its other days",
                    "{} n'a aucun lecteur, contrairement aux autres jours",
                    display_name_of(*directory.site(gaps.centre)));
  } else if (!gaps.group.empty()) {
    who = bilingual(
        "no reader of the group {} is on guard, so its exams are offered to nobody",
        "aucun lecteur du groupe {} n'est de garde, et ses examens ne sont proposés à personne",
        gaps.group);
  }
  std::vector<sheets::Message> warnings;
  for (const auto& [from, until] : gaps.hours) {
    const Shift hours{{}, gaps.centre, from, until};
    const sheets::Message text{who.english + ": " + clocks.hours_text(hours, Language::english),
                               who.french + " : " + clocks.hours_text(hours, Language::french)};
    if (gaps.hours.size() > listed_max) {
      return {bilingual("{0}, and {2} more times; see the calendar",
                        "{1}, et {2} autres fois ; voyez le calendrier", text.english, text.french,
                        gaps.hours.size() - 1)};
    }
    warnings.push_back(text);
  }
  return warnings;
}

}  // namespace vigie::tables
