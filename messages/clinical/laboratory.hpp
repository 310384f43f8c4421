// Recognises what a laboratory reports that bears on no protocol. A text counts only if every word
// of it is known, so that anything else still goes to a person. Pure functions.
#pragma once

#include <string_view>

namespace vigie::clinical {

/// "CRP", "Leucocytes (sang total)".
bool names_other_analyte(std::string_view label);
/// The name or unit is that of a hazard, or of a test for one: "Cystatine C", "mL/min".
bool may_measure_hazard(std::string_view text);
/// A number, or a usual qualitative result: "<0,5", "O positif", "en cours". True if empty.
bool is_analyte_value(std::string_view value);
/// It is only about the sample or its validation: "Validé par le biologiste".
bool is_laboratory_remark(std::string_view note);
/// Such a remark that leaves no doubt about the result, unlike "Validé sous réserve".
bool is_remark_without_caveat(std::string_view note);
/// The title of a laboratory's report, or of the covering note of any document.
bool names_routine_document(std::string_view label);

}  // namespace vigie::clinical
