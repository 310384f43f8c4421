// Checks the roster that an import would leave, and lays it out as a calendar. A finding is only a
// warning: the roster is valid, but may not be what the office meant.
#pragma once

#include <set>

#include "nodes/office/tables/review/replaced_periods.hpp"

namespace vigie::tables {

struct RosterChange {
  ListedShifts listed;  ///< in the files
  std::set<Shift> added, removed;
};

/// Adds warnings, and sets `plan.gaps` and `plan.calendar`. `plan.directory` has the new roster.
void review_roster(const RosterChange& change, const ImportOptions& options,
                   const CentreClocks& clocks, ImportPlan& plan);

/// After an import of people: warns of those whose shifts it leaves without a valid privilege.
void review_privileges(const Directory& before, const Directory& after, UtcTime now,
                       Findings& findings);

}  // namespace vigie::tables
