// Reads a CSV or XLSX file that may come from anybody into rows of cells. The content decides on
// the format, not the file's name. Formulas are never evaluated: a cell has the value that was
// saved.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/office/sheets/problem.hpp"

namespace vigie::sheets {

inline constexpr std::size_t file_bytes_max = 8 * 1024 * 1024;
inline constexpr std::size_t unpacked_bytes_max = 32 * 1024 * 1024;  ///< of a workbook
inline constexpr std::size_t text_bytes_max = 16 * 1024 * 1024;      ///< of all cells of a workbook
inline constexpr std::size_t rows_max = 40'000;                      ///< of a file; not empty ones
inline constexpr std::size_t columns_max = 400;      ///< a year, with one day in each column
inline constexpr std::size_t cells_max = 1'500'000;  ///< of a file, with the gaps in its rows
inline constexpr std::size_t cell_bytes_max = 4096;
inline constexpr std::size_t sheets_max = 64;
inline constexpr std::size_t notes_max = 400;  ///< of a sheet

struct Cell {
  std::string text;  ///< UTF-8; a date or a time of a workbook as in "2027-01-11 18:00"
  /// Only in a workbook, which also stores dates and times as numbers of days.
  std::optional<double> number = {};
  bool is_error = false;   ///< a formula failed, such as with #REF!, or has no saved value
  bool is_struck = false;  ///< its text, or a part of it, is struck through
  bool is_hidden = false;  ///< by its column, its format or a merged cell that covers it
  bool is_copy = false;    ///< of a cell above, which is merged down to this row
  std::uint32_t span = 1;  ///< the columns over which it is merged
  std::string raw = {};    ///< a copy of a text that has line breaks, for callers that tidy `text`
};

struct Row {
  std::uint32_t number = 0;  ///< from 1
  std::vector<Cell> cells;   ///< up to the last that is not empty
  bool is_hidden = false;
};

/// A comment that is attached to a cell.
struct Note {
  std::uint32_t row = 0, column = 0;
  std::string text;
};

struct Sheet {
  std::string name;                     ///< empty for a CSV file
  std::vector<Row> rows;                ///< those that are not empty
  std::int64_t serial_of_1970 = 25569;  ///< the number with which it stores 1 January 1970
  bool is_hidden = false;               ///< it was not read, and has no rows
  bool is_filtered = false;  ///< a filter is in force, so a hidden row may still be meant
  /// It exceeds a limit, and `rows` has only enough to tell whether the caller needs this sheet.
  std::optional<Problem> problem = {};
  std::vector<Note> notes = {};  ///< the first notes_max
};

struct Workbook {
  std::vector<Sheet> sheets;
  std::optional<Problem> problem;  ///< the file cannot be read, and `sheets` is empty
};

/// Whether the caller knows a column of that name. The separator of a CSV file is the one that
/// gives a line with most such names, or else the one that most lines contain.
using IsHeading = std::function<bool(std::string_view)>;

Workbook read_workbook(std::string_view bytes, const IsHeading& is_heading);

}  // namespace vigie::sheets
