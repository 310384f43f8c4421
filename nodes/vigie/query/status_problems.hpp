// What of a federation's status somebody has to look at, and the page that says how.
#pragma once

#include <string>
#include <vector>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

struct StatusProblem {
  std::string what;
  std::string page;  ///< "ops/docs/runbook-rejoin.md"
};

/// @param status As a node answers QueryKind::status. Nothing: all is well.
std::vector<StatusProblem> troubles(const Json& status);

}  // namespace vigie::cli
