// Which sides of the body a report's text names. Internal.
#pragma once

#include <string_view>

#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// By French and English words and radiologists' abbreviations ("gche", "Dt", "genou G", "LID").
/// Side::both: it names each, or says "bilatéral". "Muscle grand droit", "vitamine D" and "10 G/L"
/// name no side.
Side sides_in_report(std::string_view text);

}  // namespace vigie::hl7
