// The coded values of a CDA that describe the exam: procedure, modality and body region. Internal.
#pragma once

#include <string_view>

#include "messages/hl7/reports/cda_element.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hl7 {

inline constexpr std::string_view loinc_oid = "2.16.840.1.113883.6.1";

/// A LOINC or CCAM code, else the hospital's words.
/// @param procedure code^text^scheme. @return The new element, named `name`.
CdaElement add_procedure_code(CdaElement parent, const char* name, std::string_view procedure);

/// Adds nothing for an unknown modality.
void add_modality_code(CdaElement code, Modality modality);

/// @param sent ImagingFacts::regions. Without them `region` counts, unless it is unknown.
void add_region_codes(CdaElement code, std::string_view sent, Region region);

}  // namespace vigie::hl7
