// A part of a roster as records and fields. A record is a row, or a column if the days run across.
// Its fields are known columns, such as the date, and guard lines, which hold readers. A list is
// thus a grid with one line.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "nodes/office/tables/layout/account.hpp"
#include "nodes/office/tables/layout/blocks.hpp"

namespace vigie::tables {

struct GridField {
  std::size_t index = 0;
  std::vector<Source> headings;  ///< the outermost first
  std::string heading;
  Label label;
  std::optional<Column> column;  ///< that its heading names
  /// How many of its cells are of each kind.
  std::size_t filled = 0, readers = 0, dates = 0, day_numbers = 0, weekdays = 0;
};

class Grid {
 public:
  /// Records the headings that it uses, and warns of the fields that it ignores.
  Grid(const BlockPart& part, RosterWords& words, CellAccount& account);

  std::size_t record_count() const { return records_; }
  /// Those that are not empty.
  std::vector<Source> cells(std::size_t record) const;
  /// Empty also if there is no such field.
  Source at(std::size_t record, Column column) const;
  /// The cell, or the merged cell that covers it.
  Source at(std::size_t record, const GridField& field) const {
    return cell(levels_ + record, field.index, true);
  }
  /// Whether no empty row precedes it.
  bool is_adjacent(std::size_t record) const;

  std::map<Column, GridField> known;  ///< with `name` if the part is a list
  std::vector<GridField> lines;
  std::vector<GridField> labels;  ///< whose cells name a record's line, such as "Nuit"

 private:
  Source cell(std::size_t position, std::size_t field, bool follows_merges = false) const;
  void measure_across();
  GridField describe(std::size_t index, std::vector<Source>& inherited) const;
  void find_known(std::vector<GridField>& fields);
  void find_lines(std::vector<GridField>& fields);
  bool is_line(const GridField& field, bool is_apart) const;
  bool holds_labels(const GridField& field) const;
  void use_heading(const Source& source);
  void ignore(const GridField& field);

  const BlockPart& part_;
  RosterWords& words_;
  CellAccount& account_;
  std::vector<const sheets::Row*> rows_;  ///< null: empty rows between two lines
  std::size_t levels_ = 0;                ///< of headings, before the first record
  std::size_t records_ = 0, fields_ = 0;
};

}  // namespace vigie::tables
