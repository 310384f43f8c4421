// Which centres a roster import covers, and which of its removals need the user's consent
// (ops/docs/roster-import.md).
#pragma once

#include <map>
#include <set>
#include <vector>

#include "nodes/office/tables/cells/table_row.hpp"
#include "nodes/office/tables/columns/centre_clocks.hpp"
#include "nodes/office/tables/review/import_plan.hpp"

namespace vigie::tables {

struct ListedShift {
  Shift shift;
  const TableRow* row = nullptr;
  bool is_at_home = false;   ///< nothing names its centre, which is therefore the reader's own
  SiteId title_centre = {};  ///< that its table states
};

/// The centres whose shifts the files replace; rows at any other centre only add. Moves the rows
/// of a visiting reader to the centre of their table.
/// @param named By the user. Empty: the files decide.
std::set<SiteId> settle_centres(std::vector<ListedShift>& listed, const std::set<SiteId>& named,
                                const Directory& directory, const CentreClocks& clocks,
                                const ImportOptions& options);

/// What an import does to one centre's published shifts in the replaced period.
struct CentreLoss {
  std::size_t published = 0, removed = 0;
  std::size_t outside = 0;  ///< removed, on days that nobody stated and that the files do not reach
  std::map<LocalTime, int> net_by_night;  ///< removed less added

  /// For those outside; for all if a fifth get no successor, or if most are exchanged.
  void ask_consent(const Site& centre, ImportPlan& plan) const;
};

}  // namespace vigie::tables
