#include "nodes/office/tables/cells/table_row.hpp"

#include <algorithm>
#include <utility>

#include "config/settings/values.hpp"
#include "nodes/office/sheets/table.hpp"

namespace vigie::tables {
namespace {

constexpr std::size_t rows_above_header_max = 50;

using ColumnPlaces = std::map<Column, std::uint32_t>;

ColumnPlaces columns_in(const sheets::Row& row, TableKind kind) {
  ColumnPlaces columns;
  for (std::uint32_t i = 0; i < row.cells.size(); ++i) {
    if (const auto column = column_named(kind, row.cells[i].text)) columns.emplace(*column, i + 1);
  }
  return columns;
}

/// The tables share many headings, so a few that only one has decide first.
std::size_t header_score(const sheets::Row& row, TableKind kind, bool expects_shifts) {
  const ColumnPlaces columns = columns_in(row, kind);
  const auto has = [&](Column column) { return columns.contains(column); };
  const auto ranked = [&](std::size_t rank) { return rank * sheets::columns_max + columns.size(); };
  if (columns.size() < 2) return 0;
  if (kind == TableKind::hospitals) {
    const bool is_numbered = has(Column::finess) || has(Column::code) || has(Column::entity);
    const bool names_people = columns_in(row, TableKind::people).contains(Column::name);
    return is_numbered || (has(Column::hospital_name) && !names_people) ? ranked(0) : 0;
  }
  if (!has(Column::name) && !has(Column::rpps)) return 0;
  if (kind == TableKind::shifts) {
    return has(Column::start) || has(Column::hours) || has(Column::end) ? ranked(2) : 0;
  }
  // A list of people may have a start and an end too, such as those of a contract.
  if (has(Column::privileges) && !expects_shifts) return ranked(3);
  return ranked(has(Column::rpps) || has(Column::roles) ? 1 : 0);
}

bool repeats_header(const sheets::Row& row, const sheets::Row& header) {
  return std::ranges::equal(row.cells, header.cells, {}, &sheets::Cell::text, &sheets::Cell::text);
}

/// A CSV export that was saved again as a workbook still has its apostrophes.
void remove_text_marks(std::vector<sheets::Row>& rows) {
  for (sheets::Row& row : rows) {
    for (sheets::Cell& cell : row.cells) {
      const bool is_marked = cell.text.starts_with('\'') &&
                             cell.text.find_first_of("0123456789=+@") != std::string::npos;
      if (is_marked) cell.text = sheets::without_text_marks(cell.text);
    }
  }
}

void tidy_rows(std::vector<sheets::Row>& rows) {
  for (sheets::Row& row : rows) {
    for (sheets::Cell& cell : row.cells) cell.text = tidied(cell.text);
    while (!row.cells.empty() && row.cells.back().text.empty()) row.cells.pop_back();
  }
  std::erase_if(rows, [](const sheets::Row& row) { return row.cells.empty(); });
}

std::optional<DayRange> period_in(const sheets::Row& row, std::int64_t serial_of_1970) {
  if (row.cells.size() != 3 || !is_listed(folded(row.cells[0].text), "periode|period")) return {};
  const DateTime first = date_time_in(row.cells[1], serial_of_1970);
  const DateTime last = date_time_in(row.cells[2], serial_of_1970);
  if (!first.day || !last.day) return {};
  return DayRange{*first.day, *last.day};
}

void warn_of_struck_cell(const FoundTable& table, const sheets::Row& row, Findings& findings) {
  const auto struck = std::ranges::find_if(row.cells, &sheets::Cell::is_struck);
  if (struck == row.cells.end()) return;
  findings.warnings.push_back(table.problem_at(
      row.number, static_cast<std::uint32_t>(struck - row.cells.begin() + 1),
      bilingual(
          "\"{}\" is struck through, but counts like any other text; delete what no longer applies",
          "« {} » est barré, mais compte comme tout autre texte ; effacez ce qui ne vaut plus",
          excerpt(struck->text))));
}

bool check_header(const FoundTable& table, Findings& findings) {
  bool is_sound = true;
  for (std::uint32_t at = 1; at <= table.header.cells.size(); ++at) {
    const std::string& heading = table.header.cells[at - 1].text;
    const auto column = column_named(table.kind, heading);
    if (!column && !heading.empty()) {
      findings.warnings.push_back(table.problem_at(
          table.header.number, at, {"unknown column: ignored", "colonne inconnue : ignorée"}));
    } else if (column && table.columns.at(*column) != at) {
      is_sound = false;
      findings.problems.push_back(table.problem_at(
          table.header.number, at,
          bilingual("this column means the same as column {}; rename or remove one",
                    "cette colonne a le même sens que la colonne {} ; renommez ou supprimez l'une "
                    "des deux",
                    sheets::column_letters(table.columns.at(*column)))));
    }
  }
  return is_sound;
}

/// Without a spreadsheet's separators of thousands, and without decimals that are zero.
std::string bare_digits(std::string text) {
  for (const std::string_view zeros : {".0", ",0", ".00", ",00"}) {
    if (text.ends_with(zeros)) text.resize(text.size() - zeros.size());
  }
  std::erase_if(text, [](char c) { return c == ' ' || c == '.' || c == ',' || c == '\''; });
  for (char& c : text) c = c == 'a' ? 'A' : c == 'b' ? 'B' : c;
  return text;
}

/// True for "99900070014E+10", but not for "999E+10". @param exponent The position of the E.
bool has_every_digit(const std::string& digits, std::size_t exponent) {
  const std::string power = std::to_string(exponent - 1), written = digits.substr(exponent + 2);
  return written == power || written == '0' + power;
}

}  // namespace

sheets::Problem FoundTable::problem_at(std::uint32_t row, std::uint32_t column,
                                       Message cause) const {
  const bool has_heading = column > 0 && column <= header.cells.size();
  return {std::move(cause),
          row,
          column,
          has_heading ? excerpt(header.cells[column - 1].text) : "",
          file,
          sheet.name};
}

std::optional<FoundTable> find_table(const std::string& file, sheets::Sheet sheet,
                                     bool expects_shifts) {
  std::vector<sheets::Row>& rows = sheet.rows;
  if (!sheet.name.empty()) remove_text_marks(rows);  // the CSV reader has done so
  tidy_rows(rows);
  FoundTable table;
  std::size_t best = 0;
  for (std::size_t i = 0; i < std::min(rows.size(), rows_above_header_max); ++i) {
    for (const TableKind kind : {TableKind::hospitals, TableKind::people, TableKind::shifts}) {
      const std::size_t score = header_score(rows[i], kind, expects_shifts);
      if (score <= best) continue;
      best = score;
      table = {kind, file, {}, rows[i], columns_in(rows[i], kind)};
    }
  }
  if (best == 0) return std::nullopt;
  for (std::size_t i = 0; rows[i].number < table.header.number && !table.period; ++i) {
    table.period = period_in(rows[i], sheet.serial_of_1970);
  }
  std::erase_if(rows, [&](const sheets::Row& row) {
    return row.number < table.header.number || repeats_header(row, table.header);
  });
  table.sheet = std::move(sheet);
  return table;
}

bool check_layout(const FoundTable& table, Findings& findings) {
  if (!check_header(table, findings)) return false;
  const bool is_csv = table.sheet.name.empty();
  for (const sheets::Row& row : table.sheet.rows) {
    warn_of_struck_cell(table, row, findings);
    const auto width = static_cast<std::uint32_t>(row.cells.size());
    if (is_csv && width > table.header.cells.size()) {
      findings.problems.push_back(table.problem_at(
          row.number, width,
          {"the row has more cells than the header; put a cell that contains the separator in "
           "quotation marks",
           "la ligne a plus de cellules que l'en-tête ; mettez entre guillemets une cellule qui "
           "contient le séparateur"}));
    }
    for (const auto& [column, at] : table.columns) {
      if (at > width) continue;
      const sheets::Cell& cell = row.cells[at - 1];
      if (!cell.is_error && !is_listed(cell.text, "#N/A|#REF!|#NAME?|#NOM?|#VALUE!|#VALEUR!")) {
        continue;
      }
      findings.problems.push_back(table.problem_at(
          row.number, at,
          {"a formula has failed or has no saved value; correct it and save the file again",
           "une formule est en erreur ou sans valeur enregistrée ; corrigez-la et réenregistrez"}));
    }
  }
  return true;
}

const sheets::Cell& TableRow::cell(Column column) const {
  static const sheets::Cell empty;
  const auto at = table_.columns.find(column);
  if (at == table_.columns.end() || at->second > row_.cells.size()) return empty;
  return row_.cells[at->second - 1];
}

DateTime TableRow::date_time(Column column) const {
  if (text(column).empty()) return {};
  DateTime found = date_time_in(cell(column), table_.sheet.serial_of_1970);
  if (found.fault) refuse(column, *found.fault);
  return found;
}

std::string TableRow::number_for(const TableRow& from) const {
  const std::string number = std::to_string(row_.number);
  if (&from.table_ == &table_) return number;
  return number + " (" + table_.file + (table_.sheet.name.empty() ? "" : ", ") + table_.sheet.name +
         ')';
}

sheets::Problem TableRow::problem_in(Column column, Message cause) const {
  const auto at = table_.columns.find(column);
  return table_.problem_at(row_.number, at == table_.columns.end() ? 0 : at->second,
                           std::move(cause));
}

void TableRow::refuse(Column column, Message cause) const {
  if (!table_.has(column)) {
    cause.english += "; add the column \"" + heading_of(column).english + '"';
    cause.french += " ; ajoutez la colonne « " + heading_of(column).french + " »";
  }
  findings_.problems.push_back(problem_in(column, std::move(cause)));
}

void TableRow::refuse(Column column, std::string_view english, std::string_view french) const {
  refuse(column, bilingual(english, french, excerpt(text(column))));
}

void TableRow::warn(Column column, Message cause) const {
  findings_.warnings.push_back(problem_in(column, std::move(cause)));
}

std::vector<TableRow> rows_of(const std::vector<FoundTable>& tables, TableKind kind,
                              Findings& findings) {
  std::vector<TableRow> rows;
  for (const FoundTable& table : tables) {
    if (table.kind != kind) continue;
    for (const sheets::Row& row : table.sheet.rows) rows.emplace_back(table, row, findings);
  }
  return rows;
}

std::optional<std::string> register_number_in(const TableRow& row, Column column) {
  if (row.text(column).empty()) return "";
  std::string digits = bare_digits(row.text(column));
  const std::size_t exponent = std::min(digits.find("E+"), digits.find("e+"));
  if (exponent != std::string::npos && has_every_digit(digits, exponent)) {
    digits.resize(exponent);
  } else if (exponent != std::string::npos) {
    row.refuse(column,
               "the spreadsheet has shortened this number to {}; format the column as text and "
               "type it again",
               "le tableur a abrégé ce numéro en {} ; mettez la colonne au format texte et "
               "ressaisissez-le");
    return std::nullopt;
  }
  const bool is_rpps = column == Column::rpps;
  if (digits.size() == (is_rpps ? 10 : 8)) digits.insert(0, "0");
  if (is_rpps) {
    if (auto number = settings::parse_rpps(digits)) return number;
    row.refuse(column, "\"{}\" is not an RPPS number of 11 digits",
               "« {} » n'est pas un numéro RPPS à 11 chiffres");
  } else {
    if (settings::is_finess(digits)) return digits;
    row.refuse(column, "\"{}\" is not a FINESS number of 9 digits",
               "« {} » n'est pas un numéro FINESS à 9 chiffres");
  }
  return std::nullopt;
}

void warn_of_check_digit(const TableRow& row, Column column, const std::string& number) {
  if (number.empty() || settings::has_check_digit(number)) return;
  row.warn(column, bilingual("the check digit of {} is wrong; look for a typing error",
                             "la clé de contrôle de {} est fausse ; vérifiez la saisie", number));
}

bool check_text(const TableRow& row, Column column, const std::string& text,
                std::size_t bytes_max) {
  if (text.size() > bytes_max) {
    row.refuse(column, bilingual("the text is longer than {} bytes", "le texte dépasse {} octets",
                                 bytes_max));
    return false;
  }
  for (const std::string_view garbled : {"\xef\xbf\xbd", "Ã©", "Ã¨", "Ã´", "Ã§"}) {
    if (text.find(garbled) == std::string::npos) continue;
    row.refuse(column, "the accents of \"{}\" are garbled: the file was opened in a wrong encoding",
               "les accents de « {} » sont abîmés : le fichier a été ouvert avec un mauvais "
               "encodage");
    return false;
  }
  return true;
}

std::string person_name_in(const TableRow& row) {
  const std::string& name = row.text(Column::name);
  const std::string& given = row.text(Column::given_name);
  return given.empty() || name.empty() ? name : given + ' ' + name;
}

UtcTime date_in(const TableRow& row, Column column) {
  const DateTime found = row.date_time(column);
  if (found.fault || row.text(column).empty()) return {};
  if (found.day && found.time.value_or(0_ms) == 0_ms) return {found.day->value};
  row.refuse(column, "\"{}\" is not a date such as 04/01/2027",
             "« {} » n'est pas une date comme 04/01/2027");
  return {};
}

}  // namespace vigie::tables
