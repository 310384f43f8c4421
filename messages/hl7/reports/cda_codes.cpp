#include "messages/hl7/reports/cda_codes.hpp"

#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view dicom_oid = "1.2.840.10008.2.16.4";

constexpr std::pair<Modality, std::string_view> modality_displays[] = {
    {Modality::ct, "Tomodensitométrie"},
    {Modality::mr, "Résonance magnétique"},
    {Modality::cr, "Radiographie assistée par ordinateur"},
    {Modality::dx, "Radiographie numérique"},
    {Modality::us, "Échographie"},
    {Modality::xa, "Angiographie X-Ray"},
    {Modality::nm, "Médecine nucléaire"},
    {Modality::pt, "TEP : Tomographie par émission de positons"},
    {Modality::mg, "Mammographie"}};

/// SNOMED CT, as in the national value set of regions. That set has only the upper and the lower
/// limb, which Region does not distinguish: a limb gets their parent concept.
constexpr std::pair<Region, std::string_view> region_concepts[] = {
    {Region::head, "774007 tête et/ou cou"},
    {Region::neck, "774007 tête et/ou cou"},
    {Region::chest, "67734004 segment thoracique du tronc"},
    {Region::abdomen_pelvis, "63337009 segment abdominopelvien du tronc"},
    {Region::spine, "737561001 colonne vertébrale et/ou moelle épinière"},
    {Region::limb, "66019005 membre"},
    {Region::whole_body, "38266002 corps entier"}};

}  // namespace

CdaElement add_procedure_code(CdaElement parent, const char* name, std::string_view procedure) {
  const std::string_view code = piece(procedure, '^', 1), text = piece(procedure, '^', 2),
                         scheme = piece(procedure, '^', 3);
  const std::string_view oid = scheme == "LN"     ? loinc_oid
                               : scheme == "CCAM" ? "1.2.250.1.215.300.1"
                                                  : std::string_view{};
  if (!oid.empty() && !code.empty() && code.find_first_of(" \t\n") == code.npos) {
    return parent.add(name, {{"code", code}, {"displayName", text}, {"codeSystem", oid}});
  }
  CdaElement other = parent.add(name, {{"nullFlavor", "OTH"}});
  other.add_text("originalText", text.empty() ? code : text);
  return other;
}

void add_modality_code(CdaElement code, Modality modality) {
  for (const auto& [known, display] : modality_displays) {
    if (known != modality) continue;
    code.add("translation", {{"code", name_of(modality)},
                             {"displayName", display},
                             {"codeSystem", dicom_oid},
                             {"codeSystemName", "DCM"}})
        .add("qualifier")
        .add("name", {{"code", "121139"},
                      {"displayName", "Modalité d'imagerie"},
                      {"codeSystem", dicom_oid},
                      {"codeSystemName", "DCM"}});
  }
}

void add_region_codes(CdaElement code, std::string_view sent, Region region) {
  constexpr std::size_t regions_max = 16;
  for (const auto& [known, line] : region_concepts) {
    if (sent.empty() && known == region) sent = line;
  }
  for (const std::string_view line : split(sent, '\n', regions_max)) {
    const auto parts = split(line, ' ', 2);
    if (parts.front().empty()) continue;
    code.add("translation", {{"code", parts.front()},
                             {"displayName", parts.size() > 1 ? parts[1] : std::string_view{}},
                             {"codeSystem", "2.16.840.1.113883.6.96"},
                             {"codeSystemName", "SNOMED CT"}})
        .add("qualifier")
        .add("name", {{"code", "39111-0"},
                      {"displayName", "localisation anatomique"},
                      {"codeSystem", loinc_oid},
                      {"codeSystemName", "LOINC"}});
  }
}

}  // namespace vigie::hl7
