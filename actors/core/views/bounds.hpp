// How full the tables of bounds.inc are that refuse new rows at their bound.
#pragma once

#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/incidents.hpp"

namespace vigie::views {

std::vector<replies::TableUse> table_uses(const View& v);

/// Those that have reached the share at which they are a problem.
std::vector<replies::TableUse> filling_tables(const View& v);

}  // namespace vigie::views
