// Names of HL7 fields and of the codes of HL7's tables, as screens show them.
#pragma once

#include <string>
#include <string_view>

#include "messages/types/base/reason.hpp"

namespace vigie::hl7 {

/// "OBR-30"; "NK1[2]-5" for a later segment of that name.
std::string place_name(std::string_view segment, int field, int occurrence = 1);
/// "Mode de transport"; empty for a field that has no label of its own.
std::string_view field_label(std::string_view segment, int field);
std::string_view field_label(std::string_view place);
/// Labels the notes, diagnoses and history of an ADT message.
inline constexpr std::string_view record_label = "Dossier patient";
/// Labels and the words for codes are stored in French. Any other text is returned as it is.
std::string_view in_language(std::string_view words, Language language);
/// "Séjour"; never empty.
std::string_view segment_label(std::string_view segment);
/// "brancard" for CART in OBR-30; any other value as it is.
std::string code_in_french(std::string_view segment, int field, std::string_view code);

/// `label` has only words of the standard names of the codes that have a named place, such as
/// "Body weight": it adds nothing to the name of that place.
bool is_standard_label(std::string_view label);

}  // namespace vigie::hl7
