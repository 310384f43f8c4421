#include <sys/mman.h>
#include <unistd.h>
#include <xlsxwriter.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <map>
#include <sstream>

#include "messages/support/text.hpp"
#include "nodes/office/sheets/table.hpp"
#include "nodes/office/sheets/xlsx_cells.hpp"

namespace vigie::sheets {
namespace {

constexpr double line_points = 16;

/// What a cell's format may have.
enum CellStyle : unsigned {
  as_text = 1,
  as_date = 2,
  with_tenths = 4,
  in_bold = 8,
  wrapped = 16,
  at_right = 32,
  ruled = 64,
  shaded = 128,
  enlarged = 256,
  as_header = as_text | in_bold | wrapped | shaded
};

class Formats {
 public:
  explicit Formats(lxw_workbook* book) : book_(book) {}

  lxw_format* with(unsigned cell_style) {
    constexpr std::uint8_t short_local_date = 14;
    lxw_format*& format = formats_[cell_style];
    if (format || cell_style == 0) return format;
    format = workbook_add_format(book_);
    if (cell_style & as_text) format_set_num_format(format, "@");
    if (cell_style & as_date) format_set_num_format_index(format, short_local_date);
    if (cell_style & with_tenths) format_set_num_format(format, "0.0");
    if (cell_style & in_bold) format_set_bold(format);
    if (cell_style & wrapped) format_set_text_wrap(format);
    if (cell_style & wrapped) format_set_align(format, LXW_ALIGN_VERTICAL_CENTER);
    if (cell_style & (at_right | as_date))
      format_set_align(format, cell_style & at_right ? LXW_ALIGN_RIGHT : LXW_ALIGN_LEFT);
    if (cell_style & ruled) format_set_bottom(format, LXW_BORDER_THIN);
    if (cell_style & ruled) format_set_bottom_color(format, 0xC8CCD0);
    if (cell_style & at_right) format_set_indent(format, 1);  // keeps neighbouring headings apart
    if (cell_style & shaded) format_set_bg_color(format, 0xE8ECF0);
    if (cell_style & enlarged) format_set_font_size(format, 13);
    return format;
  }

 private:
  lxw_workbook* book_;
  std::map<unsigned, lxw_format*> formats_;
};

/// A spreadsheet would decode a text such as _x0041_.
std::string escaped(std::string text) {
  for (auto at = text.find("_x"); at != std::string::npos; at = text.find("_x", at + 1)) {
    if (!escape_at(std::string_view(text).substr(at))) continue;
    text.insert(at, "_x005F");
    at += 6;
  }
  return text;
}

/// Spreadsheets do not fit a row's height to merged cells, so it is estimated.
double height_of(const Value& value, std::size_t width) {
  const auto* text = std::get_if<std::string>(&value);
  std::size_t lines = 1, used = 0;
  for (const std::string& word : support::split(text ? *text : "", " ")) {
    if (used > 0 && used + word.size() > width) ++lines, used = 0;
    used += word.size() + 1;
  }
  return line_points * static_cast<double>(lines);
}

/// Writes one table, to be printed on pages that have all its columns.
class SheetWriter {
 public:
  SheetWriter(lxw_worksheet* sheet, const Table& table, Formats& formats)
      : sheet_(sheet), table_(table), formats_(formats) {}

  lxw_error write() {
    constexpr std::uint8_t a4 = 9;
    worksheet_set_paper(sheet_, a4);
    worksheet_set_margins(sheet_, 0.5, 0.5, 0.5, 0.65);  // inches
    worksheet_fit_to_pages(sheet_, 1, 0);
    worksheet_set_footer(sheet_, "&L&A&R&P / &N");
    measure_columns();
    table_.is_document ? write_document() : write_list();
    return error_;
  }

 private:
  struct ColumnLayout {
    std::size_t width = 11;
    bool has_numbers = false;
  };

  bool is_header(lxw_row_t row) const {
    if (!table_.is_document) return row == table_.title_rows;
    return row == 0 || table_.rows[row - 1].size() < 2;
  }

  void measure_columns() {
    for (lxw_row_t row = 0; row < table_.rows.size(); ++row) {
      const std::vector<Value>& cells = table_.rows[row];
      if (table_.is_document && cells.size() < 2) continue;
      columns_.resize(std::max(columns_.size(), cells.size()));
      for (std::size_t i = 0; i < cells.size(); ++i) {
        const auto* text = std::get_if<std::string>(&cells[i]);
        columns_[i].has_numbers |= !text && !std::holds_alternative<std::monostate>(cells[i]);
        if (!text) continue;
        for (const std::string& unbroken : support::split(*text, is_header(row) ? " " : "")) {
          columns_[i].width = std::clamp<std::size_t>(unbroken.size() + 3, columns_[i].width, 50);
        }
      }
    }
    for (lxw_col_t i = 0; const ColumnLayout& column : columns_) {
      // A column without numbers is formatted as text, so that what people add keeps its zeros too.
      worksheet_set_column(sheet_, i, i, static_cast<double>(column.width),
                           column.has_numbers ? nullptr : formats_.with(as_text));
      width_ += columns_[i++].width;
    }
  }

  void write_list() {
    constexpr std::size_t portrait_width_max = 130;
    if (width_ > portrait_width_max) worksheet_set_landscape(sheet_);
    worksheet_gridlines(sheet_, LXW_SHOW_ALL_GRIDLINES);
    worksheet_freeze_panes(sheet_, table_.title_rows + 1, 0);
    worksheet_repeat_rows(sheet_, table_.title_rows, table_.title_rows);
    for (lxw_row_t row = 0; row < table_.rows.size() && !error_; ++row) write_cells(row);
  }

  /// Pages break between sections.
  void write_document() {
    // A wider sheet is reduced more, so that more of its rows fit on a page.
    const double page_points = 7.9 * static_cast<double>(std::max<std::size_t>(width_, 90));
    worksheet_gridlines(sheet_, LXW_HIDE_ALL_GRIDLINES);
    worksheet_ignore_errors(sheet_, LXW_IGNORE_NUMBER_STORED_AS_TEXT, "A1:Z999");
    std::vector<lxw_row_t> breaks;
    double y = 0, page_y = 0, section_y = 0;
    for (lxw_row_t row = 0, section = 0; row < table_.rows.size(); ++row) {
      const std::size_t count = table_.rows[row].size();
      y += count == 1 ? write_paragraph(row, row == section) : write_cells(row);
      if (count == 0) section = row + 1, section_y = y;
      if (y - page_y <= page_points || section_y == page_y) continue;
      breaks.push_back(section);
      page_y = section_y;
    }
    breaks.push_back(0);
    if (breaks.size() > 1) worksheet_set_h_pagebreaks(sheet_, breaks.data());
  }

  /// @return The row's height, like write_cells().
  double write_paragraph(lxw_row_t row, bool is_title) {
    const Value& text = table_.rows[row].front();
    const unsigned cell_style = is_title ? wrapped | in_bold | enlarged : wrapped;
    if (columns_.size() > 1) {
      worksheet_merge_range(sheet_, row, 0, row, static_cast<lxw_col_t>(columns_.size() - 1), "",
                            formats_.with(cell_style));
    }
    write_value(row, 0, text, cell_style);
    const double height =
        is_title ? 1.4 * height_of(text, width_ * 4 / 5) : height_of(text, width_);
    worksheet_set_row(sheet_, row, height, nullptr);
    return height;
  }

  double write_cells(lxw_row_t row) {
    double height = line_points;
    for (lxw_col_t column = 0; const Value& value : table_.rows[row]) {
      unsigned cell_style = is_header(row) ? as_header : 0U;
      if (std::holds_alternative<std::string>(value)) cell_style |= as_text;
      if (column > 0 && (table_.is_document || (cell_style && columns_[column].has_numbers)))
        cell_style |= at_right;
      if (table_.is_document)
        cell_style |= std::holds_alternative<double>(value) ? ruled | with_tenths : ruled;
      if (is_header(row)) height = std::max(height, height_of(value, columns_[column].width - 2));
      write_value(row, column++, value, cell_style);
    }
    if (is_header(row) || table_.is_document) worksheet_set_row(sheet_, row, height, nullptr);
    return height;
  }

  void write_value(lxw_row_t row, lxw_col_t column, const Value& value, unsigned cell_style) {
    if (error_) return;
    lxw_format* format = formats_.with(cell_style);
    if (const auto* text = std::get_if<std::string>(&value)) {
      error_ = worksheet_write_string(sheet_, row, column, escaped(*text).c_str(), format);
    } else if (const auto* whole = std::get_if<std::int64_t>(&value)) {
      error_ = worksheet_write_number(sheet_, row, column, static_cast<double>(*whole), format);
    } else if (const auto* date = std::get_if<Date>(&value)) {
      lxw_datetime day{date->year, date->month, date->day, 0, 0, 0};
      error_ =
          worksheet_write_datetime(sheet_, row, column, &day, formats_.with(cell_style | as_date));
    } else if (const auto* real = std::get_if<double>(&value); real && std::isfinite(*real)) {
      error_ = worksheet_write_number(sheet_, row, column, *real, format);
    } else {
      error_ = worksheet_write_blank(sheet_, row, column, format);
    }
  }

  lxw_worksheet* sheet_;
  const Table& table_;
  Formats& formats_;
  std::vector<ColumnLayout> columns_;
  std::size_t width_ = 0;  ///< of all columns, in characters
  lxw_error error_ = LXW_NO_ERROR;
};

lxw_error add_worksheet(lxw_workbook* book, const Table& table, Formats& formats) {
  if (const lxw_error error = workbook_validate_sheet_name(book, table.name.c_str())) return error;
  lxw_worksheet* sheet = workbook_add_worksheet(book, table.name.c_str());
  return sheet ? SheetWriter(sheet, table, formats).write() : LXW_ERROR_MEMORY_MALLOC_FAILED;
}

Result<std::string> write_workbook_at(const std::string& path, const std::vector<Table>& tables) {
  lxw_workbook* book = workbook_new(path.c_str());
  if (!book) return Error{Errc::io_error, "cannot create a workbook"};
  Formats formats(book);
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
