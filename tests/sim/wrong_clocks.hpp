// Directed runs with wrong wall clocks (decision 17).
#pragma once

#include "tests/sim/simulation.hpp"

namespace vigie::sim {

Outcome cold_start_clocks(const Options& options);
Outcome corrected_clocks(const Options& options);
Outcome clock_alone(const Options& options);

}  // namespace vigie::sim
