// The hours of a roster's row, from its centre's local time to UTC.
#pragma once

#include <vector>

#include "nodes/office/tables/cells/table_row.hpp"
#include "nodes/office/tables/columns/centre_clocks.hpp"

namespace vigie::tables {

/// The column that says when the row's shift begins.
Column start_column(const TableRow& row);
/// The column that has the date of the start.
Column start_date_column(const TableRow& row);

/// An end without a date that is not later than the start is on the next day.
/// @param shift Its person and its centre; without a centre, the cells are only checked.
/// @return One shift. Two for a guard of 24 hours on the clock that lasts 25, because no shift may.
/// None: the row was refused.
std::vector<Shift> shifts_in(const TableRow& row, Shift shift, const CentreClocks& clocks,
                             bool is_in_utc);

}  // namespace vigie::tables
