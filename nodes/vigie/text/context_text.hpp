// The clinical context of an order, as the consoles print it. Every item is printed, whatever its
// code: warnings first, and the fields without a place of their own last, under one heading.
#pragma once

#include <string>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/event.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// The items of the card's patient payload, then the hospital's answers to questions.
std::vector<hl7::ContextItem> context_of(const ExamCard& card);
/// The items of the payload in a reply to QueryKind::exam.
std::vector<hl7::ContextItem> context_of(const replies::ExamDetail& exam);
Json context_json(const std::vector<hl7::ContextItem>& context);

/// One line for each item, such as "allergie : iode".
std::vector<std::string> context_lines(const std::vector<hl7::ContextItem>& context);
/// The same on one line, each item preceded by ", ".
std::string text_of(const std::vector<hl7::ContextItem>& context);

}  // namespace vigie::cli
