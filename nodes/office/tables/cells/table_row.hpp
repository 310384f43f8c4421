// A sheet whose header was recognised, and its rows. A row reports problems with their place.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "nodes/office/sheets/reader.hpp"
#include "nodes/office/tables/cells/dates.hpp"
#include "nodes/office/tables/cells/headings.hpp"
#include "nodes/office/tables/cells/words.hpp"

namespace vigie::tables {

struct Findings {
  std::vector<sheets::Problem> problems;  ///< any of them stops the import
  std::vector<sheets::Problem> warnings;
};

struct FoundTable {
  TableKind kind = TableKind::people;
  std::string file;
  sheets::Sheet sheet;  ///< the rows below the header, their texts tidied
  sheets::Row header;
  std::map<Column, std::uint32_t> columns;  ///< from 1
  /// From a row above the header with the cells "Période", a first and a last day.
  std::optional<DayRange> period = {};

  bool has(Column column) const { return columns.contains(column); }
  /// @param column From 1; 0: none.
  sheets::Problem problem_at(std::uint32_t row, std::uint32_t column, Message cause) const;
};

/// Finds the header among the first rows, and which table it begins. Nothing: there is none.
std::optional<FoundTable> find_table(const std::string& file, sheets::Sheet sheet,
                                     bool expects_shifts);
/// Reports columns that are unknown or given twice, and cells that are struck through or lack a
/// heading or a value.
/// @return False: the header has a problem, so the rows cannot be read.
bool check_layout(const FoundTable& table, Findings& findings);

class TableRow {
 public:
  TableRow(const FoundTable& table, const sheets::Row& row, Findings& findings)
      : table_(table), row_(row), findings_(findings) {}

  const FoundTable& table() const { return table_; }
  /// Empty also if the table has no such column.
  const std::string& text(Column column) const { return cell(column).text; }
  const sheets::Cell& cell(Column column) const;
  DateTime date_time(Column column) const;
  /// "12", with the file and sheet if `from` is in another table.
  std::string number_for(const TableRow& from) const;

  /// If the table has no such column, the message says so.
  void refuse(Column column, Message cause) const;
  /// For a cause that quotes the cell's text as its only {}.
  void refuse(Column column, std::string_view english, std::string_view french) const;
  void warn(Column column, Message cause) const;
  /// Of the whole import so far: compare two to learn whether a step has refused anything.
  std::size_t problem_count() const { return findings_.problems.size(); }

 private:
  sheets::Problem problem_in(Column column, Message cause) const;

  const FoundTable& table_;
  const sheets::Row& row_;
  Findings& findings_;
};

/// The rows of all tables of one kind.
std::vector<TableRow> rows_of(const std::vector<FoundTable>& tables, TableKind kind,
                              Findings& findings);

// Readers of single cells. Each refuses the cell in its row if it cannot read it.

/// The column `rpps` or `finess`, with the leading zeros that a spreadsheet has dropped. Empty: the
/// cell is. Nothing: it was refused.
std::optional<std::string> register_number_in(const TableRow& row, Column column);
/// For a number that the directory does not have yet.
void warn_of_check_digit(const TableRow& row, Column column, const std::string& number);

/// Refuses a text that is too long, or whose accents were garbled.
bool check_text(const TableRow& row, Column column, const std::string& text, std::size_t bytes_max);
/// With the given name first, where that has a column of its own.
std::string person_name_in(const TableRow& row);
/// Midnight UTC of the cell's date, as the directory stores dates; 0: empty, or refused.
UtcTime date_in(const TableRow& row, Column column);

}  // namespace vigie::tables
