#include "messages/hl7/reports/read_back.hpp"

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/report_checks.hpp"
#include "messages/hl7/reports/report_sections.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/hl7/text/spelling.hpp"

namespace vigie::hl7 {

namespace {

/// A field is a pair of square brackets on one line. "[1]" and "[0-5]" are not fields. The editor's
/// Tab key stops at the same places (nodes/board/pages/reader/report_text.ts).
std::vector<std::string> template_fields_in(std::string_view text) {
  constexpr std::size_t count_max = 20;
  std::vector<std::string> fields;
  std::size_t open = text.find('[');
  while (open != text.npos && fields.size() < count_max) {
    const std::size_t end = text.find_first_of("[]\n", open + 1);
    if (end == text.npos) break;
    const bool is_number = text[open + 1] >= '0' && text[open + 1] <= '9';
    if (text[end] == ']' && !is_number) fields.emplace_back(text.substr(open, end + 1 - open));
    open = text.find('[', end);
  }
  return fields;
}

}  // namespace

bool is_rtf(std::string_view text) { return text.contains("{\\rtf"); }

Result<ReadBack> read_back(std::string_view sealed, Side side, std::string_view typed) {
  ReadBack out;
  const Repertoire repertoire = repertoire_named(unsealed(sealed).repertoire);
  out.text = spelled(typed, repertoire);
  if (is_rtf(out.text)) return error_of(Errc::bad_value, Why::rich_text);
  out.is_altered = out.text != typed;
  for (const std::string_view region : region_texts(typed)) {
    const std::string text = spelled(region, repertoire);
    out.names_only_opposite_side |= names_only_opposite_side(text, side);
    out.has_empty_conclusion |= is_conclusion_empty(text);
  }
  out.unfilled_fields = template_fields_in(typed);
  return out;
}

}  // namespace vigie::hl7
