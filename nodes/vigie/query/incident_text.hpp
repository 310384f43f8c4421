// What `vigie incidents` prints for people.
#pragma once

#include <string>
#include <vector>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// One line for each incident. Undelivered P0 and P1 reports come first, then the centres.
/// @param incidents The reply to QueryKind::incidents.
std::vector<std::string> incident_lines(const Json& incidents);

}  // namespace vigie::cli
