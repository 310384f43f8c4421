// Divides a sheet into blocks: tables that the user can choose one by one. Every cell of a sheet
// with a header belongs to exactly one part of one block.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "nodes/office/tables/layout/roster_words.hpp"

namespace vigie::tables {

using SheetRows = std::span<const sheets::Row>;

/// One header, with the titles above it and the rows below it.
struct BlockPart {
  TableKind kind = TableKind::shifts;
  bool has_days_across = false;
  SheetRows titles = {}, header = {}, body = {};
  std::uint32_t left = 1, right = sheets::columns_max;  ///< less, if tables stand side by side
  bool borrows_header = false;                          ///< from the part above

  /// Those of its columns that are not empty.
  std::vector<Source> cells_in(SheetRows rows) const;
  std::vector<Source> cells() const;
};

/// Several parts where a header is repeated, such as for each week.
struct Block {
  std::vector<BlockPart> parts;
  std::set<Term> terms = {};                 ///< of its titles
  std::set<std::string> unknown_words = {};  ///< likewise
};

/// @param rows Tidied, and none of them empty.
/// @param expects_shifts Without it, only lists with known headings are found.
std::vector<Block> find_blocks(SheetRows rows, RosterWords& words, bool expects_shifts);

/// The texts of some cells, as one title or heading.
std::string joined_text(const std::vector<Source>& cells);

}  // namespace vigie::tables
