// From what a clock shows to the instant that is meant, including the nights when clocks change.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "messages/types/base/time.hpp"

namespace vigie::calendar {

/// What a clock shows, in milliseconds since it showed 1970-01-01 00:00.
using LocalTime = Moment<struct LocalAxis>;
/// How far a place's clocks are ahead of UTC at an instant.
using AheadAt = std::function<Millis(UtcTime)>;

inline LocalTime local_time(UtcTime at, Millis ahead) { return {at.value + ahead.value}; }
inline UtcTime utc_time(LocalTime shown, Millis ahead) { return {shown.value - ahead.value}; }

/// The instants at which the clocks show `shown`, ascending: none in the hour that they skip, and
/// two in the hour that they repeat.
inline std::vector<UtcTime> instants_of(LocalTime shown, const AheadAt& ahead_at) {
  std::vector<UtcTime> found;
  for (const Millis side : {24_h, 24_h * -1}) {
    const Millis ahead = ahead_at(utc_time(shown, side));
    const UtcTime at = utc_time(shown, ahead);
    if (ahead_at(at) == ahead && (found.empty() || found.back() != at)) found.push_back(at);
  }
  return found;
}

/// "+02:00"
std::string offset_text(Millis ahead);

}  // namespace vigie::calendar
