// Directed runs: one fault each, held until its target is met or missed. Random runs meet the same
// faults, but with little data and for too short a time to measure them.
#pragma once

#include <string_view>
#include <vector>

#include "tests/sim/simulation.hpp"

namespace vigie::sim {

struct DirectedRun {
  std::string_view name;
  std::vector<std::string_view> profiles;  ///< the timing profiles that its target applies to
  Outcome (*run)(const Options& options);
};

const std::vector<DirectedRun>& directed_runs();

// directed_return.cpp
Outcome stored_change(const Options& options);
Outcome replay_behind_backlog(const Options& options);
Outcome replay_to_thin_leader(const Options& options);
Outcome replaced_preliminary(const Options& options);
Outcome flapping_link(const Options& options);
Outcome thin_return(const Options& options);
Outcome phoned_in_cut(const Options& options);
Outcome restored_copy(const Options& options);

}  // namespace vigie::sim
