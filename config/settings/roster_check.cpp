#include "config/settings/roster_check.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <numeric>
#include <set>

#include "config/settings/centre_zones.hpp"
#include "config/settings/directory_source.hpp"
#include "config/settings/values.hpp"
#include "messages/calendar/local_time.hpp"

namespace vigie::settings {
namespace {

struct GuardedMonth {
  std::chrono::year_month which;
  std::size_t first = 0;  ///< shift
  std::size_t count = 0;
  Millis guarded;
};

std::map<PersonId, std::vector<GuardedMonth>> guarded_months(const std::vector<Shift>& roster) {
  std::map<PersonId, std::vector<GuardedMonth>> all;
  for (std::size_t i = 0; i < roster.size(); ++i) {
    const std::chrono::sys_days day{std::chrono::days{roster[i].from.value / (24_h).value}};
    const std::chrono::year_month_day date{day};
    const std::chrono::year_month which = date.year() / date.month();
    std::vector<GuardedMonth>& months = all[roster[i].person];
    auto at = std::ranges::find(months, which, &GuardedMonth::which);
    if (at == months.end()) at = months.insert(months.end(), {which, i, 0, {}});
    ++at->count;
    at->guarded = at->guarded + (roster[i].until - roster[i].from);
  }
  return all;
}

const Site& site_of_shift(const Directory& directory, std::size_t shift) {
  return *std::ranges::find(directory.sites, directory.roster[shift].site, &Site::id);
}

void warn_of_shift(const DirectorySource& source, Problems& warnings, std::size_t shift,
                   const char* key, const std::string& was, const std::string& wanted) {
  warnings.add(source.shifts.line(shift, key), "shift[" + std::to_string(shift + 1) + "]." + key,
               was, wanted);
}

/// "2027-04-10 18:00"
std::string minute_text(UtcTime at, Millis ahead) {
  return moment_text(at + ahead).substr(0, 16).replace(10, 1, " ");
}

}  // namespace

std::vector<CrowdedShift> crowded_shifts(const Directory& directory) {
  const std::vector<Shift>& roster = directory.roster;
  std::vector<std::size_t> order(roster.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, {}, [&](std::size_t i) { return roster[i].from; });
  std::map<SiteId, std::multiset<UtcTime>> ends;
  std::vector<CrowdedShift> crowded;
  for (const std::size_t i : order) {
    std::multiset<UtcTime>& running = ends[roster[i].site];
    running.erase(running.begin(), running.upper_bound(roster[i].from));
    if (running.size() >= site_of_shift(directory, i).posts) crowded.push_back({i, running.size()});
    running.insert(roster[i].until);
  }
  return crowded;
}

std::vector<HeavyMonth> heavy_months(const Directory& directory) {
  auto months = guarded_months(directory.roster);
  std::vector<HeavyMonth> heavy;
  for (const Person& who : directory.people) {
    if (who.home_hours == 0) continue;
    for (const GuardedMonth& month : months[who.id]) {
      const auto last = std::chrono::sys_days{month.which / std::chrono::last};
      const auto days = (last - std::chrono::sys_days{month.which / 1}).count() + 1;
      const std::int64_t home = (1_h * who.home_hours).value * days / 7;
      const std::int64_t percent = 100 * month.guarded.value / (home + month.guarded.value);
      if (percent > guard_share_max_percent) {
        heavy.push_back({&who, month.first, month.count, percent});
      }
    }
  }
  return heavy;
}

UtcTime privileged_until(const Person& reader, const Shift& shift) {
  UtcTime last = shift.from;
  for (const Privilege& one : reader.privileges) {
    if (one.holds(shift.from)) last = std::max(last, one.until ? one.until : shift.until);
  }
  return std::min(last, shift.until);
}

std::map<const Person*, std::vector<std::size_t>> unprivileged_shifts(const Directory& directory,
                                                                      UtcTime now) {
  std::map<PersonId, const Person*> people;  // a file's directory is not sorted yet
  for (const Person& person : directory.people) people[person.id] = &person;
  std::map<const Person*, std::vector<std::size_t>> found;
  for (std::size_t i = 0; i < directory.roster.size(); ++i) {
    const Shift& shift = directory.roster[i];
    const Person* reader = people[shift.person];
    if (reader && shift.until > std::max(now, privileged_until(*reader, shift)))
      found[reader].push_back(i);
  }
  return found;
}

void check_roster(const DirectorySource& source, UtcTime now, Problems& warnings) {
  const Directory& d = source.directory;
  for (const auto& [shift, on_guard] : crowded_shifts(d)) {
    const Site& site = site_of_shift(d, shift);
    warn_of_shift(source, warnings, shift, "site",
                  in_quotes(site.name) + ", where " + std::to_string(on_guard) +
                      " are on guard at " + moment_text(d.roster[shift].from),
                  "a centre with a post left: it has " + std::to_string(site.posts));
  }
  for (const auto& [reader, shifts] : unprivileged_shifts(d, now)) {
    warn_of_shift(source, warnings, shifts.front(), "person",
                  in_quotes(reader->name) + ", who has no valid privilege for this shift",
                  "a reader who can receive offers until its end");
  }
  for (const HeavyMonth& month : heavy_months(d)) {
    warn_of_shift(source, warnings, month.first, "person",
                  in_quotes(month.reader->name) + ", whose " + std::to_string(month.shifts) +
                      " shifts make up " + std::to_string(month.percent) +
                      " % of their working hours in " +
                      date_text(d.roster[month.first].from).substr(0, 7),
                  "at most " + std::to_string(guard_share_max_percent) + " %");
  }
}

void check_shift_offsets(const DirectorySource& source, const ZoneOffset& offset_in,
                         Problems& warnings) {
  const Directory& d = source.directory;
  const auto zones = centre_zones(d);
  for (const auto& [shift, key, at, written] : source.shift_offsets) {
    const std::string& zone = zones.at(d.roster[shift].site);
    const auto ahead = offset_in(zone, at);
    if (written == 0_ms || !ahead || *ahead == written) continue;
    warn_of_shift(source, warnings, shift, key,
                  minute_text(at, written) + calendar::offset_text(written) + ", which is " +
                      minute_text(at, *ahead) + " at " + in_quotes(site_of_shift(d, shift).name),
                  "the offset of " + zone + " on that date, " + calendar::offset_text(*ahead) +
                      (zone == mainland_zone ? ", or none for local time" : ""));
  }
}

}  // namespace vigie::settings
