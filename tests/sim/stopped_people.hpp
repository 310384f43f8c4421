// The liveness mode. At a random moment of a command storm with the default rules, one person, one
// role, one hospital or everybody stops for good, and stays logged in. The others go on for more
// than three hours, and an EscalationCheck watches each room.
#pragma once

#include "tests/sim/simulation.hpp"

namespace vigie::sim {

/// Uses Options::seed, `hidden_wait` and `trace`.
Outcome run_with_stopped_people(const Options& options);

}  // namespace vigie::sim
