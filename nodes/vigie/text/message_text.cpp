#include "nodes/vigie/text/message_text.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/text/sayings.hpp"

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

std::string message_line(const replies::MessageRow& message, Language language) {
  const bool is_french = language == Language::french;
  const auto role = [&](const char* key, Role value) {
    return presentation::label(Group::role, message.extras.name(key, value), language);
  };
  return on_one_line(fmt::format("{} {} ({}) {} {}{}: {}", seconds_text(message.at), message.from,
                                 role("role", message.role), is_french ? "pour" : "to",
                                 role("to", message.to), is_french ? " " : "", message.text));
}

std::vector<std::string> message_lines(const replies::ExamDetail& exam, Language language) {
  const bool is_french = language == Language::french;
  std::vector<std::string> lines;
  for (const auto& message : exam.messages) {
    std::vector<std::string> readers;
    for (const auto& mark : message.read) readers.push_back(mark.by);
    const std::string status =
        message.unread ? std::string(is_french ? "NON LU" : "UNREAD")
                       : (is_french ? "lu par " : "read by ") + support::join(readers, ", ");
    lines.push_back("message " + message_line(message, language) + " [" + status + ']');
  }
  return lines;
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
