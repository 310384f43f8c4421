// The directory of a simulated night. It has no people: the replay adds the readers.
#pragma once

#include <vector>

#include "messages/types/directory.hpp"
#include "tests/sim/night/guard.hpp"

namespace vigie::night {

/// Midnight of the first day.
inline constexpr UtcTime start{1'700'006'400'000};

constexpr SiteId site_of(std::uint16_t centre) { return {static_cast<std::uint16_t>(centre + 1)}; }
constexpr std::uint16_t centre_of(SiteId site) {
  return static_cast<std::uint16_t>(site.value - 1);
}
EstablishmentId hospital_of(std::uint16_t hospital);
/// A kind's protocol; the same as a pathway where the exam is vital.
std::string protocol_for(std::size_t kind, bool vital);

/// Every centre reads for every hospital, all kinds of exams; they arrive made.
Directory make_federation(const std::vector<Centre>& centres, const Rules& rules);
/// The targets that make the room order exams by that discipline.
Rules rules_for(Discipline discipline);
Millis target_of(const Rules& rules, Urgency urgency);

}  // namespace vigie::night
