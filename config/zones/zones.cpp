#include "config/zones/zones.hpp"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <stdexcept>

namespace __gnu_cxx {
/// Replaces a weak function of libstdc++. The bundled library otherwise uses its built-in rules,
/// which updates of the system do not reach. It must stay in the file that reads the database, so
/// that the linker cannot take one without the other.
const char* zoneinfo_dir_override() { return "/usr/share/zoneinfo"; }
}  // namespace __gnu_cxx

namespace vigie::zones {
namespace {

std::string rules_file() { return std::string(__gnu_cxx::zoneinfo_dir_override()) + "/tzdata.zi"; }

/// libstdc++ silently falls back to its built-in rules if it cannot read the system's.
std::string loaded_version() {
  std::ifstream file(rules_file());
  std::string hash, word, installed;
  file >> hash >> word >> installed;
  return installed == std::chrono::get_tzdb().version ? installed : std::string();
}

std::chrono::sys_seconds seconds_of(UtcTime t) {
  return std::chrono::sys_seconds{std::chrono::seconds{t.value / 1000}};
}
UtcTime utc_of(std::chrono::sys_seconds t) {
  return {static_cast<std::int64_t>(t.time_since_epoch().count()) * 1000};
}

}  // namespace

Result<std::vector<calendar::Offset>> offsets_of(const std::string& zone, UtcTime from,
                                                 UtcTime to) {
  if (version().empty()) {
    return Error{Errc::bad_value, "time zone '" + zone + "': cannot read " + rules_file() +
                                      "; install the package tzdata, and restart"};
  }
  std::vector<calendar::Offset> offsets;
  try {
    const std::chrono::time_zone* found = std::chrono::locate_zone(zone);
    for (std::chrono::sys_seconds at = seconds_of(from); offsets.empty() || at < seconds_of(to);) {
      const std::chrono::sys_info info = found->get_info(at);
      offsets.push_back({utc_of(std::max(info.begin, at)),
                         Millis{static_cast<std::int64_t>(info.offset.count()) * 1000}});
      if (info.end <= at) break;
      at = info.end;
    }
  } catch (const std::runtime_error& error) {
    return Error{Errc::bad_value, "time zone '" + zone + "': " + error.what()};
  }
  offsets.front().from = from;
  return offsets;
}

std::optional<Millis> offset_at(const std::string& zone, UtcTime at) {
  const auto offsets = offsets_of(zone, at, at);
  return offsets ? std::optional(offsets->front().ahead) : std::nullopt;
}

Result<void> expand_calendars(Directory& directory, UtcTime now) {
  const std::chrono::sys_days today = std::chrono::floor<std::chrono::days>(seconds_of(now));
  const std::chrono::sys_days first = today - std::chrono::days{7},
                              last = today + std::chrono::days{horizon_days};
  for (Calendar& calendar : directory.calendars) {
    const auto named = [&](const Error& error) {
      return Error{error.code, "calendar '" + calendar.name + "': " + error.what};
    };
    // A day more on either side: local midnight is up to 14 hours from UTC's.
    const auto offsets = offsets_of(calendar.zone, utc_of(first) - 24_h, utc_of(last) + 24_h);
    if (!offsets) return named(offsets.error());
    if (const auto done = calendar::expand(calendar, *offsets, first, last); !done) {
      return named(done.error());
    }
  }
  return directory.normalise();
}

std::string version() {
  static const std::string loaded = loaded_version();
  return loaded;
}

}  // namespace vigie::zones
