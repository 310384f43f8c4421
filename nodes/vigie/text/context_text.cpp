#include "nodes/vigie/text/context_text.hpp"

#include <nlohmann/json.hpp>
#include <string_view>

#include "messages/support/text.hpp"
#include "nodes/vigie/text/french_terms.hpp"

namespace vigie::cli {
namespace {

std::vector<hl7::ContextItem> items_in(std::string_view sealed) {
  std::vector<hl7::ContextItem> context = hl7::unsealed(sealed).context;
  std::erase_if(context, [](const hl7::ContextItem& item) { return item.text.empty(); });
  return context;
}

}  // namespace

std::vector<hl7::ContextItem> context_of(const ExamCard& card) {
  std::vector<hl7::ContextItem> context = items_in(card.sealed);
  for (const std::string& answer : card.answers) context.push_back({"answer", answer});
  return context;
}

std::vector<hl7::ContextItem> context_of(const replies::ExamDetail& exam) {
  return items_in(exam.sealed);
}

Json context_json(const std::vector<hl7::ContextItem>& context) {
  Json rows = Json::array();
  for (const hl7::ContextItem& item : context) {
    rows.push_back({{"code", item.code}, {"text", item.text}});
  }
  return rows;
}

std::vector<std::string> context_lines(const std::vector<hl7::ContextItem>& context) {
  std::vector<std::string> lines, ordinary, other;
  for (const hl7::ContextItem& item : context) {
    if (item.code == "other") {
      other.push_back(on_one_line(item.text));
      continue;
    }
    using presentation::Emphasis;
    const Emphasis emphasis = presentation::emphasis_of(Group::context, item.code);
    const std::string mark = emphasis == Emphasis::safety ? "!! " : "";
    (emphasis == Emphasis::none ? ordinary : lines)
        .push_back(on_one_line(mark + in_french(Group::context, item.code) + " : " + item.text));
  }
  if (!other.empty()) {
    std::string heading = in_french(Group::context, "other");
    heading.front() = support::upper_case(heading).front();
    other.front().insert(0, heading + " : ");
  }
  lines.insert(lines.end(), ordinary.begin(), ordinary.end());
  lines.insert(lines.end(), other.begin(), other.end());
  return lines;
}

std::string text_of(const std::vector<hl7::ContextItem>& context) {
  std::string text;
  for (const std::string& line : context_lines(context)) text += ", " + line;
  return text;
}

}  // namespace vigie::cli
