// The messages on an exam, as lines of text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/exam.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// "21:14 CH Gap urgences (demandeur) pour lecteur : TEXT".
std::string message_line(const replies::MessageRow& message, Language language);
/// Every message, with who has read it.
std::vector<std::string> message_lines(const replies::ExamDetail& exam, Language language);

/// What is typed for an addressee: "hopital". Empty: the role is none.
std::string_view addressee_word(Role role);
/// Role::none: `typed` is no such word.
Role addressee_typed(const std::string& typed);

/// ", CONSIGNES : TEXT", to append to a line about a protocol; empty if there are none.
std::string instructions_text(const std::string& instructions);
/// Removes " consignes : TEXT" from the end of a typed line. @return TEXT.
std::string take_instructions(std::string& line);

}  // namespace vigie::cli
