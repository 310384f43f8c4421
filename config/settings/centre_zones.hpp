// The time zone of each centre. The directory names zones only in its hospitals' calendars.
#pragma once

#include <map>
#include <string>

#include "messages/types/directory.hpp"

namespace vigie::settings {

inline constexpr const char* mainland_zone = "Europe/Paris";

/// For every centre, the commonest zone among the hospitals of its region; without any, among those
/// whose home centre it is; without any, the first calendar's zone, or mainland_zone.
/// @param directory Need not be normalised.
std::map<SiteId, std::string> centre_zones(const Directory& directory);

}  // namespace vigie::settings
