// The texts are compared by sentence, and the sentences that differ by word. A changed word is so
// shown in its sentence, and the tables of the longest common subsequence stay small.
#include "messages/hl7/reports/report_changes.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <span>
#include <utility>

#include "messages/hl7/reports/report_sections.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

/// Beyond this, all between the common start and the common end counts as changed.
constexpr std::size_t compared_pairs_max = 250'000;

/// A sentence or a word.
struct ComparedText {
  std::string text;
  std::string heading = {};
  bool is_changed = true;
};
using ComparedTexts = std::span<ComparedText>;

bool keep_if_equal(ComparedText& a, ComparedText& b) {
  if (a.text != b.text) return false;
  a.is_changed = b.is_changed = false;
  return true;
}

/// Clears `is_changed` along a longest common subsequence.
void keep_common(ComparedTexts a, ComparedTexts b) {
  while (!a.empty() && !b.empty() && keep_if_equal(a.front(), b.front())) {
    a = a.subspan(1);
    b = b.subspan(1);
  }
  while (!a.empty() && !b.empty() && keep_if_equal(a.back(), b.back())) {
    a = a.first(a.size() - 1);
    b = b.first(b.size() - 1);
  }
  if (a.size() * b.size() > compared_pairs_max) return;
  std::vector common(a.size() + 1, std::vector<std::uint32_t>(b.size() + 1));
  for (std::size_t i = a.size(); i-- > 0;) {
    for (std::size_t j = b.size(); j-- > 0;) {
      common[i][j] = a[i].text == b[j].text ? common[i + 1][j + 1] + 1
                                            : std::max(common[i + 1][j], common[i][j + 1]);
    }
  }
  for (std::size_t i = 0, j = 0; i < a.size() && j < b.size();) {
    const bool is_kept = keep_if_equal(a[i], b[j]),
               is_removed = common[i + 1][j] >= common[i][j + 1];
    if (is_kept || is_removed) ++i;
    if (is_kept || !is_removed) ++j;
  }
}

/// Headings count as sentences, except that of an addendum, which was not part of its text.
std::vector<ComparedText> compared_sentences(const std::vector<TypedSection>& sections) {
  std::vector<ComparedText> out;
  for (const TypedSection& section : sections) {
    if (!section.heading.empty() && !section.is_addendum) out.push_back({section.heading + " :"});
    for (const std::string& line : support::split(section.text, "\r\n")) {
      bool is_start = true;
      for (const std::string& word : support::split(line, " \t")) {
        if (is_start) out.push_back({{}, section.heading});
        out.back().text.append(is_start ? "" : " ").append(word);
        is_start = word.ends_with('.');
      }
    }
  }
  return out;
}

/// Regions are compared one by one. An ordinary report has one.
struct ComparedRegion {
  std::string_view title;
  std::vector<TypedSection> before = {}, after = {};
};

void add_regions(std::vector<ComparedRegion>& regions, std::string_view text,
                 std::vector<TypedSection> ComparedRegion::* side) {
  const std::string_view notice = incomplete_line(text);
  for (const RegionBlock& block : region_blocks(text)) {
    if (block.text == notice) continue;
    const std::string_view title = block.heading.empty() ? other_regions_title : block.title();
    auto region = std::ranges::find(regions, title, &ComparedRegion::title);
    if (region == regions.end()) region = regions.insert(region, ComparedRegion{title});
    std::ranges::move(typed_sections_of(block.text), std::back_inserter((*region).*side));
  }
}

/// How many of the addendum's words the region has under an addendum's heading.
std::ptrdiff_t kept_words(const ComparedRegion& region, const std::vector<std::string>& words) {
  std::string kept;
  for (const TypedSection& section : region.after) {
    if (section.is_addendum || !kept.empty()) kept += ' ' + section.text;
  }
  return std::ranges::count_if(words, [&](const std::string& word) { return kept.contains(word); });
}

/// Puts an addendum where the correction has it, so that it does not count as moved.
void place_addendum(std::vector<ComparedRegion>& regions, std::string_view text) {
  constexpr std::size_t sample_bytes = 1000;
  const auto words = support::split(text.substr(0, sample_bytes), " \t\r\n");
  ComparedRegion& region = *std::ranges::max_element(
      regions, {}, [&](const ComparedRegion& one) { return kept_words(one, words); });
  // A correction starts with the addenda in the console, and ends with them on the board.
  const bool is_first = !region.after.empty() && region.after.front().is_addendum;
  const std::vector<TypedSection> added = typed_sections_of(text);
  region.before.insert(is_first ? region.before.begin() : region.before.end(), added.begin(),
                       added.end());
}

/// The newest whole text and its addenda.
std::vector<const VersionText*> versions_in_force(const std::vector<VersionText>& versions) {
  std::vector<const VersionText*> in_force;
  for (const VersionText& version : versions) {
    if (version.kind != ReportKind::addendum) in_force.clear();
    if (version.kind != ReportKind::withdrawal) in_force.push_back(&version);
  }
  return in_force;
}

/// The words of the changed sentences from `at` on. Moves `at` past the next unchanged sentence.
std::vector<ComparedText> take_changed_words(ComparedTexts sentences, std::size_t& at) {
  std::vector<ComparedText> words;
  for (; at < sentences.size() && sentences[at].is_changed; ++at) {
    for (const std::string& word : support::split(sentences[at].text, " ")) {
      words.push_back({word, sentences[at].heading});
    }
  }
  ++at;
  return words;
}

std::vector<TextRun> text_runs(ComparedTexts words) {
  std::vector<TextRun> runs;
  const auto append = [&](std::string_view text, bool is_changed) {
    if (runs.empty() || runs.back().is_changed != is_changed) runs.push_back({{}, is_changed});
    runs.back().text += text;
  };
  for (const ComparedText& word : words) {
    if (!runs.empty()) append(" ", word.is_changed && runs.back().is_changed);
    append(word.text, word.is_changed);
  }
  return runs;
}

std::vector<ChangedPassage> changes_in(const ComparedRegion& region) {
  auto before = compared_sentences(region.before), after = compared_sentences(region.after);
  keep_common(before, after);
  std::vector<ChangedPassage> passages;
  for (std::size_t i = 0, j = 0; i < before.size() || j < after.size();) {
    auto removed = take_changed_words(before, i), added = take_changed_words(after, j);
    if (std::ranges::equal(removed, added, {}, &ComparedText::text, &ComparedText::text)) continue;
    keep_common(removed, added);
    passages.push_back(
        {(added.empty() ? removed : added).front().heading, text_runs(removed), text_runs(added)});
  }
  return passages;
}

}  // namespace

std::vector<ChangedPassage> changed_passages(const std::vector<VersionText>& earlier,
                                             std::string_view corrected) {
  const std::vector<const VersionText*> in_force = versions_in_force(earlier);
  if (in_force.empty()) return {};
  std::vector<ComparedRegion> regions = {{other_regions_title}};
  add_regions(regions, corrected, &ComparedRegion::after);
  add_regions(regions, in_force.front()->text, &ComparedRegion::before);
  for (std::size_t i = 1; i < in_force.size(); ++i) place_addendum(regions, in_force[i]->text);
  std::vector<ChangedPassage> passages;
  for (const ComparedRegion& region : regions) {
    const std::string title(regions.size() > 1 ? region.title : "");
    for (ChangedPassage& passage : changes_in(region)) {
      passage.heading = support::join_filled({title, passage.heading}, " · ");
      passages.push_back(std::move(passage));
    }
  }
  return passages;
}

}  // namespace vigie::hl7
