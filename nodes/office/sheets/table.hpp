// A table to be written as CSV or XLSX. A text cell stays text in a spreadsheet: it keeps its
// leading zeros and is never evaluated as a formula.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "messages/types/base/reason.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::sheets {

/// A day that a spreadsheet can sort and format as a date.
struct Date {
  int year = 1970, month = 1, day = 1;
  auto operator<=>(const Date&) const = default;
};

/// Empty, UTF-8 text, a number or a date.
using Value = std::variant<std::monostate, std::string, std::int64_t, double, Date>;

struct Table {
  std::string name;  ///< of its worksheet: at most 31 characters, and none of []:*?/ or backslash
  std::vector<std::vector<Value>> rows;  ///< the first after the titles is the header
  std::uint32_t title_rows = 0;
  /// For reading and printing: empty rows separate sections, each of which begins with its title.
  /// A row of one cell is a paragraph, and each run of longer rows begins with a header.
  bool is_document = false;
};

enum class Format : std::uint8_t { csv, xlsx };
/// By the extension, in any case. Nothing: it is neither .csv nor .xlsx.
std::optional<Format> format_of(std::string_view file_name);

enum class CsvStyle : std::uint8_t {
  french,   ///< for a spreadsheet: byte-order mark, semicolons, decimal commas
  english,  ///< for a spreadsheet: byte-order mark, commas
  plain     ///< for R or pandas: RFC 4180; only text that would be a formula gets an apostrophe
};

/// An apostrophe precedes text that a spreadsheet would read as a number, a date or a formula.
std::string write_csv(const Table& table, CsvStyle style);
/// Removes the apostrophes that write_csv() added to a cell.
std::string without_text_marks(std::string_view cell);

/// The bytes of a workbook with one worksheet for each table. Uses temporary files.
/// @errors Errc::bad_value: a name, a text or a table that XLSX cannot hold. Errc::io_error.
Result<std::string> write_xlsx(const std::vector<Table>& tables);

/// A file for people who read `language`. A CSV file holds only one table. @errors as write_xlsx().
Result<std::string> write_tables(const std::vector<Table>& tables, Format format,
                                 Language language);

}  // namespace vigie::sheets
