// Reads the report of a split exam (T59), which the room stores as one text with a heading line for
// each region. Documents derive everything from that text, so a version never changes once sent.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/node/region_headings.hpp"

namespace vigie::hl7 {

bool is_split_report(std::string_view text);

/// Each region's text, without its heading. An ordinary report is one text.
std::vector<std::string_view> region_texts(std::string_view text);

/// The line that names the regions which are still being read; empty: there is none.
std::string_view incomplete_line(std::string_view text);

struct RegionAuthor {
  std::string name, rpps;
  bool operator==(const RegionAuthor&) const = default;
};
/// The readers and reviewers that the headings name, each once, except for `signer`.
std::vector<RegionAuthor> co_authors(std::string_view text, const RegionAuthor& signer);

}  // namespace vigie::hl7
