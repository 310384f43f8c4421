// What the planner of a roster should see, in `vigie directory check` and before an import.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/problems.hpp"
#include "messages/types/directory.hpp"

namespace vigie::settings {

struct DirectorySource;

/// A shift that begins while all posts of its centre are taken (domain R6).
struct CrowdedShift {
  std::size_t shift = 0;  ///< its position in the roster
  std::size_t on_guard = 0;
};
/// @param directory Need not be normalised, but has the centre of every shift.
std::vector<CrowdedShift> crowded_shifts(const Directory& directory);

/// Of their working hours, how many a radiologist may guard (domain R11, G4 charter, version 4).
inline constexpr std::int64_t guard_share_max_percent = 20;
/// A month in which a reader guards for more than that.
struct HeavyMonth {
  const Person* reader = nullptr;
  std::size_t first = 0;  ///< the position of its first shift in the roster
  std::size_t shifts = 0;
  std::int64_t percent = 0;
};
std::vector<HeavyMonth> heavy_months(const Directory& directory);

/// Until when in `shift` its reader is offered exams: its start if no privilege is valid then.
UtcTime privileged_until(const Person& reader, const Shift& shift);
/// For each reader, the positions of the shifts that end after `now` and after the last privilege.
std::map<const Person*, std::vector<std::size_t>> unprivileged_shifts(const Directory& directory,
                                                                      UtcTime now);

/// Warns of all three, where sites, people and shifts were read without a problem.
void check_roster(const DirectorySource& source, UtcTime now, Problems& warnings);

/// How far the clocks of a time zone are ahead of UTC at an instant. Nothing: the zone is unknown.
using ZoneOffset = std::function<std::optional<Millis>(const std::string& zone, UtcTime at)>;
/// Warns of each time of a shift whose UTC offset is neither zero nor its centre's on that date.
void check_shift_offsets(const DirectorySource& source, const ZoneOffset& offset_in,
                         Problems& warnings);

}  // namespace vigie::settings
