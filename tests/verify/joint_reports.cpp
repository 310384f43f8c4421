#include "tests/verify/joint_reports.hpp"

#include <algorithm>
#include <sstream>

#include "messages/types/exam_number.hpp"

namespace vigie::verify {
namespace {

std::vector<std::string> doctors_lines(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream input(text);
  for (std::string line; std::getline(input, line);) {
    line.erase(0, line.find_first_not_of(" \t\r"));
    line.erase(line.find_last_not_of(" \t\r") + 1);
    const bool is_heading = line == "ADDENDUM" || line.starts_with("COMPTE RENDU INCOMPLET") ||
                            has_region_heading(line);
    if (!line.empty() && !is_heading) lines.push_back(line);
  }
  return lines;
}

}  // namespace

bool has_region_heading(std::string_view text) { return text.find(" - LECTURE : ") != text.npos; }

bool is_countersignature(const Journals& journals, LogIndex index) {
  const auto entry = journals.proposals().find(index);
  if (entry == journals.proposals().end()) return false;
  const Command& command = entry->second.command;
  const auto* forwarded = std::get_if<FileReport>(&command);
  const Sign* sign =
      forwarded ? std::get_if<Sign>(&forwarded->report) : std::get_if<Sign>(&command);
  return sign && sign->countersigns;
}

bool may_be_split(const Journals& journals, ExamId exam) {
  if (is_local_exam(exam) || (journals.record(exam) && journals.first().value > 1)) return true;
  return std::ranges::any_of(journals.proposals(), [&](const auto& entry) {
    const auto* ask = std::get_if<AskRead>(&entry.second.command);
    return ask && ask->exam == exam && ask->purpose == Purpose::region;
  });
}

std::optional<std::vector<const ReportText*>> texts_joined_in(
    const HospitalReport& report, const std::vector<const ReportText*>& candidates) {
  const std::vector<std::string> received = doctors_lines(report.text);
  std::vector<std::string> unsigned_lines = received;
  std::vector<const ReportText*> whole;
  HospitalReport part = report;
  for (const ReportText* text : candidates) {
    bool is_whole = true;
    for (const std::string& written : doctors_lines(text->text)) {
      const auto is_same = [&](const std::string& line) {
        part.text = line;
        return is_text_of(part, written);
      };
      is_whole &= std::ranges::any_of(received, is_same);
      std::erase_if(unsigned_lines, is_same);
    }
    if (is_whole) whole.push_back(text);
  }
  if (!unsigned_lines.empty()) return std::nullopt;
  return whole;
}

}  // namespace vigie::verify
