// The one name of an exam on the board, in the consoles and in the PDF.
#pragma once

#include <string>
#include <string_view>

#include "messages/types/base/reason.hpp"
#include "messages/types/exam.hpp"

namespace vigie::presentation {

/// The hospital's wording, with the modality and region only where it lacks or contradicts them.
/// Only those follow the language. The side is shown beside it.
/// @param procedure code^text^scheme, or free text.
std::string exam_name(Modality modality, Region region, std::string_view procedure,
                      Language language = Language::french);

/// Of a request, a card or a reply's row.
std::string exam_name(const auto& exam, Language language = Language::french) {
  return exam_name(exam.modality, exam.region, exam.procedure, language);
}

/// For a page, which can change its language.
void set_exam_names(auto& row) {
  row.name = exam_name(row);
  row.name_english = exam_name(row, Language::english);
}

}  // namespace vigie::presentation
