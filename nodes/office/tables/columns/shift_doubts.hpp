// Finds shifts that are valid, but are probably not what their rows were meant to say.
#pragma once

#include <vector>

#include "nodes/office/tables/columns/centre_clocks.hpp"
#include "nodes/office/tables/columns/name_index.hpp"

namespace vigie::tables {

/// A shift that is over or more than a year ahead, or whose length suggests swapped times.
void warn_of_hours(const TableRow& row, const Shift& shift, const CentreClocks& clocks,
                   UtcTime now);
/// A shift at another centre than the one after which its worksheet is named.
void warn_of_sheet_name(const TableRow& row, const Shift& shift, const Directory& directory,
                        const NameIndex& centres);
/// The second half of a night, written under the date of the first half in the row above.
void warn_of_split_night(const TableRow& row, const Shift& shift, const Shift& above,
                         const CentreClocks& clocks);
/// Dates such as 2/1, 2/2 and 2/3, which are days of one month if the month comes first.
void refuse_month_first_dates(const std::vector<TableRow>& rows);

}  // namespace vigie::tables
