// Reads one block into rows. Its findings stay its own until the block is chosen.
#pragma once

#include <cstddef>
#include <deque>
#include <set>
#include <vector>

#include "nodes/office/tables/layout/account.hpp"
#include "nodes/office/tables/layout/blocks.hpp"
#include "nodes/office/tables/layout/day_sequence.hpp"
#include "nodes/office/tables/layout/line_hours.hpp"
#include "nodes/office/tables/review/scope.hpp"

namespace vigie::tables {

/// Its members refer to each other, so it must not move.
struct BlockReading {
  Block block;
  FoundTable table;
  Findings findings;
  CellAccount account{table, findings};
  std::deque<TableRow> rows;  ///< in a roster, one for each reader of each cell
  std::vector<ListedShift> shifts;
};

/// People or hospitals.
void read_items(BlockReading& reading);

struct RosterContext {
  const Directory& directory;
  const CentreClocks& clocks;
  RosterWords& words;
  SiteId stated_centre;  ///< the only one that the user named
  LineHours hours{directory, clocks};
  std::size_t row_count = 0;  ///< of all blocks so far
};

/// What a sheet's name and its titles have stated so far. It passes from one block to the next.
struct SheetContext {
  const sheets::Sheet& sheet;
  DaySequence days;
  Label line = {};  ///< the centre and the hours
  std::set<SiteId> mentioned =
      {};  ///< by a title that may mean something else, as "CHU de Lyon" may
  bool is_in_utc = false;
  bool has_read_record = false;  ///< since the last title with hours
  bool has_guessed_day = false;

  /// @return Whether it states anything.
  bool state(const Label& title);
};

void read_shifts(BlockReading& reading, RosterContext& roster, SheetContext& sheet);

}  // namespace vigie::tables
