#include "nodes/vigie/text/message_text.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/text/french_terms.hpp"

namespace vigie::cli {
namespace {

constexpr std::pair<Role, std::string_view> addressee_words[] = {
    {Role::requester, "demandeur"},
    {Role::requester, "hopital"},
    {Role::technologist, "manipulateur"},
    {Role::regulator, "regulateur"},
    {Role::reader, "lecteur"},
    {Role::reader, "radiologue"},
    {Role::duty_head, "chef"}};

}  // namespace

std::string message_line(const Json& message, Language language) {
  const bool is_french = language == Language::french;
  const auto role = [&](const char* key) {
    return presentation::label(Group::role, field(message, key), language);
  };
  return on_one_line(clock(message, "at") + ' ' + field(message, "from") + " (" + role("role") +
                     (is_french ? ") pour " : ") to ") + role("to") + (is_french ? " : " : ": ") +
                     field(message, "text"));
}

std::vector<std::string> message_lines(const Json& exam, Language language) {
  const bool is_french = language == Language::french;
  std::vector<std::string> lines;
  for (const Json& message : exam.value("messages", Json::array())) {
    std::string readers;
    for (const Json& mark : message.value("read", Json::array())) {
      readers += (readers.empty() ? "" : ", ") + field(mark, "by");
    }
    const std::string status = message.value("unread", false)
                                   ? std::string(is_french ? "NON LU" : "UNREAD")
                                   : (is_french ? "lu par " : "read by ") + readers;
    lines.push_back("message " + message_line(message, language) + " [" + status + ']');
  }
  return lines;
}

std::vector<Json> unread_messages(const Json& exam, Role role) {
  std::vector<Json> unread;
  for (const Json& message : exam.value("messages", Json::array())) {
    const bool is_for_role = field(message, "to") == name_of(addressee_of(role));
    if (is_for_role && message.value("unread", false)) unread.push_back(message);
  }
  return unread;
}

std::string_view addressee_word(Role role) {
  for (const auto& [addressee, word] : addressee_words) {
    if (addressee == addressee_of(role)) return word;
  }
  return {};
}

Role addressee_typed(const std::string& typed) {
  for (const auto& [addressee, word] : addressee_words) {
    if (slug(typed) == word) return addressee;
  }
  return Role::none;
}

std::string instructions_text(const std::string& instructions) {
  return instructions.empty() ? instructions : ", CONSIGNES : " + on_one_line(instructions);
}

std::string take_instructions(std::string& line) {
  for (const std::string_view mark : {" consignes :", " consignes:", " consigne :", " consigne:"}) {
    const std::size_t at = line.find(mark);
    if (at == std::string::npos) continue;
    std::string instructions =
        line.substr(std::min(line.find_first_not_of(' ', at + mark.size()), line.size()));
    line.resize(at);
    return instructions;
  }
  return {};
}

}  // namespace vigie::cli
