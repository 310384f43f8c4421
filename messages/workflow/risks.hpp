// The questions to a hospital, and what a regulator confirms before giving a protocol to a patient
// with an allergy, a pregnancy, an implant or a creatinine value.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/event.hpp"

namespace vigie::presentation {

/// The regulator's unanswered question. The exam may have moved on without the answer.
std::optional<std::string> open_question(const replies::ExamDetail& exam);
/// Pairs each answer with the last question that was asked before it.
std::vector<replies::Exchange> exchanges_of(const replies::ExamDetail& exam);

/// The directory does not say which protocols use contrast, so every CT or MR protocol is taken to
/// use it unless its name rules that out.
bool may_use_contrast(const Protocol& protocol);

/// The safety items of a patient payload that are not a plain "no".
std::vector<replies::Risk> cautions_of(std::string_view payload);
/// The cautions, and the hospital's answers on the same subjects.
std::vector<replies::Risk> risks_of(const replies::ExamDetail& exam);
/// A card lacks the questions, so use the details if it has answers: "oui" alone is not listed.
std::vector<replies::Risk> risks_of(const ExamCard& request);

/// Those of `risks` that bear on `protocol`.
std::vector<replies::Risk> risks_for(const Protocol& protocol, std::vector<replies::Risk> risks);

}  // namespace vigie::presentation
