// Interprets a node's status reply: what is wrong, and which runbook covers it. `status` and
// `doctor` share these functions, so they agree.
//
// A node of an older release does not say which centres are in service. Its leader and the rows'
// modes stand in for that.
#pragma once

#include <string>
#include <vector>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

struct StatusProblem {
  std::string what;
  std::string page;  ///< "ops/docs/runbook-rejoin.md"
};

/// True if the centre that answered is in service. @param status The reply to QueryKind::status.
bool is_in_service(const Json& status);
/// Why the centre of a row is out of service, as `service_problem` names it; empty if it is in
/// service.
std::string service_problem(const Json& row);

/// What needs action now. Empty if all is well.
std::vector<StatusProblem> troubles(const Json& status);
/// What is worth knowing but leaves the exit code at 0, such as a relayed link.
std::vector<StatusProblem> warnings(const Json& status);

/// The exit code of `status --check`: 0 healthy, 75 degraded, 69 no service.
int health_code(const Json& status);

/// "700 ms", "35 s", "12 min", "5 h", "400 days": rounded down, and at least 2 of its unit.
std::string duration_text(Millis span);

}  // namespace vigie::cli
