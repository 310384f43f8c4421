#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cmath>

#include "messages/encoding/encoding.hpp"
#include "messages/support/text.hpp"
#include "nodes/office/sheets/table.hpp"

namespace vigie::sheets {
namespace {

/// Skips apostrophes, so that marking a text and removing the marks are inverse operations.
bool begins_formula(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of('\''), text.size()));
  constexpr std::array<std::string_view, 8> prefixes = {"=", "+", "-", "@", "＝", "＋", "－", "＠"};
  return std::ranges::any_of(prefixes,
                             [&](std::string_view sign) { return text.starts_with(sign); });
}

/// A spreadsheet of another locale splits the line at these, whatever the quotes say.
bool may_begin_cell(std::string_view before) {
  const std::size_t last = before.find_last_not_of(" \"");
  return last != std::string_view::npos &&
         std::string_view(",;\t\r\n").find(before[last]) != std::string_view::npos;
}

/// Such as "lun. 04/01/2027" or "Mars 1": a short word, and then a number.
bool may_be_date(std::string_view text) {
  const std::size_t space = text.find(' ');
  return space <= 5 && space + 1 < text.size() && text[space + 1] >= '0' && text[space + 1] <= '9';
}

/// True for "18h00", and for a text that begins with a Latin, Greek or Cyrillic letter.
bool is_read_as_text(std::string_view text) {
  if (may_be_date(text)) return false;
  const char32_t first = encoding::first_character(text).code;
  const bool is_hour =
      text.size() == 5 && text.find_first_not_of("0123456789") == 2 && text[2] == 'h';
  return is_hour || support::is_upper(text.front()) || support::is_lower(text.front()) ||
         (first >= U'À' && first <= U'\u04FF');
}

bool needs_mark(std::string_view text, CsvStyle style) {
  if (text.empty()) return false;
  if (style != CsvStyle::plain) return !is_read_as_text(text);
  return text.front() == '\'' ||
         begins_formula(text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size())));
}

void append_text(std::string& out, std::string_view text, CsvStyle style) {
  out += needs_mark(text, style) ? "\"'" : "\"";
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (begins_formula(text.substr(i)) && may_begin_cell(text.substr(0, i))) out += '\'';
    if (text[i] == '"') out += '"';
    out += text[i];
  }
  out += '"';
}

void append_real(std::string& out, double number, CsvStyle style) {
  if (!std::isfinite(number)) return;
  std::array<char, 32> buffer{};
  std::string text(buffer.data(), std::to_chars(buffer.begin(), buffer.end(), number).ptr);
  const std::size_t point = text.find('.');
  if (style == CsvStyle::french && point != std::string::npos) {
    text[point] = ',';
    text = '"' + text + '"';  // LibreOffice splits at commas too
  }
  out += text;
}

void append_date(std::string& out, const Date& date, CsvStyle style) {
  out += style == CsvStyle::french ? fmt::format("{:02}/{:02}/{}", date.day, date.month, date.year)
                                   : fmt::format("{}-{:02}-{:02}", date.year, date.month, date.day);
}

}  // namespace

std::optional<Format> format_of(std::string_view file_name) {
  const std::string name = support::lower_case(file_name);
  if (name.ends_with(".csv")) return Format::csv;
  if (name.ends_with(".xlsx")) return Format::xlsx;
  return std::nullopt;
}

std::string write_csv(const Table& table, CsvStyle style) {
  std::string out = style == CsvStyle::plain ? "" : "\xef\xbb\xbf";
  for (const auto& row : table.rows) {
    for (const Value& value : row) {
      if (&value != row.data()) out += style == CsvStyle::french ? ';' : ',';
      if (const auto* text = std::get_if<std::string>(&value)) append_text(out, *text, style);
      if (const auto* whole = std::get_if<std::int64_t>(&value)) out += std::to_string(*whole);
      if (const auto* real = std::get_if<double>(&value)) append_real(out, *real, style);
      if (const auto* date = std::get_if<Date>(&value)) append_date(out, *date, style);
    }
    out += "\r\n";
  }
  return out;
}

std::string without_text_marks(std::string_view cell) {
  if (cell.starts_with('\'')) cell.remove_prefix(1);
  std::string text;
  for (std::size_t i = 0; i < cell.size(); ++i) {
    const bool is_mark =
        cell[i] == '\'' && may_begin_cell(cell.substr(0, i)) && begins_formula(cell.substr(i));
    if (!is_mark) text += cell[i];
  }
  return text;
}

Result<std::string> write_tables(const std::vector<Table>& tables, Format format,
                                 Language language) {
  if (format == Format::xlsx) return write_xlsx(tables);
  VIGIE_ASSERT(tables.size() == 1);
  return write_csv(tables[0], language == Language::french ? CsvStyle::french : CsvStyle::english);
}

}  // namespace vigie::sheets
