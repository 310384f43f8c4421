// The one name of an exam on the board, in the consoles and in the PDF.
#pragma once

#include <string>
#include <string_view>

#include "messages/types/exam.hpp"

namespace vigie::presentation {

/// The hospital's wording, with the modality and region only where it lacks or contradicts them.
/// French, like that wording. The side is shown beside it.
/// @param procedure code^text^scheme, or free text.
std::string exam_name(Modality modality, Region region, std::string_view procedure);

/// Of a request, a card or a reply's row.
std::string exam_name(const auto& exam) {
  return exam_name(exam.modality, exam.region, exam.procedure);
}

}  // namespace vigie::presentation
