// How an ORU names the procedure, the side and a critical finding. The PDF follows it.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/reports/report.hpp"

namespace vigie::hl7 {

/// OBR-4, raw: the hospital's newest, else the procedure that the room has.
std::string procedure_field(const Sealed& sealed, const ReportContent& content);

/// The hospital's newest side. While the cluster runs older rules the room keeps the first one, so
/// the room's side counts only where the payload has none and OBR-4 does not contradict it.
Side side_to_report(const Sealed& sealed, const ReportContent& content);
/// "L^Gauche^HL70495", with `separator` between the parts; empty for Side::none.
std::string side_field(Side side, char separator);
/// "Côté gauche"; empty for Side::none.
std::string_view side_words(Side side);

/// "RÉSULTAT CRITIQUE : HSA". Clients say CRITIQUE where the reader gave no code.
std::string critical_words(std::string_view finding);

}  // namespace vigie::hl7
