// Times as they are typed and shown at a console. The federation has UTC. A parameter `zone` is an
// IANA name, such as that of a shift's centre; if it is empty or unknown, the machine's zone
// counts.
#pragma once

#include <string>

#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/roster.hpp"

namespace vigie::cli {

struct Hours {
  UtcTime from, until;  ///< until is excluded
};

UtcTime utc_now();
/// Makes `zone` this process's time zone. Call it before any other thread starts.
void use_time_zone(const std::string& zone);
/// Empty if the directory has no such centre.
std::string zone_of_centre(const Directory& directory, SiteId centre);
/// "2026-11-23"
std::string day_of(UtcTime at, const std::string& zone = {});
/// "2026-11-23 18:00"
std::string clock_text(UtcTime at, const std::string& zone = {});
/// "2026-11-23 18:00-08:00"
std::string hours_text(UtcTime from, UtcTime until, const std::string& zone = {});
/// "2026-11-23 18:00:07 CET", on this machine's clocks.
std::string moment_text(UtcTime at);
/// "CET": by which zone this machine's clocks go then.
std::string zone_text(UtcTime at);
/// "18:00:07", on this machine's clocks; empty for an unset time.
std::string seconds_text(UtcTime at);
/// `text` with each moment as the federation writes it, "2026-11-23T17:00:07.123Z", as
/// moment_text() shows it.
std::string with_local_times(std::string text);

/// Reads "18:00-08:00" or "18h-8h"; an end that is not later is one of the next day.
/// @param day "2026-11-23" or "23/11/2026", on which they begin. Empty: the hours that are under
/// way at `now`, else the next such.
/// @errors bad_value: no such day, no such hours; in words for whoever typed them.
Result<Hours> hours_in(const std::string& day, const std::string& typed, UtcTime now,
                       const std::string& zone = {});

}  // namespace vigie::cli
