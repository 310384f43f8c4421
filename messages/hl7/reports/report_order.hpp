// What the ORU, the CDA and the PDF say about the exam: procedure, side, critical finding, details.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/report.hpp"

namespace vigie::hl7 {

/// OBR-4, raw: the hospital's newest, else the procedure that the room has.
std::string procedure_field(const Sealed& sealed, const ReportContent& content);

/// Stands in a report instead of a side on which the hospital's messages disagree.
inline constexpr std::string_view disputed_side_warning =
    "ATTENTION : le côté indiqué par l'établissement est contradictoire ou ambigu. Se reporter au "
    "texte du compte rendu.";
/// code^text^scheme, with a neutral text if it names a side.
std::string without_side(const std::string& procedure);

/// The hospital's newest side, unless it is disputed. A record from an old level has the first
/// side, so the room's side counts only where the payload has none and OBR-4 does not contradict
/// it.
Side side_to_report(const Sealed& sealed, const ReportContent& content);
/// "L^Gauche^HL70495", with `separator` between the parts; empty for Side::none.
std::string side_field(Side side, char separator);
/// "Côté gauche"; empty for Side::none.
std::string_view side_words(Side side);

/// "RÉSULTAT CRITIQUE : HSA". Clients say CRITIQUE where the reader gave no code.
std::string critical_finding_text(std::string_view finding);

// What French rules require in a report besides the radiologist's text: dose, device, products, and
// where and for how long the images can be seen.

struct ExamDetail {
  std::string label, text;  ///< French
  bool is_link = false;
};

/// @param dose The technologist's. The hospital's messages may give another, and both are listed.
/// @param document_id Completes the viewer link; empty: the link stays as the hospital sent it.
std::vector<ExamDetail> exam_details(const Sealed& sealed, Modality modality, std::string_view dose,
                                     std::string_view document_id);

}  // namespace vigie::hl7
