// Arranges an order for the board and the consoles: the question, what stops the exam, the typed
// hazards, then the rest. Each item of the payload has one place, whatever its code.
#pragma once

#include <string>

#include "messages/replies/exam.hpp"
#include "messages/replies/order.hpp"
#include "messages/types/base/reason.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::presentation {

replies::OrderView order_view(const replies::ExamDetail& exam,
                              Language language = Language::french);
/// A card has no tasks or notes, so its `stop` ends with the acknowledgement.
replies::OrderView order_view(const ExamCard& card, Language language = Language::french);
/// For a page, which can change its language.
replies::OrderView bilingual_order(const auto& exam) {
  replies::OrderView view = order_view(exam);
  view.english = order_view(exam, Language::english);
  return view;
}

/// "Pacemaker : Oui (retiré en 2024), le 14/03/2026 à 21:05".
std::string hazard_line(const replies::HazardRow& hazard, Language language = Language::french);

}  // namespace vigie::presentation
