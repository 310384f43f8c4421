#include "nodes/office/sheets/reader.hpp"

#include <utility>

#include "nodes/office/sheets/formats.hpp"

namespace vigie::sheets {

namespace {

/// What is kept of a sheet that exceeds a limit.
constexpr std::size_t sample_rows = 60, sample_columns = 64, sample_cell_bytes = 128;

}  // namespace

Sheet& WorkbookBuilder::add_sheet(std::string name) {
  end_sheet();
  size_before_sheet_ = size_;
  return book_.sheets.emplace_back(Sheet{std::move(name), {}});
}

/// A sheet beyond a limit may be unrelated, so it must not use up the limits of the others.
void WorkbookBuilder::end_sheet() {
  if (book_.sheets.empty() || !book_.sheets.back().problem) return;
  size_ = size_before_sheet_;
  std::vector<Row> sample;
  for (Row& row : book_.sheets.back().rows) {
    if (row.cells.size() > sample_columns) row.cells.resize(sample_columns);
    for (Cell& cell : row.cells) {
      if (cell.text.size() > sample_cell_bytes) cell = {"…"};
    }
    if (sample.size() < sample_rows) sample.push_back(row);  // a copy has no spare capacity
  }
  book_.sheets.back().rows = std::move(sample);
}

bool WorkbookBuilder::is_sheet_full() const {
  return book_.sheets.back().problem && book_.sheets.back().rows.size() > sample_rows;
}

std::optional<Message> WorkbookBuilder::exceeded_limit(std::uint32_t column,
                                                       const Cell& cell) const {
  const auto over = [](std::size_t limit, const char* english, const char* french) {
    return support::bilingual("more than {0} {1}", "plus de {0} {2}", limit, english, french);
  };
  if (column > columns_max) return over(columns_max, "columns", "colonnes");
  if (cell.text.size() > cell_bytes_max) {
    return over(cell_bytes_max, "bytes in one cell", "octets dans une cellule");
  }
  if (size_.rows > rows_max) return over(rows_max, "rows in the file", "lignes dans le fichier");
  if (size_.cells > cells_max)
    return over(cells_max, "cells in the file", "cellules dans le fichier");
  if (size_.text_bytes <= text_bytes_max) return std::nullopt;
  return over(text_bytes_max >> 20, "MiB of text in the file", "Mio de texte dans le fichier");
}

void WorkbookBuilder::add(std::uint32_t row, std::uint32_t column, Cell cell, bool is_row_hidden) {
  if (has_failed() || is_sheet_full() || is_blank_text(cell.text)) return;
  Sheet& sheet = book_.sheets.back();
  if (sheet.rows.empty() || sheet.rows.back().number != row) {
    ++size_.rows;
    sheet.rows.push_back({row, {}, is_row_hidden});
  }
  std::vector<Cell>& cells = sheet.rows.back().cells;
  size_.cells += column - cells.size();
  size_.text_bytes += cell.text.size();
  if (auto cause = sheet.problem ? std::nullopt : exceeded_limit(column, cell)) {
    if (sheet.name.empty()) return fail(*cause, row, column);  // a CSV file has no other sheet
    sheet.problem = Problem{std::move(*cause), row, column, "", "", sheet.name};
  }
  if (sheet.problem && column > sample_columns) return;
  if (cell.text.contains('\n')) cell.raw = cell.text;
  cells.resize(column);
  cells.back() = std::move(cell);
}

void WorkbookBuilder::fail(Message cause, std::uint32_t row, std::uint32_t column) {
  if (has_failed()) return;
  book_.problem = Problem{std::move(cause), row, column};
  if (!book_.sheets.empty()) book_.problem->sheet = book_.sheets.back().name;
}

Workbook WorkbookBuilder::finish() {
  end_sheet();
  if (has_failed()) book_.sheets.clear();
  return std::move(book_);
}

Workbook read_workbook(std::string_view bytes, const IsHeading& is_heading) {
  if (bytes.empty()) return unreadable({"the file is empty", "le fichier est vide"});
  if (bytes.size() > file_bytes_max) {
    const std::string most = std::to_string(file_bytes_max >> 20);
    return unreadable(
        {"the file is larger than " + most + " MiB", "le fichier dépasse " + most + " Mio"});
  }
  if (bytes.starts_with("\xd0\xcf\x11\xe0")) {
    return unreadable(
        {"the file is an .xls workbook, or has a password; save it as .xlsx or .csv without one",
         "le fichier est un classeur .xls, ou protégé par un mot de passe ; enregistrez-le en "
         ".xlsx ou .csv, sans mot de passe"});
  }
  return bytes.starts_with("PK\x03\x04") ? read_xlsx(bytes) : read_csv(bytes, is_heading);
}

}  // namespace vigie::sheets
