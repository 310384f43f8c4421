// Warnings about a shift that is valid, but is probably not what its row was meant to say.
#pragma once

#include "nodes/tables/columns/centre_clocks.hpp"
#include "nodes/tables/columns/name_index.hpp"

namespace vigie::tables {

/// A shift that is over or more than a year ahead, or whose length suggests swapped times.
void warn_of_hours(const TableRow& row, const Shift& shift, const CentreClocks& clocks,
                   UtcTime now);
/// A shift at another centre than the one after which its worksheet is named.
void warn_of_sheet_name(const TableRow& row, const Shift& shift, const Directory& directory,
                        const NameIndex& centres);

}  // namespace vigie::tables
