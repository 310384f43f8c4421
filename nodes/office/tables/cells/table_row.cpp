#include "nodes/office/tables/cells/table_row.hpp"

#include <algorithm>
#include <utility>

#include "config/settings/values.hpp"

namespace vigie::tables {
namespace {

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
  return {std::move(cause),
          row,
          column,
          headings.contains(column) ? excerpt(headings.at(column)) : "",
          file,
          sheet};
}

Source source_at(const sheets::Row& row, std::uint32_t column) {
  return {column > row.cells.size() ? &Source::empty : &row.cells[column - 1], row.number, column,
          row.is_hidden};
}

void TableRow::set(Column column, const Source& source, std::string text) {
  fields_[column] = {source, std::make_shared<sheets::Cell>(sheets::Cell{std::move(text)})};
}

const sheets::Cell& TableRow::cell(Column column) const {
  const auto at = fields_.find(column);
  if (at == fields_.end()) return Source::empty;
  return at->second.completed ? *at->second.completed : *at->second.source.cell;
}

DateTime TableRow::date_time(Column column) const {
  if (text(column).empty()) return {};
  DateTime found = date_time_in(cell(column), table_->serial_of_1970);
  if (found.fault) refuse(column, *found.fault);
  return found;
}

std::string TableRow::number_for(const TableRow& from) const {
  if (from.table_->file == table_->file && from.table_->sheet == table_->sheet)
    return std::to_string(number);
  return std::to_string(number) + " (" + table_->file + (table_->sheet.empty() ? "" : ", ") +
         table_->sheet + ')';
}

sheets::Problem TableRow::problem_in(Column column, Message cause) const {
  const Source place = source(column);
  return table_->problem_at(place.row ? place.row : number, place.column, std::move(cause));
}

void TableRow::refuse(Column column, Message cause) const {
  if (!has(column)) {
    cause.english += "; add the column \"" + heading_of(column).english + '"';
    cause.french += " ; ajoutez la colonne « " + heading_of(column).french + " »";
  }
  findings_->problems.push_back(problem_in(column, std::move(cause)));
}

void TableRow::refuse(Column column, std::string_view english, std::string_view french) const {
  refuse(column, bilingual(english, french, excerpt(text(column))));
}

void TableRow::warn(Column column, Message cause) const {
  findings_->warnings.push_back(problem_in(column, std::move(cause)));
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
    if (!text.contains(garbled)) continue;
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
