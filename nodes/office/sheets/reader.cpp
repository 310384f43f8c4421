#include "nodes/office/sheets/reader.hpp"

#include <utility>

#include "nodes/office/sheets/formats.hpp"

namespace vigie::sheets {

Sheet& WorkbookBuilder::add_sheet(std::string name) {
  return book_.sheets.emplace_back(Sheet{std::move(name), {}});
}

void WorkbookBuilder::add(std::uint32_t row, std::uint32_t column, Cell cell) {
  if (has_failed() || cell.text.find_first_not_of(" \t\r\n") == std::string::npos) return;
  const auto exceed = [&](std::size_t limit, const char* english, const char* french) {
    const std::string most = std::to_string(limit);
    fail({"more than " + most + english, "plus de " + most + french}, row, column);
  };
  if (column > columns_max) return exceed(columns_max, " columns", " colonnes");
  if (cell.text.size() > cell_bytes_max) {
    return exceed(cell_bytes_max, " bytes in one cell", " octets dans une cellule");
  }
  text_bytes_ += cell.text.size();
  if (text_bytes_ > text_bytes_max) {
    return exceed(text_bytes_max >> 20, " MiB of text in the file",
                  " Mio de texte dans le fichier");
  }
  std::vector<Row>& rows = book_.sheets.back().rows;
  if (rows.empty() || rows.back().number != row) {
    if (++rows_ > rows_max) return exceed(rows_max, " rows in the file", " lignes dans le fichier");
    rows.push_back({row, {}});
  }
  std::vector<Cell>& cells = rows.back().cells;
  if (cells.size() < column) cells.resize(column);
  cells[column - 1] = std::move(cell);
}

void WorkbookBuilder::fail(Message cause, std::uint32_t row, std::uint32_t column) {
  if (has_failed()) return;
  book_.problem = Problem{std::move(cause), row, column};
  if (!book_.sheets.empty()) book_.problem->sheet = book_.sheets.back().name;
}

Workbook WorkbookBuilder::finish() {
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
