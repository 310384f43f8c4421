#include "nodes/office/sheets/xlsx_cells.hpp"

#include <fmt/core.h>
#include <utf8proc.h>

#include <array>
#include <charconv>
#include <cmath>
#include <map>

#include "messages/calendar/civil.hpp"
#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/base/utf8.hpp"
#include "nodes/office/sheets/formats.hpp"

namespace vigie::sheets {
namespace {

constexpr std::int64_t day_minutes = 24 * 60;

/// @param font Of a style, or of a run of text.
bool is_struck(pugi::xml_node font) {
  const pugi::xml_node strike = child_named(font, "strike");
  const std::string_view value = attribute_named(strike, "val");
  return strike && value != "0" && value != "false";
}

/// A shared or merged text is copied many times, so neither blanks nor an excess are kept.
std::string shown_text(std::string_view stored) {
  std::string text = unescaped(stored);
  if (is_blank_text(text)) return {};
  return text.size() > cell_bytes_max ? std::string(cell_bytes_max + 1, '.') : text;
}

/// A string item: plain, or in runs of different fonts.
Cell string_cell(pugi::xml_node item) {
  Cell cell{child_named(item, "t").text().get()};
  for (const pugi::xml_node run : item.children()) {
    if (local_name(run.name()) != "r") continue;
    cell.text += child_named(run, "t").text().get();
    cell.is_struck |= is_struck(child_named(run, "rPr"));
  }
  cell.text = shown_text(cell.text);
  return cell;
}

/// The format of positive numbers, without literal text, colours and locales.
std::string placeholders_of(std::string_view code) {
  std::string kept;
  for (std::size_t at = 0; at < code.size() && code[at] != ';'; ++at) {
    if (code[at] == '"' || (code[at] == '[' && !code.substr(at).starts_with("[h"))) {
      at = std::min(code.find(code[at] == '"' ? '"' : ']', at + 1), code.size());
    } else if (code[at] == '\\' || code[at] == '_' || code[at] == '*') {
      ++at;
    } else {
      kept += code[at];
    }
  }
  return kept;
}

NumberFormat format_with_code(std::string code) {
  const std::string letters = placeholders_of(code);
  const auto has = [&](const char* any) { return letters.find_first_of(any) != std::string::npos; };
  if (has("[")) return NumberFormat::elapsed;
  if (has("dy") || letters.starts_with("mmm")) return NumberFormat::date;
  if (has("h")) return NumberFormat::time;
  std::erase_if(code, [](char c) { return c == '"' || c == '\\' || c == ' '; });
  if (code.ends_with("0h00") || code.ends_with("0:00")) {
    if (letters.ends_with("000")) return NumberFormat::digits_as_time;
  }
  return code == ";;;" ? NumberFormat::invisible : NumberFormat::plain;
}

NumberFormat built_in_format(unsigned id) {
  if (id >= 18 && id <= 21) return NumberFormat::time;
  if (id >= 14 && id <= 22) return NumberFormat::date;
  return id == 46 ? NumberFormat::elapsed : NumberFormat::plain;
}

std::string clock_text(std::int64_t minutes) {
  return fmt::format("{:02}:{:02}", minutes / 60, minutes % 60);
}

/// Nothing: the format does not show this number as a date or a time.
std::optional<Cell> date_time_cell(double number, NumberFormat format,
                                   std::int64_t serial_of_1970) {
  constexpr double serial_max = 2'958'465;  // the last day of 9999
  if (format == NumberFormat::plain || format == NumberFormat::invisible) return std::nullopt;
  if (number < 0 || number > serial_max) return std::nullopt;
  if (format == NumberFormat::digits_as_time) {
    return Cell{fmt::format("{:02}:{:02}", std::lround(number) / 100, std::lround(number) % 100)};
  }
  const std::int64_t minutes = std::llround(number * day_minutes);
  const std::int64_t days = minutes / day_minutes, time = minutes % day_minutes;
  if (days >= serial_of_1970) {
    return Cell{support::iso_day(days - serial_of_1970) + (time ? ' ' + clock_text(time) : ""),
                number};
  }
  // A sum of times passes one midnight or two. A larger number was typed as an hour, such as 18.
  if (format == NumberFormat::date || days > 2) return std::nullopt;
  if (days == 0) return Cell{clock_text(time), number};
  return Cell{clock_text(format == NumberFormat::elapsed ? minutes : time ? time : day_minutes)};
}

Cell number_cell(double number, NumberFormat format, std::int64_t serial_of_1970) {
  if (auto shown = date_time_cell(number, format, serial_of_1970)) return *shown;
  // Spreadsheets show 15 digits, which hides the rounding errors of formulas.
  number = support::parse_number<double>(fmt::format("{:.15g}", number)).value_or(number);
  std::array<char, 400> digits{};  // without an exponent, since it may be an RPPS number
  char* end = std::to_chars(digits.begin(), digits.end(), number, std::chars_format::fixed).ptr;
  return {std::string(digits.data(), end), number};
}

/// The number of days for an ISO 8601 date, time or both. Spreadsheets ignore a zone.
std::optional<double> iso_serial(std::string_view text, std::int64_t serial_of_1970) {
  double serial = 0, unit = 1.0 / 24;
  if (const auto day = calendar::parse_iso_day(text.substr(0, 10))) {
    // Times are also stored on the last days of 1899, whichever the workbook's first day is.
    serial = static_cast<double>(*day + (text < "1901" ? Sheet{}.serial_of_1970 : serial_of_1970));
    text.remove_prefix(10);
  }
  if (text.size() > 64) return std::nullopt;
  for (const std::string& part : support::split(text.substr(0, text.find_first_of("Z+-")), "T :")) {
    if (part.empty()) continue;
    const auto count = support::parse_number<double>(part);
    if (!count || !(*count <= 60)) return std::nullopt;
    serial += *count * unit;
    unit /= 60;
  }
  return serial;
}

}  // namespace

std::optional<char32_t> escape_at(std::string_view text) {
  if (text.size() < 7 || !text.starts_with("_x") || text[6] != '_') return std::nullopt;
  std::uint16_t unit = 0;
  if (std::from_chars(&text[2], &text[6], unit, 16).ptr != &text[6]) return std::nullopt;
  return unit;
}

std::string unescaped(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const auto point = escape_at(text);
    if (!point) {
      out += text.front();
    } else if (*point != '\r' && *point != 0 &&
               utf8proc_codepoint_valid(static_cast<int>(*point))) {
      std::array<utf8proc_uint8_t, 4> bytes{};
      out.append(bytes.begin(),
                 bytes.begin() + utf8proc_encode_char(static_cast<int>(*point), bytes.data()));
    }
    text.remove_prefix(point ? 7 : 1);
  }
  return out;
}

void XlsxCells::read_styles(pugi::xml_node styles) {
  std::vector<bool> struck_fonts;
  for (const pugi::xml_node font : child_named(styles, "fonts").children())
    struck_fonts.push_back(is_struck(font));
  std::map<unsigned, NumberFormat> formats;
  for (const pugi::xml_node format : child_named(styles, "numFmts").children()) {
    formats[format.attribute("numFmtId").as_uint()] =
        format_with_code(support::lower_case(attribute_named(format, "formatCode")));
  }
  for (const pugi::xml_node style : child_named(styles, "cellXfs").children()) {
    const unsigned id = style.attribute("numFmtId").as_uint();
    const unsigned font = style.attribute("fontId").as_uint();
    styles_.push_back({formats.contains(id) ? formats[id] : built_in_format(id),
                       font < struck_fonts.size() && struck_fonts[font]});
  }
}

void XlsxCells::read_strings(pugi::xml_node strings) {
  strings_.clear();
  for (const pugi::xml_node item : strings.children()) {
    if (local_name(item.name()) != "si") continue;
    Cell cell = string_cell(item);
    strings_.emplace_back(std::move(cell.text), cell.is_struck);
  }
}

std::optional<Cell> XlsxCells::read(pugi::xml_node node, std::int64_t serial_of_1970) const {
  const unsigned index = node.attribute("s").as_uint();
  const Style style = index < styles_.size() ? styles_[index] : Style{};
  auto cell = value_of(node, style.format, serial_of_1970);
  if (!cell || !is_utf8(cell->text)) return std::nullopt;
  cell->is_struck |= style.is_struck;
  cell->is_hidden = style.format == NumberFormat::invisible;
  return cell;
}

std::optional<Cell> XlsxCells::value_of(pugi::xml_node node, NumberFormat format,
                                        std::int64_t serial_of_1970) const {
  const std::string_view type = attribute_named(node, "t");
  const pugi::xml_node saved = child_named(node, "v");
  const std::string_view value = support::trim(saved.text().get());
  if (const auto item = child_named(node, "is"); item && (type == "inlineStr" || !saved))
    return string_cell(item);
  if (saved && (type == "str" || type == "inlineStr")) return Cell{shown_text(value)};
  if (value.empty()) return child_named(node, "f") ? Cell{"=", {}, true} : Cell{};
  if (type == "b") return Cell{saved.text().as_bool() ? "TRUE" : "FALSE"};
  if (type == "s") {
    const auto index = support::parse_number<std::size_t>(value);
    if (!index || *index >= strings_.size()) return std::nullopt;
    return Cell{.text = strings_[*index].first, .is_struck = strings_[*index].second};
  }
  const bool is_iso = type == "d";
  const auto number =
      is_iso ? iso_serial(value, serial_of_1970) : support::parse_number<double>(value);
  if (!number || !std::isfinite(*number)) return Cell{shown_text(value), {}, !is_iso};
  return number_cell(*number,
                     is_iso && format != NumberFormat::elapsed ? NumberFormat::time : format,
                     serial_of_1970);
}

}  // namespace vigie::sheets
