// The messages on an exam, as lines of text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// "21:14 CH Gap urgences (demandeur) pour lecteur : TEXT". @param message An item of `messages`.
std::string message_line(const Json& message, Language language);
/// Every message, with who has read it. @param exam A reply to QueryKind::exam.
std::vector<std::string> message_lines(const Json& exam, Language language);
/// The exam's unread messages to `role`, oldest first.
std::vector<Json> unread_messages(const Json& exam, Role role);

/// What is typed for an addressee: "hopital". Empty: the role is none.
std::string_view addressee_word(Role role);
/// Role::none: `typed` is no such word.
Role addressee_typed(const std::string& typed);

/// ", CONSIGNES : TEXT", to append to a line about a protocol; empty if there are none.
std::string instructions_text(const std::string& instructions);
/// Removes " consignes : TEXT" from the end of a typed line. @return TEXT.
std::string take_instructions(std::string& line);

}  // namespace vigie::cli
