#include "messages/hl7/reports/report_sections.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "messages/clinical/lexicon.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t heading_bytes_max = 80;
constexpr std::string_view section_blanks = " \t\n";

/// LOINC, and its words here.
struct SectionKind {
  std::string_view code, title;
};
constexpr SectionKind whole_report = {"18748-4", "CR d'imagerie médicale"};
constexpr SectionKind indication = {"55752-0", "Indication"};
constexpr SectionKind technique = {"55111-9", "Technique"};
constexpr SectionKind results = {"59776-5", "Résultats"};
constexpr SectionKind conclusion = {"19005-8", "Conclusion"};

constexpr std::pair<clinical::ListName, const SectionKind*> heading_lists[] = {
    {clinical::ListName("report indication heading"), &indication},
    {clinical::ListName("report technique heading"), &technique},
    {clinical::ListName("report findings heading"), &results},
    {clinical::ListName("report conclusion heading"), &conclusion}};

struct Heading {
  std::size_t begin, end;  ///< with its colon
  const SectionKind* kind;
  bool is_qualified =
      false;  ///< "Conclusion (gauche) :" says more than OBX-3, and stays in the text
  std::size_t text_begin() const { return is_qualified ? begin : end; }
};

std::vector<clinical::Token> heading_words(std::string_view text) {
  std::vector<clinical::Token> words = clinical::tokens_of(text);
  std::erase_if(words, [](const clinical::Token& one) {
    return one.begin == one.end || (!one.is_word() && !one.is_number() && one.text != "@");
  });
  return words;
}

/// Pasted text can lose the line break after a heading in capitals: "CONCLUSIONPas de fracture".
/// @return What precedes the first capitalised word.
std::string_view leading_capitals(std::string_view line) {
  const std::size_t small = line.find_first_of("abcdefghijklmnopqrstuvwxyz");
  const std::size_t initial = line.find_last_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ", small);
  if (small == line.npos || initial == line.npos || line[initial + 1] == ' ') return {};
  return line.substr(0, initial);
}

/// @param is_line `begin` is where a line begins, not only a sentence.
/// @param current The section that `begin` is in; nullptr: none.
std::optional<Heading> heading_at(std::string_view text, std::size_t begin, bool is_line,
                                  const SectionKind* current) {
  // Runs for each sentence: find_first_of() would be too slow on a report of one long line.
  const std::size_t end = std::min({text.find(':', begin), text.find('\n', begin), text.size()});
  const bool has_colon = end < text.size() && text[end] == ':';
  if (!has_colon && !is_line) {
    return std::nullopt;
  }
  const std::string_view written = text.substr(begin, std::min(end - begin, heading_bytes_max));
  const bool is_whole = written.size() == end - begin;
  const std::string_view run_in = is_line ? leading_capitals(written) : "";
  const auto words = heading_words(written), run_in_words = clinical::tokens_of(run_in);
  const std::size_t sign = std::min({written.find('('), written.find(" - "), written.find(" – ")});
  const std::size_t before_sign = heading_words(written.substr(0, sign)).size();
  for (const auto& [list, kind] : heading_lists) {
    const std::size_t length = clinical::phrase_length(list, words);
    if (is_whole && length > 0 && length == words.size()) {
      return Heading{begin, has_colon ? end + 1 : end, kind};
    }
    // "Technique limitée : ..." and "Résultat normal : ..." also begin sentences of the findings.
    const bool is_awaited = kind == &conclusion || (kind == &results && current == &technique);
    const bool goes_on = has_colon && is_whole && written.find_first_of(".;?!") == written.npos;
    const bool is_in_order = kind == &conclusion || (current != &results && current != &conclusion);
    if (!is_in_order) continue;
    if (length > 0 && (length == before_sign || (is_awaited && goes_on))) {
      return Heading{begin, is_awaited && goes_on ? end + 1 : begin, kind, true};
    }
    if (!run_in_words.empty() &&
        clinical::phrase_length(list, run_in_words) == run_in_words.size()) {
      return Heading{begin, begin + run_in.size(), kind};
    }
    if (length > 0 && is_line && kind == &conclusion && words[0].is_upper) {
      return Heading{begin, begin, kind, true};
    }
  }
  return std::nullopt;
}

/// A heading that comes again is text, unless findings would then stand under another title.
bool cuts_section(const Heading& heading, const std::vector<Heading>& earlier) {
  if (earlier.empty()) return true;
  const auto is_finding = [](const Heading& one) {
    return one.kind == &results || one.kind == &conclusion;
  };
  const bool is_new = std::none_of(earlier.begin(), earlier.end(), [&](const Heading& other) {
    return other.kind == heading.kind && !other.is_qualified;
  });
  return earlier.back().kind != heading.kind &&
         (is_new || (is_finding(heading) && !is_finding(earlier.back())));
}

std::vector<Heading> headings_in(std::string_view text) {
  std::vector<Heading> out;
  std::size_t at = text.find_first_not_of(section_blanks);
  bool is_line = true;
  while (at < text.size()) {
    const auto heading = heading_at(text, at, is_line, out.empty() ? nullptr : out.back().kind);
    if (heading && cuts_section(*heading, out)) {
      out.push_back(*heading);
      at = heading->text_begin();
    }
    const std::size_t end = text.find_first_of(".;?!\n", at);
    if (end == std::string_view::npos) break;
    at = std::min(text.find_first_not_of(section_blanks, end + 1), text.size());
    is_line = text.substr(end, at - end).find('\n') != std::string_view::npos;
  }
  return out;
}

void add_section(std::vector<ReportSection>& out, const SectionKind& kind, std::string_view text) {
  text = support::trim(text, section_blanks);
  if (!text.empty()) {
    out.push_back({std::string(kind.code), std::string(kind.title), std::string(text)});
  }
}

bool is_addendum_heading(std::string_view line) {
  constexpr std::string_view dated = "ADDENDUM DU ";
  if (line.starts_with(dated) && line.ends_with(')'))
    line = line.substr(0, line.rfind('('));  // time zone
  return line == "ADDENDUM" || (line.starts_with(dated) &&
                                line.find_first_not_of("0123456789/: ", dated.size()) == line.npos);
}

/// @param addendum The heading under which `text` stands; empty: none.
void add_typed_sections(std::vector<TypedSection>& out, std::string_view addendum,
                        std::string_view text) {
  const std::vector<Heading> headings = headings_in(text);
  const auto part = [&](std::size_t begin, std::size_t end) {
    return support::trim(text.substr(begin, end - begin), section_blanks);
  };
  const std::string_view opening = part(0, headings.empty() ? text.size() : headings.front().begin);
  if (!opening.empty() || !addendum.empty()) {
    out.push_back({std::string(addendum), std::string(opening), false, !addendum.empty()});
  }
  for (std::size_t i = 0; i < headings.size(); ++i) {
    const std::size_t end = i + 1 < headings.size() ? headings[i + 1].begin : text.size();
    std::string_view heading = part(headings[i].begin, headings[i].text_begin());
    if (heading.ends_with(':')) heading.remove_suffix(1);
    out.push_back({std::string(support::trim(heading, section_blanks)),
                   std::string(part(headings[i].text_begin(), end)),
                   headings[i].kind == &conclusion});
  }
}

std::vector<ReportSection> sections_of_region(std::string_view text) {
  std::vector<ReportSection> out;
  const std::vector<Heading> headings = headings_in(text);
  if (headings.empty()) {
    add_section(out, results, text);
    return out;
  }
  add_section(out, whole_report, text.substr(0, headings.front().begin));
  for (std::size_t i = 0; i < headings.size(); ++i) {
    const std::size_t end = i + 1 < headings.size() ? headings[i + 1].begin : text.size();
    const std::size_t begin = headings[i].text_begin();
    add_section(out, *headings[i].kind, text.substr(begin, end - begin));
  }
  return out;
}

/// The text of all sections of that kind.
std::string section_text(const std::vector<ReportSection>& sections, const SectionKind& kind) {
  std::vector<std::string> texts;
  for (const ReportSection& section : sections) {
    if (section.code == kind.code) texts.push_back(section.text);
  }
  return support::join(texts, "\n");
}

/// What a region contributes to the section of that kind. Its conclusion is its whole text if it
/// has none, and always includes its addenda.
std::string region_share(std::string_view text, const SectionKind& kind) {
  const std::size_t addenda = std::min(text.find("\n\nADDENDUM"), text.size());
  std::string share = section_text(sections_of_region(text.substr(0, addenda)), kind);
  if (&kind != &conclusion) return share;
  return share.empty() ? std::string(text) : share.append(text.substr(addenda));
}

std::vector<ReportSection> sections_of_split(std::string_view text) {
  std::vector<ReportSection> out;
  const std::vector<RegionBlock> blocks = region_blocks(text);
  for (const SectionKind* kind : {&whole_report, &indication, &technique, &results, &conclusion}) {
    std::string joined;
    if (kind == &whole_report) joined = blocks.front().text;
    if (kind == &conclusion) joined = incomplete_line(text);
    for (const RegionBlock& block : std::span(blocks).subspan(1)) {
      const std::string share = region_share(block.text, *kind);
      if (!share.empty()) joined.append("\n\n").append(block.heading).append("\n").append(share);
    }
    add_section(out, *kind, joined);
  }
  return out;
}

}  // namespace

std::vector<ReportSection> sections_of(std::string_view text) {
  return is_split_report(text) ? sections_of_split(text) : sections_of_region(text);
}

ReportBody body_of(std::string_view text) {
  ReportBody out;
  std::string opening, unheaded;
  for (const ReportSection& section : sections_of_region(text)) {
    const std::string lines = section.text + '\n';
    if (section.code == whole_report.code) opening = lines;
    if (section.code == results.code) out.findings += lines;
    if (section.code == conclusion.code) {
      const bool has_heading = lines.starts_with("CONCLUSION ");  // a qualified one
      out.conclusion += lines.substr(has_heading ? lines.find(' ') : 0);
    }
    if (!out.conclusion.empty()) continue;
    if (section.code == technique.code) unheaded = lines.substr(lines.find_first_of(".\n"));
    if (section.code == indication.code) {
      const std::size_t gap = lines.find("\n\n");
      unheaded = lines.substr(gap == lines.npos ? lines.find('\n', lines.rfind('?') + 1) : gap);
    }
  }
  if (out.findings.empty()) out.findings = opening + unheaded;
  return out;
}

std::vector<TypedSection> typed_sections_of(std::string_view text) {
  std::vector<TypedSection> out;
  std::string_view addendum;
  std::size_t begin = 0;
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = std::min(text.find('\n', at), text.size());
    const std::string_view line = support::trim(text.substr(at, end - at), " \t:");
    if (!is_addendum_heading(line)) continue;
    add_typed_sections(out, addendum, text.substr(begin, at - begin));
    addendum = line;
    begin = end;
  }
  add_typed_sections(out, addendum, text.substr(begin));
  return out;
}

bool has_conclusion(const std::vector<TypedSection>& sections) {
  const auto addendum = std::ranges::find_if(sections, &TypedSection::is_addendum);
  return std::any_of(sections.begin(), addendum, [](const TypedSection& one) {
    return one.is_conclusion && !one.text.empty();
  });
}

bool is_conclusion_empty(std::string_view text) {
  const std::vector<Heading> headings = headings_in(text);
  for (std::size_t i = 0; i < headings.size(); ++i) {
    if (headings[i].kind != &conclusion) continue;
    const std::size_t end = i + 1 < headings.size() ? headings[i + 1].begin : text.size();
    if (heading_words(text.substr(headings[i].end, end - headings[i].end)).empty()) return true;
  }
  // The last of several examinations, and English reports, have headings that do not cut.
  const std::string words = clinical::normalised(text);
  const bool ends_in_colon = support::trim(text, section_blanks).ends_with(':');
  return words == " " ||
         (ends_in_colon && (words.ends_with(" CONCLUSION ") || words.ends_with(" IMPRESSION ")));
}

}  // namespace vigie::hl7
