// The regulator's checklist, as the consoles print and read it.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// The recorded answers under their title; empty if there are none.
std::string checklist_text(const replies::ExamDetail& exam, Language language = Language::french);
/// A line for each item, as it is typed, with the hospital's text.
std::string checks_text(const std::vector<replies::CheckAdvice>& checks);
/// Removes words such as `allergie=non` from `line`.
Checklist take_checklist(std::string& line);
/// Adds the prefilled answers that `protocol` asks and the user has not typed.
void prefill(Checklist& typed, const std::vector<replies::CheckAdvice>& checks,
             const std::string& protocol);

}  // namespace vigie::cli
