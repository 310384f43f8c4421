// A table that was found on a sheet, and its rows. A row reports problems with their place.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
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

/// A cell and its address. False if it is empty.
struct Source {
  static inline const sheets::Cell empty{};
  const sheets::Cell* cell = &empty;
  std::uint32_t row = 0, column = 0;  ///< from 1
  bool is_in_hidden_row = false;

  const std::string& text() const { return cell->text; }
  explicit operator bool() const { return !cell->text.empty(); }
};

Source source_at(const sheets::Row& row, std::uint32_t column);

struct FoundTable {
  TableKind kind = TableKind::people;
  std::string file, sheet;
  std::int64_t serial_of_1970 = 0;
  std::map<std::uint32_t, std::string> headings = {};  ///< by column
  /// From a row above the header with the cells "Période", a first and a last day.
  std::optional<DayRange> period = {};

  /// @param column From 1; 0: none.
  sheets::Problem problem_at(std::uint32_t row, std::uint32_t column, Message cause) const;
};

/// One person, hospital or shift. In a grid, its cells come from several rows of the sheet.
class TableRow {
 public:
  TableRow(const FoundTable& table, std::uint32_t row, Findings& findings)
      : number(row), table_(&table), findings_(&findings) {}

  void set(Column column, const Source& source) { fields_[column] = {source, nullptr}; }
  /// With the text that the cell stands for, such as a date with its year.
  void set(Column column, const Source& source, std::string text);
  void report_to(Findings& findings) { findings_ = &findings; }

  bool has(Column column) const { return fields_.contains(column); }
  Source source(Column column) const { return has(column) ? fields_.at(column).source : Source{}; }
  const FoundTable& table() const { return *table_; }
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
  std::size_t problem_count() const { return findings_->problems.size(); }

  std::uint32_t number;   ///< of its row in the sheet
  std::size_t order = 0;  ///< among the shifts of all files

 private:
  sheets::Problem problem_in(Column column, Message cause) const;

  struct Field {
    Source source;
    std::shared_ptr<const sheets::Cell> completed;
  };

  const FoundTable* table_;
  Findings* findings_;
  std::map<Column, Field> fields_;
};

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
