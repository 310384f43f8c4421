#include <sys/mman.h>
#include <unistd.h>
#include <xlsxwriter.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <sstream>

#include "nodes/office/sheets/table.hpp"

namespace vigie::sheets {
namespace {

struct Formats {
  lxw_format* text;
  lxw_format* header;
  lxw_format* date;
};

Formats add_formats(lxw_workbook* book) {
  const Formats formats{workbook_add_format(book), workbook_add_format(book),
                        workbook_add_format(book)};
  format_set_num_format(formats.text, "@");
  format_set_num_format(formats.header, "@");
  format_set_bold(formats.header);
  constexpr std::uint8_t short_local_date = 14;
  format_set_num_format_index(formats.date, short_local_date);
  return formats;
}

lxw_error write_value(lxw_worksheet* sheet, lxw_row_t row, lxw_col_t column, const Value& value,
                      lxw_format* text_format, lxw_format* date_format) {
  if (const auto* text = std::get_if<std::string>(&value)) {
    return worksheet_write_string(sheet, row, column, text->c_str(), text_format);
  }
  if (const auto* whole = std::get_if<std::int64_t>(&value)) {
    return worksheet_write_number(sheet, row, column, static_cast<double>(*whole), nullptr);
  }
  if (const auto* date = std::get_if<Date>(&value)) {
    lxw_datetime day{date->year, date->month, date->day, 0, 0, 0};
    return worksheet_write_datetime(sheet, row, column, &day, date_format);
  }
  const auto* real = std::get_if<double>(&value);
  if (!real || !std::isfinite(*real)) return LXW_NO_ERROR;
  return worksheet_write_number(sheet, row, column, *real, nullptr);
}

/// A column without numbers is formatted as text, so that what people add keeps its zeros too.
void lay_out(lxw_worksheet* sheet, const Table& table, const Formats& formats) {
  for (std::size_t column = 0; column < table.rows.at(table.title_rows).size(); ++column) {
    std::size_t width = 10;
    bool is_text = true;
    for (const auto& row : table.rows) {
      if (column >= row.size() || std::holds_alternative<std::monostate>(row[column])) continue;
      const auto* text = std::get_if<std::string>(&row[column]);
      if (text) width = std::max(width, std::min<std::size_t>(text->size(), 48));
      is_text = is_text && text;
    }
    const auto at = static_cast<lxw_col_t>(column);
    worksheet_set_column(sheet, at, at, static_cast<double>(width + 2),
                         is_text ? formats.text : nullptr);
  }
  worksheet_freeze_panes(sheet, table.title_rows + 1, 0);
}

lxw_error add_worksheet(lxw_workbook* book, const Table& table, const Formats& formats) {
  if (const lxw_error error = workbook_validate_sheet_name(book, table.name.c_str())) return error;
  lxw_worksheet* sheet = workbook_add_worksheet(book, table.name.c_str());
  if (!sheet) return LXW_ERROR_MEMORY_MALLOC_FAILED;
  if (table.rows.empty()) return LXW_NO_ERROR;
  lay_out(sheet, table, formats);
  for (lxw_row_t row = 0; row < table.rows.size(); ++row) {
    lxw_format* format = row == table.title_rows ? formats.header : formats.text;
    lxw_col_t column = 0;
    for (const Value& value : table.rows[row]) {
      const lxw_error error = write_value(sheet, row, column++, value, format, formats.date);
      if (error) return error;
    }
  }
  return LXW_NO_ERROR;
}

Result<std::string> write_workbook_at(const std::string& path, const std::vector<Table>& tables) {
  lxw_workbook* book = workbook_new(path.c_str());
  if (!book) return Error{Errc::io_error, "cannot create a workbook"};
  const Formats formats = add_formats(book);
  for (const Table& table : tables) {
    if (const lxw_error error = add_worksheet(book, table, formats)) {
      lxw_workbook_free(book);
      return bad_value("worksheet \"" + table.name + "\": " + lxw_strerror(error));
    }
  }
  if (const lxw_error error = workbook_close(book)) {
    return Error{Errc::io_error, std::string("cannot write the workbook: ") + lxw_strerror(error)};
  }
  std::ostringstream bytes;
  bytes << std::ifstream(path, std::ios::binary).rdbuf();
  return std::move(bytes).str();
}

}  // namespace

Result<std::string> write_xlsx(const std::vector<Table>& tables) {
  const int file = ::memfd_create("workbook", MFD_CLOEXEC);  // the library writes only to a path
  if (file < 0) return Error{Errc::io_error, "cannot create a file in memory for the workbook"};
  auto bytes = write_workbook_at("/proc/self/fd/" + std::to_string(file), tables);
  ::close(file);
  return bytes;
}

}  // namespace vigie::sheets
