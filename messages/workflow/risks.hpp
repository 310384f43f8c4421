// The questions to a hospital, and what a regulator confirms before giving a protocol to a patient
// with a hazard.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::presentation {

/// The regulator's unanswered question. The exam may have moved on without the answer.
std::optional<std::string> open_question(const replies::ExamDetail& exam);
/// Pairs each answer with the last question that was asked before it.
std::vector<replies::Exchange> exchanges_of(const replies::ExamDetail& exam);

/// clinical::may_inject(), for the clients.
bool may_use_contrast(const Protocol& protocol);

/// The hazards of a patient payload that are present.
std::vector<replies::Risk> cautions_of(std::string_view payload,
                                       AgeClass age_class = AgeClass::unknown);
/// The hazards that are present, doubted or not understood, in the order and in the answers.
std::vector<replies::Risk> risks_of(const replies::ExamDetail& exam);
/// A card lacks the questions, so use the details if it has answers: "oui" alone is not listed.
std::vector<replies::Risk> risks_of(const ExamCard& request);

/// Those of `risks` that bear on `protocol`.
std::vector<replies::Risk> risks_for(const Protocol& protocol, std::vector<replies::Risk> risks);

/// The checklist, prefilled. What the hospital has not clearly stated is `unknown`. Empty if the
/// exam is withheld.
std::vector<replies::CheckAdvice> checks_for(const Directory& directory,
                                             const replies::ExamDetail& exam);

}  // namespace vigie::presentation
