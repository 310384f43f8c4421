#include "nodes/board/json/audit_labels.hpp"

#include <fmt/core.h>

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "messages/support/text.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::board {
namespace {

std::string_view french_command(std::string_view name) {
  for (std::size_t i = 1; i < std::variant_size_v<Command>; ++i) {
    if (command_info(i).name == name) return command_info(i).french;
  }
  return {};
}

std::string_view outcome_label(std::string_view name, Language language) {
  for (std::uint16_t number = 1; number < 128; ++number) {
    const ErrcInfo info = errc_info(static_cast<Errc>(number));
    if (info.name == name) return language == Language::french ? info.french : info.text;
  }
  return {};
}

/// "Anne gains the role auditor", from the detail "person=405 role=auditor (Anne)".
std::string rights_sentence(const std::string& detail, bool is_gained, Language language) {
  static const std::map<std::string, std::string_view> french = {
      {"role", "le rôle"},       {"hospital", "le rattachement à"},   {"centre", "le centre"},
      {"area", "le territoire"}, {"qualification", "l’habilitation"}, {"key", "la clé n°"}};
  const std::vector<std::string> words = support::split(detail, " =");
  const std::size_t open = detail.find('(');
  if (words.size() < 4 || open == std::string::npos || !french.contains(words[2])) return {};
  const std::string name = detail.substr(open + 1, detail.size() - open - 2);
  const std::string& kind = words[2];
  std::string value = words[3];
  if (kind == "role" || kind == "qualification")
    value = presentation::label(presentation::Group::role, value, language);
  return language == Language::french
             ? fmt::format("{} {} {} {}", name, is_gained ? "reçoit" : "perd", french.at(kind),
                           value)
             : fmt::format("{} {} the {} {}", name, is_gained ? "gains" : "loses", kind, value);
}

}  // namespace

void add_audit_labels(replies::AuditRecord& record, Language language) {
  const bool has_label = record.kind == "command" && language == Language::french;
  record.what_text = has_label ? french_command(record.what) : "";
  if (record.what.starts_with("right_")) {
    record.what_text = rights_sentence(record.detail, record.what == "right_gained", language);
  }
  record.outcome_text = outcome_label(record.outcome, language);
}

}  // namespace vigie::board
