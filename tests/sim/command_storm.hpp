// Users of every role send any command straight to a shared room and a local room. Without nodes
// and a network an entry is cheap, so the long sequences that I24 to I26 need occur in every seed.
#pragma once

#include "tests/sim/safety_rules.hpp"

namespace vigie::sim {

/// Each round starts with empty rooms. Stops at the first violation.
SafetyRules::Counts run_command_storm(World& world, Findings& findings, std::uint64_t seed,
                                      std::int64_t rounds);

}  // namespace vigie::sim
