// A report as it is printed: every text of the page, in French, with its place. It is the input of
// vigie-pdf (nodes/pdf), which only lays it out. report_printing.hpp builds it from an exam.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace vigie::delivery {

/// The letters identify the parts in the encoded form.
enum class PrintedPart : char {
  metadata = 'm',       ///< label: the time of signing (HL7 TS); text: the file's title
  hospital = 'h',       ///< letterhead: name, and further lines
  service = 'v',        ///< letterhead: the reading centre
  status = 's',         ///< label: status and version, on every page; text: a watermark, if any
  page_header = 'r',    ///< after page 1: the patient's name, and the identifiers
  page_footer = 'f',    ///< on every page
  title = 't',          ///< the kind of document, and the procedure
  side = 'c',           ///< label only
  critical = 'k',       ///< label only; repeated in each page header
  patient_field = 'p',  ///< the left column of the identity panel; the first is the name
  exam_field = 'e',     ///< its right column
  // The remaining parts are printed in the order of the list.
  notice = 'n',
  divider = 'd',  ///< label only: starts an addendum, the text that it completes, or the details
  region = 'a',   ///< starts a region of a split report: its title, and who has read it
  section = 'b',  ///< a heading, which may be empty, and the signed text under it
  conclusion = 'o',
  change = 'x',  ///< a corrected passage, before or after; see printed_highlight
  signature = 'g',
  detail = 'i',
  link = 'l',  ///< a detail whose text is a web address
};

/// In the text of a `change`, the changed words stand between two of these.
inline constexpr char printed_highlight = '\x01';

enum class PrintedTone : char { plain = '-', caution = '?', danger = '!' };

/// Texts are UTF-8 without control characters other than '\n' and printed_highlight.
struct PrintedItem {
  PrintedPart part = PrintedPart::section;
  std::string label, text;
  PrintedTone tone = PrintedTone::plain;
  bool operator==(const PrintedItem&) const = default;
};

struct PrintedReport {
  std::vector<PrintedItem> items;
  bool operator==(const PrintedReport&) const = default;

  /// An empty item if there is none.
  PrintedItem first(PrintedPart part) const;
};

inline constexpr std::size_t printed_bytes_max = 16 * 1024 * 1024;

/// For the pipe to vigie-pdf, which is installed with its callers. It is never stored.
std::string encode_printed(const PrintedReport& report);
std::optional<PrintedReport> decode_printed(std::string_view bytes);

}  // namespace vigie::delivery
