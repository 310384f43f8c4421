#include "config/settings/centre_zones.hpp"

#include <algorithm>

namespace vigie::settings {
namespace {

using ZoneCounts = std::map<std::string, int>;

/// For each area, the largest one around it. Areas nest three deep.
std::map<AreaId, AreaId> largest_areas(const Directory& directory) {
  std::map<AreaId, AreaId> largest;
  for (const Area& area : directory.areas) largest[area.id] = area.within ? area.within : area.id;
  for (auto& [area, around] : largest) {
    if (const auto larger = largest.find(around); larger != largest.end()) around = larger->second;
  }
  return largest;
}

}  // namespace

std::map<SiteId, std::string> centre_zones(const Directory& directory) {
  const auto& calendars = directory.calendars;
  std::map<AreaId, AreaId> regions = largest_areas(directory);
  std::map<AreaId, ZoneCounts> by_region;
  std::map<SiteId, ZoneCounts> by_home;
  for (const Establishment& hospital : directory.establishments) {
    const auto calendar = std::ranges::find(calendars, hospital.calendar, &Calendar::id);
    if (calendar == calendars.end()) continue;
    if (hospital.area) ++by_region[regions[hospital.area]][calendar->zone];
    if (!hospital.doors.empty()) ++by_home[hospital.doors.front()][calendar->zone];
  }
  const auto first = std::ranges::min_element(calendars, {}, &Calendar::id);
  const std::string otherwise = first == calendars.end() ? mainland_zone : first->zone;
  std::map<SiteId, std::string> zones;
  for (const Site& site : directory.sites) {
    const ZoneCounts& around = by_region[regions[site.area]];
    const ZoneCounts& counts = around.empty() ? by_home[site.id] : around;
    const auto most = std::ranges::max_element(counts, {}, &ZoneCounts::value_type::second);
    zones[site.id] = most == counts.end() ? otherwise : most->first;
  }
  return zones;
}

}  // namespace vigie::settings
