#include "messages/hl7/reports/report_order.hpp"

#include <cstddef>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/types/directory.hpp"

namespace vigie::hl7 {
namespace {

struct ReportedSide {
  std::string_view code, name, words;
};
/// By Side. The codes are those of HL7 table 0495.
constexpr ReportedSide reported_sides[] = {{"", "", ""},
                                           {"L", "Gauche", "Côté gauche"},
                                           {"R", "Droit", "Côté droit"},
                                           {"B", "Bilatéral", "Bilatéral"}};

const ReportedSide& reported(Side side) { return reported_sides[static_cast<std::size_t>(side)]; }

bool uses_x_rays(Modality modality) {
  return modality == Modality::ct || modality == Modality::cr || modality == Modality::dx ||
         modality == Modality::xa || modality == Modality::mg;
}

std::string context_lines(const Sealed& sealed, std::string_view code) {
  std::string out;
  for (const ContextItem& item : sealed.context) {
    if (item.code == code && !item.text.empty()) out += (out.empty() ? "" : "\n") + item.text;
  }
  return out;
}

std::string viewer_link(std::string partial, std::string_view document_id) {
  const bool has_parameter = partial.contains("idCDA=");
  if (document_id.empty() || (has_parameter && !partial.ends_with("idCDA="))) return partial;
  if (!has_parameter && !partial.ends_with('&') && !partial.ends_with('?')) {
    partial += partial.contains('?') ? '&' : '?';
  }
  return partial.append(has_parameter ? "" : "idCDA=").append(document_id);
}

}  // namespace

std::string procedure_field(const Sealed& sealed, const ReportContent& content) {
  if (!sealed.obr4.empty()) return sealed.obr4;
  const std::string_view text = procedure_text(content.procedure);
  if (text.contains('^')) return '^' + escape(text, Separators{}) + "^L";
  std::string out;
  for (const std::string_view part : split(content.procedure, '^', 3)) {
    out += escape(part, Separators{}) + '^';
  }
  out.erase(out.find_last_not_of('^') + 1);
  return out;
}

std::string without_side(const std::string& procedure) {
  const bool is_coded = procedure.contains('^');
  if (side_in_wording(is_coded ? procedure_text(procedure) : procedure) == Side::none)
    return procedure;
  constexpr std::string_view wording = "^Examen d'imagerie^";
  if (!is_coded) return std::string(wording) + 'L';
  return std::string(piece(procedure, '^', 1)).append(wording).append(piece(procedure, '^', 3));
}

Side side_to_report(const Sealed& sealed, const ReportContent& content) {
  if (is_side_disputed(sealed)) return Side::none;
  if (sealed.version.side_origin != SideOrigin::none) return sealed.version.side;
  const Side worded = sides_in_report(piece(sealed.obr4, '^', 2));
  const bool is_contradicted = (worded == Side::left && content.side == Side::right) ||
                               (worded == Side::right && content.side == Side::left);
  return is_contradicted ? Side::none : content.side;
}

std::string side_field(Side side, char separator) {
  if (side == Side::none) return {};
  return std::string(reported(side).code) + separator + std::string(reported(side).name) +
         separator + "HL70495";
}

std::string_view side_words(Side side) { return reported(side).words; }

std::string critical_finding_text(std::string_view finding) {
  return "RÉSULTAT CRITIQUE" + (finding == "CRITIQUE" ? "" : " : " + std::string(finding));
}

std::vector<ExamDetail> exam_details(const Sealed& sealed, Modality modality, std::string_view dose,
                                     std::string_view document_id) {
  std::vector<ExamDetail> out;
  const auto add = [&](const char* label, std::string text, bool is_required) {
    if (text.empty() && is_required) text = "Information non transmise par l’établissement";
    if (!text.empty()) out.push_back({label, std::move(text)});
  };
  const std::string& sent = sealed.imaging.dose;
  add("Dose", sent.empty() ? std::string(dose) : sent, uses_x_rays(modality));
  if (!sent.empty()) add("Dose (manipulateur)", std::string(dose), false);
  add("Appareil", context_lines(sealed, "device"), modality == Modality::ct);
  add("Produit administré", context_lines(sealed, "product"), false);
  add("Conservation des images", sealed.imaging.retention, false);
  for (const ContextItem& item : sealed.context) {
    if (item.code != "viewer" || item.text.empty()) continue;
    out.push_back({"Accès aux images", viewer_link(item.text, document_id), is_web_url(item.text)});
  }
  return out;
}

}  // namespace vigie::hl7
