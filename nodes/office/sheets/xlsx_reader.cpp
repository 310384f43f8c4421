// The sheets and rows of a workbook (ECMA-376, part 1, section 18), by libzip and pugixml. pugixml
// expands no entity that a document declares, and loads no other file.
#include <zip.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <pugixml.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "messages/support/text.hpp"
#include "messages/types/base/utf8.hpp"
#include "nodes/office/sheets/formats.hpp"
#include "nodes/office/sheets/reader.hpp"
#include "nodes/office/sheets/xlsx_cells.hpp"

namespace vigie::sheets {
namespace {

// The zip archive of a workbook.

class XlsxArchive {
 public:
  /// @param bytes Must outlive this object.
  explicit XlsxArchive(std::string_view bytes);

  /// The sizes in its directory, or the parts read so far, exceed unpacked_bytes_max.
  bool is_too_large() const { return is_too_large_; }
  bool has(const std::string& name) const { return entries_.contains(key_of(name)); }
  /// Unpacks no more than the size in the directory. Nothing: the archive or the part is damaged,
  /// missing or too large.
  std::optional<std::string> part(const std::string& name);

 private:
  /// Programs differ in the case, the slashes and the dots of a part's name.
  static std::string key_of(std::string name) {
    std::ranges::replace(name, '\\', '/');
    return std::filesystem::path("/./" + support::lower_case(name.substr(0, 256)))
        .lexically_normal();
  }

  std::map<std::string, zip_stat_t> entries_;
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
    entries_.emplace(key_of(entry.name), entry);
  }
}

std::optional<std::string> XlsxArchive::part(const std::string& name) {
  if (is_too_large_ || !has(name)) return std::nullopt;
  const zip_stat_t& entry = entries_.at(key_of(name));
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

struct CellAddress {
  std::uint32_t row = 0, column = 0;
};

/// "AB12", in either case. Zeros: it is no address.
CellAddress address_of(std::string_view text) {
  CellAddress address;
  std::size_t at = 0;
  for (; at < std::min<std::size_t>(text.size(), 3) && text[at] >= 'A'; ++at) {
    address.column = address.column * 26 + static_cast<std::uint32_t>(text[at] & 0x1f);
  }
  address.row = support::parse_number<std::uint32_t>(text.substr(at)).value_or(0);
  return address.row && address.column ? address : CellAddress{};
}

using Relations = std::multimap<std::string, std::string, std::less<>>;

/// Those of a row that are not empty, by column.
using Cells = std::map<std::uint32_t, Cell>;

class MergedCells {
 public:
  explicit MergedCells(pugi::xml_node sheet) {
    for (const pugi::xml_node merge : child_named(sheet, "mergeCells").children()) {
      const std::string_view range = attribute_named(merge, "ref");
      const CellAddress first = address_of(range.substr(0, range.find(':')));
      const CellAddress last = address_of(range.substr(range.find(':') + 1));
      if (first.column <= std::min<std::size_t>(last.column, columns_max))
        ends_[{first.row, first.column}] = last;
    }
  }

  /// A cell that is merged down several rows, such as a date, counts for each that has other cells.
  void apply(std::uint32_t row, Cells& cells) {
    std::erase_if(above_, [&](const auto& merge) { return merge.second.first < row; });
    for (const auto& [column, merge] : above_) (cells[column] = merge.second).is_copy = true;
    std::uint32_t uncovered = 0;
    for (auto& [column, cell] : cells) {
      if (const auto end = ends_.find({row, column}); end != ends_.end()) {
        cell.span = std::min<std::uint32_t>(end->second.column, columns_max) - column + 1;
        above_[column] = {end->second.row, cell};
      }
      cell.is_hidden |= column < uncovered;
      uncovered = std::max(uncovered, column + cell.span);
    }
  }

 private:
  std::map<std::pair<std::uint32_t, std::uint32_t>, CellAddress>
      ends_;                                                       ///< by first row and column
  std::map<std::uint32_t, std::pair<std::uint32_t, Cell>> above_;  ///< by column: last row, value
};

/// @param size The attribute with the height of a row, or the width of a column.
bool is_hidden(pugi::xml_node line, const char* size) {
  return line.attribute("hidden").as_bool() || line.attribute(size).as_double(1) == 0;
}

std::set<std::uint32_t> hidden_columns_of(pugi::xml_node sheet) {
  std::set<std::uint32_t> hidden;
  std::uint32_t column = 0;  // the ranges ascend
  for (const pugi::xml_node range : child_named(sheet, "cols").children()) {
    if (!is_hidden(range, "width")) continue;
    const auto last = std::min<std::uint32_t>(range.attribute("max").as_uint(), columns_max);
    for (column = std::max(column, range.attribute("min").as_uint()); column <= last; ++column) {
      hidden.insert(column);
    }
  }
  return hidden;
}

bool has_filter(pugi::xml_node sheet_or_table) {
  return child_named(child_named(sheet_or_table, "autoFilter"), "filterColumn").first_child() ||
         child_named(sheet_or_table, "sheetPr").attribute("filterMode").as_bool();
}

void read_notes(pugi::xml_node comments, std::vector<Note>& notes) {
  for (const pugi::xml_node comment : child_named(comments, "commentList").children()) {
    if (notes.size() == notes_max) return;
    std::string text;
    for (const pugi::xml_node run : child_named(comment, "text").children())
      text += (local_name(run.name()) == "t" ? run : child_named(run, "t")).child_value();
    const auto [row, column] = address_of(attribute_named(comment, "ref"));
    notes.push_back(
        {row, column, text.size() <= cell_bytes_max && is_utf8(text) ? unescaped(text) : "…"});
  }
}

class XlsxReader {
 public:
  explicit XlsxReader(std::string_view bytes) : archive_(bytes) {}

  Workbook read() {
    if (archive_.has("META-INF/manifest.xml")) {
      return unreadable(
          {"the file is in OpenDocument format; save it as .xlsx or .csv",
           "le fichier est au format OpenDocument ; enregistrez-le en .xlsx ou .csv"});
    }
    const Relations package = relations_of("");
    const auto main = package.find("/officeDocument");
    const std::string part = main == package.end() ? "xl/workbook.xml" : main->second;
    if (pugi::xml_document book; load(part, book)) {
      const Relations relations = relations_of(part);
      if (relations.empty()) fail_as_damaged();
      for_each_part(relations, "/styles", [&](pugi::xml_node root) { cells_.read_styles(root); });
      for_each_part(relations, "/sharedStrings",
                    [&](pugi::xml_node root) { cells_.read_strings(root); });
      read_sheets(book.document_element(), relations);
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

  /// The parts to which `part` refers: worksheets by id, others by the end of their type.
  Relations relations_of(const std::string& part) {
    const std::string folder = part.substr(0, part.rfind('/') + 1);
    const std::string list = folder + "_rels/" + part.substr(folder.size()) + ".rels";
    Relations relations;
    pugi::xml_document document;
    if (list.size() > 256 || !archive_.has(list) || !load(list, document)) return relations;
    for (const pugi::xml_node relation : document.document_element().children()) {
      const std::string target(attribute_named(relation, "Target"));
      std::string_view type = attribute_named(relation, "Type");
      type.remove_prefix(std::min(type.rfind('/'), type.size()));
      relations.emplace(type == "/worksheet" ? attribute_named(relation, "Id") : type,
                        target.starts_with('/') ? target : folder + target);
    }
    return relations;
  }

  /// Some programs refer to strings or comments that they neither write nor use.
  void for_each_part(const Relations& relations, std::string_view type,
                     const std::function<void(pugi::xml_node)>& read_root) {
    for (auto [at, end] = relations.equal_range(type); at != end && !builder_.has_failed(); ++at) {
      if ((type == "/sharedStrings" || type == "/comments") && !archive_.has(at->second)) continue;
      if (pugi::xml_document part; load(at->second, part)) read_root(part.document_element());
    }
  }

  void read_sheets(pugi::xml_node book, const Relations& relations) {
    const bool is_from_1904 = child_named(book, "workbookPr").attribute("date1904").as_bool();
    std::size_t shown_count = 0, hidden_count = 0;
    for (const pugi::xml_node entry : child_named(book, "sheets").children()) {
      const auto part = relations.find(attribute_named(entry, "id"));
      if (part == relations.end()) continue;  // a chart
      const std::string_view state = attribute_named(entry, "state");
      const std::string_view name = attribute_named(entry, "name");
      const bool is_shown = state != "hidden" && state != "veryHidden";
      if (is_shown ? ++shown_count > sheets_max : ++hidden_count > 16 * sheets_max) {
        return builder_.fail(
            support::bilingual("more than {} worksheets", "plus de {} feuilles", sheets_max));
      }
      if (name.empty() || name.size() > 256 || !is_utf8(name)) return fail_as_damaged();
      Sheet& sheet = builder_.add_sheet(unescaped(name));
      if (is_from_1904) sheet.serial_of_1970 = serial_of_1970_from_1904;
      sheet.is_hidden = !is_shown;
      if (is_shown) read_sheet(part->second, sheet);
    }
  }

  void read_sheet(const std::string& part, Sheet& sheet) {
    pugi::xml_document document;
    if (!load(part, document)) return;
    sheet.is_filtered = has_filter(document.document_element());
    read_rows(document.document_element(), sheet.serial_of_1970);
    const Relations relations = relations_of(part);
    for_each_part(relations, "/comments",
                  [&](pugi::xml_node root) { read_notes(root, sheet.notes); });
    if (std::ranges::none_of(sheet.rows, &Row::is_hidden)) return;
    for_each_part(relations, "/table",
                  [&](pugi::xml_node table) { sheet.is_filtered |= has_filter(table); });
  }

  void read_rows(pugi::xml_node sheet, std::int64_t serial_of_1970) {
    MergedCells merged(sheet);
    const std::set<std::uint32_t> hidden_columns = hidden_columns_of(sheet);
    std::uint32_t number = 0;
    for (const pugi::xml_node row : child_named(sheet, "sheetData").children()) {
      if (local_name(row.name()) != "row") continue;
      const auto next =
          support::parse_number<std::uint32_t>(attribute_named(row, "r")).value_or(number + 1);
      if (next <= number) fail_as_damaged();
      if (builder_.has_failed() || builder_.is_sheet_full()) return;
      number = next;
      Cells cells = cells_of(row, serial_of_1970);
      if (!cells.empty()) merged.apply(number, cells);
      for (auto& [column, cell] : cells) {
        cell.is_hidden |=
            hidden_columns.contains(column) && hidden_columns.contains(column + cell.span - 1);
        builder_.add(number, column, std::move(cell), is_hidden(row, "ht"));
      }
    }
  }

  Cells cells_of(pugi::xml_node row, std::int64_t serial_of_1970) {
    Cells cells;
    std::uint32_t column = 0;
    for (const pugi::xml_node node : row.children()) {
      if (local_name(node.name()) != "c") continue;
      const std::uint32_t named = address_of(attribute_named(node, "r")).column;
      auto cell = cells_.read(node, serial_of_1970);
      if (!cell || (named && named <= column)) return fail_as_damaged(), Cells{};
      column = named ? named : column + 1;
      if (cell->text.empty()) continue;
      cells[column] = std::move(*cell);
      if (column > columns_max) break;
    }
    return cells;
  }

  XlsxArchive archive_;
  WorkbookBuilder builder_;
  XlsxCells cells_;
};

}  // namespace

Workbook read_xlsx(std::string_view bytes) { return XlsxReader(bytes).read(); }

}  // namespace vigie::sheets
