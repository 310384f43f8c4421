// Tells a grid's records from its titles and totals, and completes their known columns.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "nodes/office/tables/layout/block_reading.hpp"
#include "nodes/office/tables/layout/grid.hpp"

namespace vigie::tables {

class RecordReader {
 public:
  /// Reads the part's titles.
  RecordReader(const BlockPart& part, const Grid& grid, BlockReading& reading, RosterWords& words,
               SheetContext& sheet);

  /// Call it for each record in order. Nothing: the record has no shifts, or its day was refused.
  std::optional<TableRow> read(std::size_t record);

 private:
  void read_title(const std::vector<Source>& cells, bool is_above_header);
  bool read_period(const std::vector<Source>& cells);
  bool is_record(std::size_t record, bool can_continue) const;
  void continue_previous(TableRow& row, const TableRow& previous);
  bool complete_day(TableRow& row, Column column);

  const Grid& grid_;
  BlockReading& reading_;
  RosterWords& words_;
  SheetContext& sheet_;
  std::optional<TableRow> previous_;
};

}  // namespace vigie::tables
