// Splits a report's text into sections at its headings.
#pragma once

#include <string_view>
#include <vector>

#include "messages/hl7/reports/report.hpp"

namespace vigie::hl7 {

/// In the text's order, nothing of it left out but the headings themselves. A heading stands at the
/// beginning of a line or sentence and ends in a colon, or has its line to itself: "CONCLUSION :".
/// Each cuts once; what comes again is text, so that a report of two examinations stays in order.
/// A qualified heading, "CONCLUSION (gauche) :", cuts too and stays in its section's text.
/// What stands before the first heading is the report's own; a text without any is all results.
///
/// A split report has one section of each kind, in which each region stands under its heading line.
/// Its conclusion covers every region, because some systems show nothing else.
std::vector<ReportSection> sections_of(std::string_view text);

/// Without indication and technique, which repeat the order. Findings that have no heading follow
/// the technique's first sentence, or the indication's first paragraph.
struct ReportBody {
  std::string findings, conclusion;
};
ReportBody body_of(std::string_view text);

/// A section under its heading as the reader typed it, without the colon.
struct TypedSection {
  std::string heading;  ///< empty: there is none, or it is qualified and starts the text
  std::string text;
  bool is_conclusion = false;
  bool is_addendum = false;
};
/// The same cuts as sections_of(), for printing: no word is replaced, added or left out.
/// A line such as "ADDENDUM DU 28/12/2026 04:41 :", which a correction keeps, cuts too.
/// Pass a split report one region at a time, as to body_of() and is_conclusion_empty().
std::vector<TypedSection> typed_sections_of(std::string_view text);

/// An empty conclusion, or that of an addendum, does not count.
bool has_conclusion(const std::vector<TypedSection>& sections);

/// No letter or digit follows the conclusion's heading, or the text has none at all. A report
/// without that heading is not judged.
bool is_conclusion_empty(std::string_view text);

}  // namespace vigie::hl7
