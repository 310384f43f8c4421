// A doctor's text is never parsed as structure (T75). The PDF, the HL7 sections and the screens
// find a report's regions by their heading lines, so only the room's own lines may look like one.
#include <algorithm>
#include <ranges>

#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/region_headings.hpp"

namespace vigie::room {
namespace {

/// Wider than is_region_heading(): decoding and respelling can turn a similar line into a heading.
bool resembles_room_line(std::string_view line) {
  constexpr std::size_t title_start_max = 16, notice_start_max = 4;
  if (line.starts_with(quotation_mark)) return false;
  const bool is_like_heading =
      line.find("GION") <= title_start_max && line.find(':', line.find("LECTURE")) != line.npos;
  return is_like_heading || line.find("COMPTE RENDU INCOMPLET") <= notice_start_max;
}

/// The title and the reader. The labels after them change while the exam is read.
std::string_view title_and_reader(std::string_view heading) {
  return heading.substr(0, heading.find(')', heading.find("(RPPS ")));
}

/// The start of each heading that the room has written for this exam.
std::vector<std::string> written_headings(const State& state, const Exam& exam) {
  std::vector<std::string> headings;
  const auto add_from = [&](std::string_view whole) {
    for (const RegionBlock& block : region_blocks(whole) | std::views::drop(1))
      headings.emplace_back(title_and_reader(block.heading));
  };
  add_from(whole_report(state, exam, {}).text);
  for (const Report& report : exam.reports) add_from(report.text);
  return headings;
}

/// Removes the heading from `unused`: a second line for the same region is a quotation.
bool take_heading(std::vector<std::string>& unused, std::string_view line) {
  if (!is_region_heading(line) || !std::ranges::contains(unused, title_and_reader(line)))
    return false;
  // The parser would take typed words for a part of the heading.
  const std::string_view labels = without_typed_end(line).substr(title_and_reader(line).size());
  if (labels.contains("(RPPS ") && !labels.starts_with(") - RELECTURE : ")) return false;
  const std::string_view title = RegionBlock{line, {}}.title();
  std::erase_if(unused,
                [&](const std::string& one) { return RegionBlock{one, {}}.title() == title; });
  return true;
}

/// The list names only regions into which this exam has been split.
bool lists_own_regions(const State& state, const Exam& exam, std::string_view list) {
  std::vector<std::string> titles = {std::string(other_regions_title)};
  for (const Exam* child : family_of(state, exam)) {
    if (child->purpose == Purpose::region) titles.push_back(region_title(child->request.region));
  }
  for (const RegionText& one : exam.regions) titles.push_back(region_title(one.region));
  return std::ranges::all_of(
      std::views::split(list, std::string_view(", ")), [&](const auto& item) {
        const std::string_view title(item);  // without the number of a second reading
        return std::ranges::contains(titles,
                                     title.substr(0, title.find_last_not_of(" 0123456789") + 1));
      });
}

/// A copy of this exam's whole report includes its notice. @return What follows it on the line.
std::string_view without_copied_notice(const State& state, const Exam& exam,
                                       std::string_view line) {
  if (!line.starts_with(incomplete_headline)) return line;
  std::string_view rest = line.substr(incomplete_headline.size()), typed = line;
  for (const std::string_view label :
       {incomplete_notice.substr(incomplete_headline.size()), uncovered_label}) {
    if (!rest.starts_with(label)) continue;
    const std::size_t end = rest.find('.');
    if (end == rest.npos ||
        !lists_own_regions(state, exam, rest.substr(label.size(), end - label.size())))
      break;
    rest.remove_prefix(std::min(rest.find_first_not_of(' ', end + 1), rest.size()));
    typed = rest;
  }
  return typed;
}

}  // namespace

std::string with_quoted_headings(const State& state, const Exam& exam, std::string typed) {
  if (!typed.contains("LECTURE") && !typed.contains("INCOMPLET")) return typed;
  const Exam* parent = state.exams().find(exam.parent);
  const bool joins_parent =
      parent && (exam.purpose == Purpose::region || exam.purpose == Purpose::supervision);
  const Exam& reported = joins_parent ? *parent : exam;
  const bool has_regions = is_split(state, reported);
  std::vector<std::string> unused;
  if (has_regions) unused = written_headings(state, reported);

  std::string quoted;
  const std::string_view text = typed;
  for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
    end = std::min(text.find('\n', at), text.size() - 1) + 1;
    std::string_view line = text.substr(at, end - at);
    if (has_regions) line = without_copied_notice(state, reported, line);
    const std::string_view words = without_blank_ends(line);
    if (resembles_room_line(words) && !take_heading(unused, words)) quoted += quotation_mark;
    quoted += line;
  }
  return quoted;
}

}  // namespace vigie::room
