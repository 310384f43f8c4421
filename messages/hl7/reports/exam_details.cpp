#include "messages/hl7/reports/exam_details.hpp"

#include "messages/types/directory.hpp"

namespace vigie::hl7 {
namespace {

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
  const bool has_parameter = partial.find("idCDA=") != std::string::npos;
  if (document_id.empty() || (has_parameter && !partial.ends_with("idCDA="))) return partial;
  if (!has_parameter && !partial.ends_with('&') && !partial.ends_with('?')) {
    partial += partial.find('?') == std::string::npos ? '?' : '&';
  }
  return partial.append(has_parameter ? "" : "idCDA=").append(document_id);
}

}  // namespace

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
