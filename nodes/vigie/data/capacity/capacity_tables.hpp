// The result of `vigie capacity` for a spreadsheet.
#pragma once

#include <vector>

#include "nodes/office/sheets/table.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// The tables `hours`, `nights` and `urgencies`. A column is named after its key in the JSON, such
/// as `wait_minutes_low`.
std::vector<sheets::Table> capacity_tables(const replies::CapacityPlan& plan);

}  // namespace vigie::cli
