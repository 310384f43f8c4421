#include <csv.h>

#include <algorithm>
#include <utility>

#include "messages/encoding/encoding.hpp"
#include "messages/support/text.hpp"
#include "nodes/office/sheets/formats.hpp"
#include "nodes/office/sheets/table.hpp"

namespace vigie::sheets {
namespace {

/// Almost any bytes are valid Windows-1252, and no detector tells it from Excel's MS-DOS and
/// Macintosh formats. Their "é", "è" and "ç", and UTF-8 in a mixed file, come out as these
/// characters.
bool is_garbled(std::string_view text) {
  constexpr std::string_view traces[] = {"‚", "‡", "Ž", "Ã©", "Ã¨", "ï»¿"};
  return std::ranges::any_of(traces, [&](std::string_view trace) { return text.contains(trace); });
}

/// libcsv reports both characters of CR LF as the end of a row.
void unify_line_ends(std::string& text) {
  std::size_t kept = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\r' && text[i + 1] == '\n') continue;
    text[kept++] = text[i] == '\r' ? '\n' : text[i];
  }
  text.resize(kept);
}

class CsvParser {
 public:
  explicit CsvParser(char separator) {
    csv_init(&parser_, CSV_REPALL_NL | CSV_STRICT | CSV_STRICT_FINI);
    csv_set_delim(&parser_, static_cast<unsigned char>(separator));
    csv_set_blk_size(&parser_, cell_bytes_max);
    builder_.add_sheet({});
  }
  ~CsvParser() { csv_free(&parser_); }
  CsvParser(const CsvParser&) = delete;
  CsvParser& operator=(const CsvParser&) = delete;

  /// Accepts quotation marks within a cell, as in ="0123". A cell may then have no line break,
  /// because a stray mark would join several rows into it.
  void tolerate_quotes() {
    csv_set_opts(&parser_, CSV_REPALL_NL);
    is_tolerant_ = true;
  }

  Workbook parse(std::string_view text) {
    constexpr std::size_t step_bytes = 64 * 1024;
    bool is_sound = true;
    for (std::size_t at = 0; at < text.size() && is_sound && !builder_.has_failed();
         at += step_bytes) {
      const std::string_view step = text.substr(at, step_bytes);
      is_sound =
          csv_parse(&parser_, step.data(), step.size(), on_cell, on_row, this) == step.size();
    }
    if (!is_sound || csv_fini(&parser_, on_cell, on_row, this) != 0) {
      builder_.fail({"a quotation mark is misplaced or never closed",
                     "un guillemet est mal placé ou n'est jamais refermé"},
                    row_, column_ + 1);
    }
    return builder_.finish();
  }

 private:
  static void on_cell(void* bytes, std::size_t size, void* parser) {
    auto& self = *static_cast<CsvParser*>(parser);
    ++self.column_;
    if (size == 0) return;
    std::string_view text(static_cast<const char*>(bytes), size);
    if (self.is_tolerant_ && text.contains('\n')) self.builder_.fail({});
    // ="0123" is how some programs keep a leading zero.
    if (size > 2 && text.starts_with("=\"") && text.ends_with('"')) text = text.substr(2, size - 3);
    self.builder_.add(self.row_, self.column_,
                      {size > cell_bytes_max ? std::string(text) : without_text_marks(text)});
  }
  static void on_row(int, void* parser) {
    auto& self = *static_cast<CsvParser*>(parser);
    ++self.row_;
    self.column_ = 0;
  }

  csv_parser parser_{};
  WorkbookBuilder builder_;
  std::uint32_t row_ = 1, column_ = 0;
  bool is_tolerant_ = false;
};

std::ptrdiff_t most_headings(std::string_view line, char separator, const IsHeading& is_heading) {
  CsvParser parser(separator);
  parser.tolerate_quotes();
  const Workbook book = parser.parse(line);
  if (book.problem || book.sheets.front().rows.empty()) return 0;
  return std::ranges::count_if(book.sheets.front().rows.front().cells,
                               [&](const Cell& cell) { return is_heading(cell.text); });
}

char separator_of(std::string_view text, const IsHeading& is_heading) {
  constexpr std::size_t lines_max = 100;
  std::vector<std::string> lines = support::split(text.substr(0, 16 * cell_bytes_max), "\n");
  lines.resize(std::min(lines.size(), lines_max));
  std::vector<std::pair<std::ptrdiff_t, int>> scores;
  constexpr std::string_view separators = ";\t,|";
  for (const char separator : separators) {
    // One heading alone may be the first word of a title.
    auto& [headings, lines_with_it] = scores.emplace_back(1, 0);
    for (const std::string& line : lines) {
      if (!line.contains(separator)) continue;
      ++lines_with_it;
      headings = std::max(headings, most_headings(line, separator, is_heading));
    }
  }
  return separators[static_cast<std::size_t>(std::ranges::max_element(scores) - scores.begin())];
}

}  // namespace

Workbook read_csv(std::string_view bytes, const IsHeading& is_heading) {
  auto [name, text] = encoding::decode_unlabelled(bytes);
  if (!text || (name == "Windows-1252" && is_garbled(*text))) {
    return unreadable(
        {"the file is neither a workbook nor text in UTF-8 or Windows-1252; save it as .xlsx or "
         "as \"CSV UTF-8\"",
         "le fichier n'est ni un classeur ni un texte en UTF-8 ou Windows-1252 ; enregistrez-le en "
         ".xlsx ou en « CSV UTF-8 »"});
  }
  unify_line_ends(*text);
  const char separator = separator_of(*text, is_heading);
  Workbook strict = CsvParser(separator).parse(*text);
  if (!strict.problem) return strict;
  CsvParser parser(separator);
  parser.tolerate_quotes();
  Workbook tolerant = parser.parse(*text + '\n');
  return tolerant.problem ? strict : tolerant;
}

}  // namespace vigie::sheets
