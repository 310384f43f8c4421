// The lines that the room writes into the report of a split exam (T59). They are part of level 12.
//
//   COMPTE RENDU INCOMPLET. Lecture en cours : RÉGION RACHIS.
//   COMPTE RENDU INCOMPLET. Non couvert par ce compte rendu : RÉGION COU.   (from level 13 on)
//   AUTRES RÉGIONS - LECTURE : NAME (RPPS NUMBER) - RELECTURE : NAME (RPPS NUMBER)
//   RÉGION THORAX - LECTURE : NAME (RPPS NUMBER) - PROVISOIRE
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

namespace vigie {

inline constexpr std::string_view incomplete_notice = "COMPTE RENDU INCOMPLET. Lecture en cours : ";
inline constexpr std::string_view incomplete_headline = "COMPTE RENDU INCOMPLET. ";
inline constexpr std::string_view uncovered_label = "Non couvert par ce compte rendu : ";
/// Stands before a typed line that would otherwise be taken for one of the room's (T75).
inline constexpr std::string_view quotation_mark = "> ";
inline constexpr std::string_view other_regions_title = "AUTRES RÉGIONS";
inline constexpr std::string_view region_title_start = "RÉGION ";
inline constexpr std::string_view region_reader_label = " - LECTURE : ";
inline constexpr std::string_view provisional_region_label = " - PROVISOIRE";
inline constexpr std::string_view outdated_region_label =
    " - RÉDIGÉ AVANT UNE MODIFICATION DE LA DEMANDE";

struct RegionBlock {
  std::string_view heading;  ///< empty for the text before the first heading
  std::string_view text;     ///< without the blank lines around it

  std::string_view title() const { return heading.substr(0, heading.find(region_reader_label)); }
};

inline bool is_region_heading(std::string_view line) {
  return (line.starts_with(region_title_start) || line.starts_with(other_regions_title)) &&
         line.find(region_reader_label) != line.npos;
}

inline std::string_view without_blank_ends(std::string_view text) {
  constexpr std::string_view blanks = " \t\r\n";
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

inline std::string_view without_notice_line(std::string_view text) {
  if (!text.starts_with(incomplete_headline)) return text;
  return text.substr(std::min(text.find('\n'), text.size()));
}

/// Words that a doctor has typed at the end of a heading's line belong to the text.
inline std::string_view without_typed_end(std::string_view line) {
  std::size_t end = line.find(')', line.rfind("(RPPS "));
  if (end == line.npos) return line;
  ++end;
  for (const std::string_view label : {provisional_region_label, outdated_region_label}) {
    if (line.substr(end).starts_with(label)) end += label.size();
  }
  return line.substr(0, end);
}

/// The first block has no heading, and may be empty. An ordinary report has no other.
inline std::vector<RegionBlock> region_blocks(std::string_view text) {
  std::vector<RegionBlock> blocks(1);
  std::size_t begin = 0;
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = std::min(text.find('\n', at), text.size());
    const std::string_view line = without_blank_ends(text.substr(at, end - at));
    if (!is_region_heading(line)) continue;
    blocks.back().text = without_blank_ends(text.substr(begin, at - begin));
    blocks.push_back({without_typed_end(line), {}});
    begin = static_cast<std::size_t>(line.data() - text.data()) + blocks.back().heading.size();
  }
  blocks.back().text = without_blank_ends(text.substr(begin));
  return blocks;
}

/// Empty if `text` has no region with that title.
inline std::string_view words_under(std::string_view title, std::string_view text) {
  const std::vector<RegionBlock> blocks = region_blocks(text);
  const auto found = std::ranges::find(blocks, title, &RegionBlock::title);
  return found == blocks.end() ? std::string_view{} : found->text;
}

}  // namespace vigie
