// Guard hours for which a roster has no reader. The hospitals' calendars say which hours are guard,
// and the agreements say which group reads then.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "nodes/office/tables/columns/centre_clocks.hpp"

namespace vigie::tables {

struct Interval {
  UtcTime from, until;  ///< `until` is excluded
};

/// Sorted, with those that touch or overlap made one.
std::vector<Interval> merged_intervals(std::vector<Interval> intervals);

struct Gaps {
  SiteId centre;              ///< whose clock shows the hours
  bool is_of_centre = false;  ///< only that centre is empty, at hours that it usually staffs
  std::string group;          ///< else the group without a reader; empty: the federation
  std::vector<Interval> hours;
};

/// A reader counts only while a privilege is valid. Hours before `now`, and beyond the calendars'
/// horizon, are not checked.
/// @param centres Not empty. Each is also compared with its own other days.
/// @param checked As merged_intervals() returns them.
std::vector<Gaps> find_gaps(const Directory& directory, const CentreClocks& clocks,
                            const std::set<SiteId>& centres, const std::vector<Interval>& checked,
                            UtcTime now);

/// One for each gap, or one for all if they are many.
std::vector<sheets::Message> gap_warnings(const Gaps& gaps, const Directory& directory,
                                          const CentreClocks& clocks);

}  // namespace vigie::tables
