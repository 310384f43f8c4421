#include "nodes/office/tables/columns/centre_clocks.hpp"

#include <algorithm>

#include "config/settings/centre_zones.hpp"
#include "config/zones/zones.hpp"

namespace vigie::tables {

Result<CentreClocks> CentreClocks::of(const Directory& directory) {
  CentreClocks clocks;
  clocks.zones_ = settings::centre_zones(directory);
  for (const auto& [centre, zone] : clocks.zones_) {
    if (clocks.offsets_.contains(zone)) continue;
    auto offsets = zones::offsets_of(zone, UtcTime{}, zones::far_future);
    if (!offsets) return offsets.error();
    clocks.offsets_.emplace(zone, std::move(offsets).value());
  }
  return clocks;
}

Millis CentreClocks::ahead(SiteId centre, UtcTime at) const {
  const std::vector<calendar::Offset>& offsets = offsets_.at(zone(centre));
  const auto next = std::ranges::upper_bound(offsets, at, {}, &calendar::Offset::from);
  return (next == offsets.begin() ? next : next - 1)->ahead;
}

LocalTime CentreClocks::local(SiteId centre, UtcTime at) const {
  return calendar::local_time(at, ahead(centre, at));
}

std::vector<UtcTime> CentreClocks::instants(SiteId centre, LocalTime shown) const {
  return calendar::instants_of(shown, [&](UtcTime at) { return ahead(centre, at); });
}

std::string CentreClocks::clock_text(SiteId centre, UtcTime at) const {
  const LocalTime shown = local(centre, at);
  const bool is_repeated = instants(centre, shown).size() > 1;
  return time_text(shown) + (is_repeated ? ' ' + calendar::offset_text(ahead(centre, at)) : "");
}

std::string CentreClocks::start_text(const Shift& shift) const {
  return clock_text(shift.site, shift.from);
}

std::string CentreClocks::end_text(const Shift& shift, Language language) const {
  const LocalTime end = local(shift.site, shift.until);
  const Millis on_the_clock = end - local(shift.site, shift.from);
  const bool is_implied = on_the_clock >= 1_min && on_the_clock <= 24_h;
  return (is_implied ? "" : day_text(end, language) + ' ') + clock_text(shift.site, shift.until);
}

std::string CentreClocks::hours_text(const Shift& shift, Language language) const {
  return day_text(local(shift.site, shift.from), language) + ' ' + start_text(shift) + " – " +
         end_text(shift, language);
}

}  // namespace vigie::tables
