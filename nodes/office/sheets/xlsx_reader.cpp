// The values of a workbook's cells (ECMA-376, part 1, section 18), by libzip and pugixml. pugixml
// expands no entity that a document declares, and loads no other file.
#include <zip.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <memory>
#include <optional>
#include <pugixml.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "messages/types/utf8.hpp"
#include "nodes/office/sheets/formats.hpp"
#include "nodes/office/sheets/reader.hpp"

namespace vigie::sheets {
namespace {

// The zip archive of a workbook.

class XlsxArchive {
 public:
  /// @param bytes Must outlive this object.
  explicit XlsxArchive(std::string_view bytes);

  /// The sizes in its directory, or the parts read so far, exceed unpacked_bytes_max.
  bool is_too_large() const { return is_too_large_; }
  /// Unpacks no more than the size in the directory. Nothing: the archive or the part is damaged,
  /// missing or too large.
  std::optional<std::string> part(const std::string& name);

 private:
  std::unique_ptr<zip, void (*)(zip*)> archive_;
  std::size_t unpacked_bytes_ = 0;
  bool is_too_large_ = false;
};

XlsxArchive::XlsxArchive(std::string_view bytes) : archive_(nullptr, zip_discard) {
  zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
  if (!source) return;
  archive_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
  if (!archive_) {
    zip_source_free(source);
    return;
  }
  std::size_t left = unpacked_bytes_max;
  zip_stat_t entry;
  for (zip_uint64_t i = 0; !is_too_large_ && zip_stat_index(archive_.get(), i, 0, &entry) == 0;
       ++i) {
    is_too_large_ = entry.size > left;
    left -= entry.size;
  }
}

std::optional<std::string> XlsxArchive::part(const std::string& name) {
  zip_stat_t entry;
  if (!archive_ || is_too_large_) return std::nullopt;
  if (zip_stat(archive_.get(), name.c_str(), ZIP_FL_NOCASE, &entry) != 0) return std::nullopt;
  unpacked_bytes_ += entry.size;  // many worksheets may name one part
  is_too_large_ = unpacked_bytes_ > unpacked_bytes_max;
  zip_file_t* file = is_too_large_ ? nullptr : zip_fopen_index(archive_.get(), entry.index, 0);
  if (!file) return std::nullopt;
  std::string bytes(entry.size, '\0');
  char beyond = 0;
  // The second read finds a false size, and makes the library verify the checksum.
  const bool is_whole =
      zip_fread(file, bytes.data(), bytes.size()) == static_cast<zip_int64_t>(bytes.size()) &&
      zip_fread(file, &beyond, 1) == 0;
  zip_fclose(file);
  if (!is_whole) return std::nullopt;
  return bytes;
}

/// Bounds the memory of one parsed part.
constexpr std::ptrdiff_t tags_max = 3'000'000;
constexpr std::int64_t serial_of_1970_from_1904 = 24107;

/// Some programs write a namespace prefix, such as <x:row>.
std::string_view local_name(std::string_view name) { return name.substr(name.find(':') + 1); }

pugi::xml_node child_named(pugi::xml_node parent, std::string_view name) {
  return parent.find_child([&](pugi::xml_node node) { return local_name(node.name()) == name; });
}

std::string_view attribute_named(pugi::xml_node node, std::string_view name) {
  return node
      .find_attribute([&](pugi::xml_attribute one) { return local_name(one.name()) == name; })
      .value();
}

/// Blank cells count towards no limit, so a shared or merged one must not be copied.
bool is_blank_text(const std::string& text) {
  return text.find_first_not_of(" \t\r\n") == std::string::npos;
}

/// A string item: plain, or in runs of different fonts.
std::string string_of(pugi::xml_node item) {
  std::string text = child_named(item, "t").text().get();
  for (const pugi::xml_node run : item.children()) {
    if (local_name(run.name()) == "r") text += child_named(run, "t").text().get();
  }
  if (is_blank_text(text)) return {};
  if (text.size() > cell_bytes_max) return text;
  for (auto at = text.find("_x000D_"); at != std::string::npos; at = text.find("_x000D_", at)) {
    text.erase(at, 7);  // the carriage return of a line break
  }
  return is_blank_text(text) ? std::string() : text;
}

/// @param font Of a style, or of a run of text.
bool is_struck(pugi::xml_node font) {
  const pugi::xml_node strike = child_named(font, "strike");
  const std::string_view value = attribute_named(strike, "val");
  return strike && value != "0" && value != "false";
}

/// The ids of the number formats that show a number of days as hours, such as [h]:mm.
std::set<std::string_view> elapsed_time_formats(pugi::xml_node styles) {
  std::set<std::string_view> ids = {"46"};  // built in
  for (const pugi::xml_node format : child_named(styles, "numFmts").children()) {
    const std::string_view code = attribute_named(format, "formatCode");
    if (code.starts_with("[h") || code.starts_with("[H"))
      ids.insert(attribute_named(format, "numFmtId"));
  }
  return ids;
}

Cell string_cell(pugi::xml_node item) {
  const pugi::xml_node struck_run =
      item.find_child([](pugi::xml_node run) { return is_struck(child_named(run, "rPr")); });
  return {.text = string_of(item), .is_struck = !struck_run.empty()};
}

template <class Number>
std::optional<Number> whole_text_as(std::string_view text) {
  Number number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

struct CellAddress {
  std::uint32_t row = 0, column = 0;
};

/// "AB12". Zeros: it is no address.
CellAddress address_of(std::string_view text) {
  CellAddress address;
  std::size_t at = 0;
  for (; at < std::min<std::size_t>(text.size(), 3) && text[at] >= 'A' && text[at] <= 'Z'; ++at) {
    address.column = address.column * 26 + static_cast<std::uint32_t>(text[at] - 'A' + 1);
  }
  address.row = whole_text_as<std::uint32_t>(text.substr(at)).value_or(0);
  return address.row && address.column ? address : CellAddress{};
}

Cell number_cell(double number) {
  std::array<char, 400> digits{};  // without an exponent, since it may be an RPPS number
  char* end = std::to_chars(digits.begin(), digits.end(), number, std::chars_format::fixed).ptr;
  return {std::string(digits.data(), end), number};
}

class XlsxReader {
 public:
  explicit XlsxReader(std::string_view bytes) : archive_(bytes) {}

  Workbook read() {
    if (archive_.part("META-INF/manifest.xml")) {
      return unreadable(
          {"the file is in OpenDocument format; save it as .xlsx or .csv",
           "le fichier est au format OpenDocument ; enregistrez-le en .xlsx ou .csv"});
    }
    pugi::xml_document relations, book;
    if (load("xl/_rels/workbook.xml.rels", relations) && load("xl/workbook.xml", book)) {
      read_relations(relations.document_element());
      read_sheets(book.document_element());
    }
    return builder_.finish();
  }

 private:
  void fail_as_damaged() {
    builder_.fail({"the file is damaged, or is not an .xlsx workbook",
                   "le fichier est endommagé, ou n'est pas un classeur .xlsx"});
  }

  bool load(const std::string& name, pugi::xml_document& document) {
    const auto bytes = archive_.part(name);
    if (archive_.is_too_large() || (bytes && std::ranges::count(*bytes, '<') > tags_max)) {
      const std::string most = std::to_string(unpacked_bytes_max >> 20);
      builder_.fail(
          {"the workbook is too large: the limit is " + most + " MiB when unpacked",
           "le classeur est trop grand : la limite est de " + most + " Mio décompressés"});
    } else if (!bytes ||
               !document.load_buffer(bytes->data(), bytes->size(),
                                     pugi::parse_default | pugi::parse_ws_pcdata_single)) {
      fail_as_damaged();
    }
    return !builder_.has_failed();
  }

  void read_relations(pugi::xml_node relations) {
    std::string strings_part, styles_part;
    for (const pugi::xml_node relation : relations.children()) {
      const std::string target(attribute_named(relation, "Target"));
      const std::string part = target.starts_with('/') ? target.substr(1) : "xl/" + target;
      const std::string_view type = attribute_named(relation, "Type");
      if (type.ends_with("/sharedStrings")) strings_part = part;
      if (type.ends_with("/styles")) styles_part = part;
      if (type.ends_with("/worksheet")) worksheets_.emplace(attribute_named(relation, "Id"), part);
    }
    pugi::xml_document styles, strings;
    if (!styles_part.empty() && load(styles_part, styles)) read_styles(styles.document_element());
    if (strings_part.empty() || !load(strings_part, strings)) return;
    for (const pugi::xml_node item : strings.document_element().children()) {
      if (local_name(item.name()) == "si") strings_.push_back(string_cell(item));
    }
  }

  void read_styles(pugi::xml_node styles) {
    std::vector<bool> fonts;
    for (const pugi::xml_node font : child_named(styles, "fonts").children()) {
      fonts.push_back(is_struck(font));
    }
    const std::set<std::string_view> elapsed = elapsed_time_formats(styles);
    for (const pugi::xml_node style : child_named(styles, "cellXfs").children()) {
      elapsed_time_styles_.push_back(elapsed.contains(attribute_named(style, "numFmtId")));
      struck_styles_.push_back(flag_at(fonts, attribute_named(style, "fontId")));
    }
  }

  static bool flag_at(const std::vector<bool>& flags, std::string_view index) {
    const std::size_t at = whole_text_as<std::size_t>(index).value_or(0);
    return at < flags.size() && flags[at];
  }

  void read_sheets(pugi::xml_node book) {
    const std::string_view from_1904 = attribute_named(child_named(book, "workbookPr"), "date1904");
    std::size_t count = 0;
    for (const pugi::xml_node entry : child_named(book, "sheets").children()) {
      const auto part = worksheets_.find(attribute_named(entry, "id"));
      const std::string_view state = attribute_named(entry, "state");
      const std::string_view name = attribute_named(entry, "name");
      if (part == worksheets_.end() || state == "hidden" || state == "veryHidden") continue;
      if (++count > sheets_max) {
        const std::string most = std::to_string(sheets_max);
        return builder_.fail(
            {"more than " + most + " worksheets", "plus de " + most + " feuilles"});
      }
      if (name.empty() || name.size() > 256 || !is_utf8(name)) return fail_as_damaged();
      Sheet& sheet = builder_.add_sheet(std::string(name));
      if (from_1904 == "1" || from_1904 == "true") sheet.serial_of_1970 = serial_of_1970_from_1904;
      pugi::xml_document document;
      if (!load(part->second, document)) return;
      read_rows(document.document_element());
    }
  }

  /// For each column, the first and last row of its merged ranges.
  using Merges = std::map<std::uint32_t, std::map<std::uint32_t, std::uint32_t>>;

  static Merges merges_of(pugi::xml_node sheet) {
    Merges merges;
    for (const pugi::xml_node merge : child_named(sheet, "mergeCells").children()) {
      const std::string_view range = attribute_named(merge, "ref");
      const CellAddress first = address_of(range.substr(0, range.find(':')));
      const CellAddress last = address_of(range.substr(range.find(':') + 1));
      if (first.column <= columns_max && first.row < last.row) {
        merges[first.column][first.row] = last.row;
      }
    }
    return merges;
  }

  /// A cell that is merged down several rows, such as a date, counts for each that has other cells.
  void read_rows(pugi::xml_node sheet) {
    Merges merges = merges_of(sheet);
    std::map<std::uint32_t, std::pair<std::uint32_t, Cell>> merged;  // by column: last row, value
    std::uint32_t number = 0;
    for (const pugi::xml_node row : child_named(sheet, "sheetData").children()) {
      const auto next =
          whole_text_as<std::uint32_t>(attribute_named(row, "r")).value_or(number + 1);
      if (next <= number) fail_as_damaged();
      if (builder_.has_failed()) return;
      number = next;
      std::map<std::uint32_t, Cell> cells = cells_of(row);
      if (cells.empty()) continue;
      for (const auto& [column, above] : merged) {
        if (number <= above.first) cells[column] = above.second;
      }
      for (auto& [column, cell] : cells) {
        const auto range = merges[column].find(number);
        if (range != merges[column].end()) merged[column] = {range->second, cell};
        builder_.add(number, column, std::move(cell));
      }
    }
  }

  /// Those that are not empty, by column.
  std::map<std::uint32_t, Cell> cells_of(pugi::xml_node row) {
    std::map<std::uint32_t, Cell> cells;
    std::uint32_t column = 0;
    for (const pugi::xml_node node : row.children()) {
      if (local_name(node.name()) != "c") continue;
      const std::uint32_t named = address_of(attribute_named(node, "r")).column;
      if (named && named <= column) fail_as_damaged();
      column = named ? named : column + 1;
      Cell cell = cell_of(node);
      const std::string_view style = attribute_named(node, "s");
      // Only its format tells a typed 24:00 from a typed 1.
      if (cell.number == 1.0 && flag_at(elapsed_time_styles_, style)) cell = {"24:00"};
      cell.is_struck |= flag_at(struck_styles_, style);
      if (!is_utf8(cell.text)) fail_as_damaged();
      const bool exceeds_limit = column > columns_max || cell.text.size() > cell_bytes_max;
      if (is_blank_text(cell.text)) continue;
      cells[column] = std::move(cell);
      if (exceeds_limit || builder_.has_failed()) break;
    }
    return cells;
  }

  Cell cell_of(pugi::xml_node node) {
    const std::string_view type = attribute_named(node, "t");
    const std::string_view value = child_named(node, "v").text().get();
    if (type == "inlineStr") return string_cell(child_named(node, "is"));
    if (type == "str" || type == "d") return {std::string(value)};
    if (value.empty()) return child_named(node, "f") ? Cell{"=", {}, true} : Cell{};
    if (type == "e") return {std::string(value), {}, true};
    if (type == "b") return {value == "0" ? "FALSE" : "TRUE"};
    if (type == "s") {
      const auto index = whole_text_as<std::size_t>(value);
      if (index && *index < strings_.size()) return strings_[*index];
    } else if (const auto number = whole_text_as<double>(value); number && std::isfinite(*number)) {
      return number_cell(*number);
    }
    fail_as_damaged();
    return {};
  }

  XlsxArchive archive_;
  WorkbookBuilder builder_;
  std::map<std::string, std::string, std::less<>> worksheets_;  ///< parts by relationship id
  std::vector<Cell> strings_;
  std::vector<bool> struck_styles_, elapsed_time_styles_;
};

}  // namespace

Workbook read_xlsx(std::string_view bytes) { return XlsxReader(bytes).read(); }

}  // namespace vigie::sheets
