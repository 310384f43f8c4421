// Classifies French and English clinical wording in a message. Pure functions.
#pragma once

#include <string_view>

#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// The safety code (allergy, implant, pregnancy, creatinine, precaution) that a label or a short
/// text is about; empty: none.
std::string_view safety_code_of(std::string_view text);

/// `label` has only words of the standard names of the codes that have a named place, such as
/// "Body weight": it adds nothing to the name of that place.
bool is_standard_label(std::string_view label);

/// The side, if `text` is a side's code or word and nothing more; else Side::none.
Side side_alone(std::string_view text);

}  // namespace vigie::hl7
