#include "messages/hl7/orders/results.hpp"

#include <algorithm>
#include <utility>

#include "messages/clinical/laboratory.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/context.hpp"
#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

bool has_report_code(const Group& group) {
  return std::ranges::any_of(group.own, [&](const Segment* one) {
    return is_one_of(one->name, "OBX TXA") &&
           is_one_of(group.text(one, one->name == "OBX" ? 3 : 2),
                     "18748-4 59776-5 19005-8 18782-3 RESULTAT_CRITIQUE");
  });
}

/// A hospital's router sends these to every system, Vigie's own included.
bool is_imaging_report(const Group& group) {
  return has_report_code(group) || std::ranges::any_of(group.own, [&](const Segment* one) {
           if (one->name != "OBR") return false;
           const clinical::Procedure act =
               clinical::completed({group.text(one, 4), group.text(one, 4, 2)});
           return is_one_of(group.text(one, 24),
                            "RAD IMG CT MR NMR CR DX RX US RUS XA MG NM NMS") ||
                  (act.modality != Modality::unknown && !act.parts.empty());
         });
}

/// A letter may be sent under the OBR of its imaging order, so its own title decides.
bool is_titled_as_report(const Attachment& document) {
  const auto words = support::split(capitals(document.label), " ");
  const auto is_generic = [](const std::string& word) {
    return is_one_of(word,
                     "CR COMPTE RENDU RAPPORT REPORT RESULTAT PDF CDA TEXTE D DE EXAMEN IMAGERIE "
                     "MEDICALE RADIOLOGIE");
  };
  return std::ranges::all_of(words, is_generic) ||
         clinical::completed({{}, document.label}).modality != Modality::unknown;
}

/// The document of an MDM that has it as text, as a link, or not at all.
Attachment unattached_document(const Group& group, const Segment* txa) {
  Attachment out;
  out.label = document_label(group, txa->field(2));
  out.type = "text^plain";
  std::vector<std::string_view> parts = {txa->field(2), txa->field(12)};
  for (const Segment* obx : group.all("OBX"))
    out.size_bytes += parts.emplace_back(obx->field(5)).size();
  out.sha256 = support::to_hex(sha256(parts));
  return out;
}

/// Vigie does not know every LOINC code of a hazard, so a code counts only with a name.
bool has_named_loinc_code(const Group& group, const Segment* obx) {
  const auto is_loinc = [&](int part) {
    return is_one_of(group.text(obx, 3, part), "LN LOINC 2.16.840.1.113883.6.1");
  };
  return (is_loinc(3) || is_loinc(6)) && !(group.text(obx, 3, 2) + group.text(obx, 3, 5)).empty();
}

/// LOINC also codes clinical findings, such as the length of an embryo or the date of a period.
bool is_laboratory_test(const Group& group, const Segment* obx, const std::string& value) {
  if (is_one_of(group.text(obx, 2), "DT DTM TS")) return false;
  const std::string unit = group.text(obx, 6);
  if (unit.empty()) {
    const bool has_range = !obx->field(7).empty();
    return has_range || group.message->find("SPM") || capitals(value).starts_with("NEG");
  }
  const bool is_concentration =
      is_one_of(piece(unit, '/', 2), "L dL mL uL µL mm3 g kg mol mmol 24h");
  return is_concentration || is_one_of(unit, "% fL pg s sec ratio kPa mmHg mm[Hg] mm/h");
}

bool is_laboratory_message(const Group& group) {
  return is_one_of(group.text(&group.message->msh(), 9), "ORU OUL OPU");
}

/// The message also has the values, or is the copy that is routed to the patient's shared record.
bool is_report_a_copy(const Group& group) {
  return std::ranges::any_of(group.all("OBX"), [&](const Segment* obx) {
    const std::string type = group.text(obx, 2), value = group.text(obx, 5);
    const bool is_value = is_one_of(type, "NM SN") ||
                          (type != "ED" && !value.empty() && clinical::is_analyte_value(value) &&
                           !clinical::is_laboratory_remark(value));
    return is_routing_flag(group, obx) || (is_value && is_laboratory_message(group));
  });
}

bool is_flag_with_hazard(const ContextItem& item) {
  return item.is(ItemStatus::routine) && item.is(ItemStatus::administrative) &&
         !clinical::hazards_mentioned(own_words(item)).empty();
}

}  // namespace

bool is_routing_flag(const Group& group, const Segment* segment) {
  // The national guide's first version has these codes without a coding system.
  constexpr std::string_view codes =
      "MASQUE_PS INVISIBLE_PATIENT INVISIBLE_REPRESENTANTS_LEGAUX CONNEXION_SECRETE "
      "MODIF_CONFIDENTIALITYCODE DESTDMP DESTMSSANTEPS DESTMSSANTEPAT COMP_LOT";
  return segment->name == "OBX" && (same_text(group.text(segment, 3, 3), "MetaDMPMSS") ||
                                    is_one_of(group.text(segment, 3), codes));
}

bool is_routine_observation(const Group& group, const Segment* segment) {
  if (segment->name != "OBX" || group.text(segment, 2) == "ED") return false;
  if (is_routing_flag(group, segment)) return true;
  const Message& message = *group.message;
  const Coded name = coded_value(message, segment->field(3));
  const auto is_code = [&](const std::string& code) { return same_text(code, name.code); };
  if (std::ranges::any_of(group.feed->analyte_codes, is_code)) return true;
  std::string value = is_one_of(group.text(segment, 2), "CE CWE CNE")
                          ? support::join(meanings(message, segment, 5), " ")
                          : whole_text(message, segment, 5);
  std::ranges::replace(value, '^', ' ');
  if (!clinical::is_analyte_value(value)) return false;
  if (clinical::names_other_analyte(name.meaning())) return true;
  if (clinical::names_other_analyte(group.text(segment, 3, 5))) return true;
  if (!has_named_loinc_code(group, segment) || !is_laboratory_test(group, segment, value))
    return false;
  return !clinical::may_measure_hazard(
      support::join({name.code, name.text, group.text(segment, 3, 4), group.text(segment, 3, 5),
                     group.text(segment, 6)},
                    " ; "));
}

bool is_hazard_of_result(const ContextItem& item) {
  if (item.code == "creatinine" || item.code == "pregnancy") return true;
  const auto hazard = hazard_of(item, {});
  return hazard && hazard->grade >= clinical::Grade::present;
}

ContextItems context_of_result(const Group& group) {
  const bool is_report = is_imaging_report(group);
  const bool has_text = !is_report && is_laboratory_message(group);
  ContextItems out;
  for (ContextItem& item : context_of(group)) {
    const bool is_hazard = is_hazard_of_result(item) || is_flag_with_hazard(item);
    if (is_hazard && (is_safety(item.code) || !is_report)) {
      out.push_back(std::move(item));
      continue;
    }
    const bool is_quiet = item.is(ItemStatus::administrative) ||
                          (item.flag == ResultFlag::normal && item.notes.empty());
    if (!has_text || is_quiet || !has_value(item) || !is_one_of(item.field, "OBX-3 OBX-5 NTE-3"))
      continue;
    if (is_safety(item.code) && hazard_of(item)->grade == clinical::Grade::absent)
      item.set(ItemStatus::routine);
    if (is_safety(item.code) && item.label.empty()) item.label = label_of_code(item.code);
    if (is_safety(item.code)) item.code = observation_code;
    item.field = result_field;
    out.push_back(std::move(item));
  }
  return out;
}

std::string document_label(const Group& group, std::string_view field) {
  const std::string title = coded_value(*group.message, field).meaning();
  const bool is_only_source = clinical::names_routine_document(title) && !is_report_a_copy(group);
  return is_only_source ? title + " (à lire)" : title;
}

std::vector<Attachment> documents_of_result(const Group& group) {
  std::vector<Attachment> out = attachments_of(group);
  const Segment* txa = group.message->find("TXA");
  if (out.empty() && txa) out.push_back(unattached_document(group, txa));
  if (out.empty() || has_report_code(group)) return {};
  if (is_imaging_report(group)) std::erase_if(out, is_titled_as_report);
  for (Attachment& one : out) one.content.clear();
  return out;
}

}  // namespace vigie::hl7
