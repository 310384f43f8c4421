// What `vigie incidents` prints for people.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/incidents.hpp"
#include "messages/replies/status.hpp"

namespace vigie::cli {

/// One line for each incident. Undelivered P0 and P1 reports come first, then the problems.
std::vector<std::string> incident_lines(const replies::Incidents& incidents,
                                        replies::Status status);

}  // namespace vigie::cli
