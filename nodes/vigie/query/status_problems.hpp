// Interprets a node's status reply: what is wrong, and which runbook covers it. `status` and
// `doctor` share these functions, so they agree.
//
// A node of an older release does not say which centres are in service. Its leader and the rows'
// modes stand in for that.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/status.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

struct StatusProblem {
  std::string what;
  std::string page;  ///< "ops/docs/runbook-rejoin.md"
};

/// True if the centre that answered is in service.
bool is_in_service(const replies::Status& status);
/// As far as the centre that answered knows.
bool is_in_service(const replies::CentreStatus& centre);

/// The centre awaits a confirmation, or has a local room or stored messages.
bool has_local_work(const replies::LocalRoom& local);
/// Its state and contents, to follow the centre's name. Empty without local work.
std::string local_work_summary(const replies::LocalRoom& local);
/// What to do about it. Every command prints this text.
StatusProblem explain(const replies::Outstanding& row);

/// What needs action now. Empty if all is well.
/// @param is_served_elsewhere Another centre has said that it is in service.
std::vector<StatusProblem> troubles(const replies::Status& status,
                                    bool is_served_elsewhere = false);
/// What is worth knowing but leaves the exit code at 0, such as a relayed link.
std::vector<StatusProblem> warnings(const replies::Status& status);

/// The exit code of `status --check`: 0 healthy, 75 degraded, 69 no service.
int health_code(const replies::Status& status);

/// "700 ms", "35 s", "12 min", "5 h", "400 days": rounded down, and at least 2 of its unit.
std::string duration_text(Millis span);

}  // namespace vigie::cli
