#include "messages/hl7/reports/split_report.hpp"

#include <algorithm>
#include <utility>

namespace vigie::hl7 {
namespace {

/// Reads "NAME (RPPS NUMBER)" or "NAME" after `label`. Without that label, the name is empty.
RegionAuthor author_after(std::string_view heading, std::string_view label) {
  constexpr std::string_view number_label = " (RPPS ";
  const std::size_t at = heading.find(label);
  if (at == heading.npos) return {};
  std::string_view person = heading.substr(at + label.size());
  for (const std::string_view next : {" - RELECTURE", " - PROVISOIRE", " - RÉDIGÉ"})
    person = person.substr(0, person.find(next));
  const std::size_t name_end = person.find(number_label);
  if (name_end == person.npos) return {std::string(person), {}};
  const std::string_view number = person.substr(name_end + number_label.size());
  if (number.starts_with("inconnu")) return {std::string(person.substr(0, name_end)), {}};
  return {std::string(person.substr(0, name_end)), std::string(number.substr(0, number.find(')')))};
}

bool is_same_author(const RegionAuthor& one, const RegionAuthor& other) {
  return one.rpps.empty() || other.rpps.empty() ? one.name == other.name : one.rpps == other.rpps;
}

}  // namespace

bool is_split_report(std::string_view text) {
  return text.contains(region_reader_label) && region_blocks(text).size() > 1;
}

std::vector<std::string_view> region_texts(std::string_view text) {
  if (!is_split_report(text)) return {text};
  std::vector<std::string_view> texts;
  for (const RegionBlock& block : region_blocks(text)) {
    if (!block.text.empty()) texts.push_back(block.text);
  }
  return texts;
}

std::string_view incomplete_line(std::string_view text) {
  if (!is_split_report(text)) return {};
  std::string_view opening = region_blocks(text).front().text;
  while (!opening.empty() && !opening.starts_with(incomplete_headline))
    opening.remove_prefix(std::min(opening.find('\n'), opening.size() - 1) + 1);
  return opening.substr(0, opening.find('\n'));
}

std::vector<RegionAuthor> co_authors(std::string_view text, const RegionAuthor& signer) {
  std::vector<RegionAuthor> authors;
  const std::vector<RegionBlock> blocks = region_blocks(text);
  if (blocks.size() <= 2) return authors;  // the signer answers for a single region
  for (const RegionBlock& block : blocks) {
    for (const std::string_view label : {region_reader_label, {" - RELECTURE : "}}) {
      RegionAuthor author = author_after(block.heading, label);
      const auto is_same = [&](const RegionAuthor& one) { return is_same_author(one, author); };
      if (author.name.empty() || is_same(signer) || std::ranges::any_of(authors, is_same)) continue;
      authors.push_back(std::move(author));
    }
  }
  return authors;
}

}  // namespace vigie::hl7
