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
inline constexpr std::size_t columns_max = 64;
inline constexpr std::size_t cell_bytes_max = 4096;
inline constexpr std::size_t sheets_max = 64;

struct Cell {
  std::string text;  ///< UTF-8; of a number, its digits
  /// Only in a workbook, which also stores dates and times as numbers of days.
  std::optional<double> number = {};
  bool is_error = false;   ///< a formula failed, such as with #REF!, or has no saved value
  bool is_struck = false;  ///< its text, or a part of it, is struck through
};

struct Row {
  std::uint32_t number = 0;  ///< from 1
  std::vector<Cell> cells;   ///< up to the last that is not empty
};

struct Sheet {
  std::string name;                     ///< empty for a CSV file
  std::vector<Row> rows;                ///< those that are not empty
  std::int64_t serial_of_1970 = 25569;  ///< the number with which it stores 1 January 1970
};

struct Workbook {
  std::vector<Sheet> sheets;       ///< those that are not hidden
  std::optional<Problem> problem;  ///< the file cannot be read, and `sheets` is empty
};

/// Whether the caller knows a column of that name. The separator of a CSV file is the one that
/// gives a line with most such names.
using IsHeading = std::function<bool(std::string_view)>;

Workbook read_workbook(std::string_view bytes, const IsHeading& is_heading);

}  // namespace vigie::sheets
