// Allergies, implants and precautions. They concern the patient, so each of the patient's orders in
// a message gets them, wherever they stand.
#include <string>
#include <utility>

#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/clinical_words.hpp"
#include "messages/hl7/terms/coded_text.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"

namespace vigie::hl7 {
namespace {

/// Field 4 of AL1 and IAM: HL7 table 0128 in French; any other value as the hospital wrote it.
void append_severity(Coverage& coverage, const Segment* segment, std::string& text) {
  struct Severity {
    std::string_view code, french, synonyms;
  };
  constexpr Severity severities[] = {{"SV", "sévère", "SV severe sévère"},
                                     {"MO", "modérée", "MO moderate modérée modéré"},
                                     {"MI", "légère", "MI mild légère léger"},
                                     {"U", "", "U unknown inconnue"}};
  for (const auto& [code, french, synonyms] : severities) {
    if (code == coverage.group().text(segment, 4)) {
      append_detail(text, french);
      coverage.record("allergy", synonyms, segment, 4);
    }
  }
  append_details(coverage, "allergy", segment, 4, text);
}

/// AL1 and IAM agree in their first five fields.
void add_allergy(Coverage& coverage, const Segment* segment) {
  const Message& message = coverage.message();
  const bool is_iam = segment->name == "IAM";
  std::string text;
  for (const std::string& allergen : clinical_meanings(message, segment, 3, WordCode::always)) {
    append_detail(text, allergen);
  }
  if (is_iam && (message.text(segment, 6) == "D" || message.text(segment, 17) == "E")) {
    text.append(text.empty() ? "allergène non précisé" : "").append(withdrawn_mark);
    coverage.record("allergy", "D", segment, 6);
  }
  coverage.record("allergy", text, segment, 3);
  append_details(coverage, "allergy", segment, 3, text);
  append_severity(coverage, segment, text);
  for (const std::string& reaction : clinical_meanings(message, segment, 5)) {
    append_detail(text, reaction);
  }
  append_details(coverage, "allergy", segment, 2, text);
  for (const int field : {8, 9, 10, 17}) {
    append_details(coverage, "allergy", is_iam ? segment : nullptr, field, text);
  }
  coverage.show("allergy", std::move(text), segment, {3, 5});
  if (is_null(segment, 3)) {
    coverage.add("allergy", {}, place_name(segment->name, 3));
  }
}

/// OBR-12. A null there takes nothing back: some systems send one for every empty field.
void add_dangers(Coverage& coverage, const Segment* obr) {
  for (std::string& danger : clinical_meanings(coverage.message(), obr, 12)) {
    const std::string_view about = safety_code_of(danger);
    const bool has_own_code = about == "implant" || about == "allergy";
    coverage.show(has_own_code ? about : "precaution", std::move(danger), obr, {12});
  }
}

void add_pregnancy_status(Coverage& coverage, const Segment* pv1) {
  for (const FieldValue& status : field_values(coverage.message(), pv1, 15)) {
    if (status.component == 1 && status.text == "B6") {
      coverage.show("pregnancy", "enceinte (PV1-15 B6)", pv1, {15});
    }
  }
}

void add_precaution_codes(Coverage& coverage, const Segment* pv2) {
  std::string text;
  append_details(coverage, "precaution", pv2, 41, text);
  coverage.show("precaution", std::move(text), pv2, {41});
}

/// A further PID in an order: what follows it may be about either patient.
void add_second_patient(Coverage& coverage, const Segment* pid) {
  const Segment* first = coverage.group().pid;
  if (first != nullptr && (first->field(3) != pid->field(3) || first->field(5) != pid->field(5))) {
    coverage.add("precaution", "le message nomme un second patient, vérifier l'identité", "PID");
  }
}

}  // namespace

void add_safety_fields(Coverage& coverage) {
  for (const Segment* segment : coverage.patient_segments()) {
    if (segment->name == "AL1" || segment->name == "IAM") {
      add_allergy(coverage, segment);
    } else if (segment->name == "OBR") {
      add_dangers(coverage, segment);
    } else if (segment->name == "PV1") {
      add_pregnancy_status(coverage, segment);
    } else if (segment->name == "PV2") {
      add_precaution_codes(coverage, segment);
    } else if (segment->name == "PID") {
      add_second_patient(coverage, segment);
    }
  }
}

}  // namespace vigie::hl7
