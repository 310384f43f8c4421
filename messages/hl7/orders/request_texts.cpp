// The clinical context that a message gives outside its OBX segments.
#include <algorithm>
#include <cstddef>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/administrative.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"

namespace vigie::hl7 {
namespace {

// Allergies, implants and precautions. They concern the patient, so each of the patient's orders in
// a message gets them, wherever they stand.

/// Field 4 of AL1 and IAM: HL7 table 0128 in French; any other value as the hospital wrote it.
void append_severity(Coverage& coverage, const Segment* segment, ContextItem& item) {
  struct Severity {
    std::string_view code, french, synonyms;
  };
  constexpr Severity severities[] = {{"SV", "sévère", "SV severe sévère"},
                                     {"MO", "modérée", "MO moderate modérée modéré"},
                                     {"MI", "légère", "MI mild légère léger"},
                                     {"U", "", "U unknown inconnue"}};
  for (const auto& [code, french, synonyms] : severities) {
    if (code == coverage.group().text(segment, 4)) {
      append_detail(item, french);
      coverage.record("allergy", synonyms, segment, 4);
    }
  }
  append_details(coverage, segment, 4, item);
}

/// AL1 and IAM agree in their first five fields.
void add_allergy(Coverage& coverage, const Segment* segment) {
  const Message& message = coverage.message();
  const bool is_iam = segment->name == "IAM";
  ContextItem item{"allergy"};
  for (const std::string& allergen : clinical_meanings(message, segment, 3, WordCode::always)) {
    append_detail(item.text, allergen);
  }
  if (is_iam && (message.text(segment, 6) == "D" || message.text(segment, 17) == "E")) {
    if (item.text.empty()) item.text = "allergène non précisé";
    item.set(ItemStatus::withdrawn);
    coverage.record("allergy", "D", segment, 6);
  }
  coverage.record("allergy", item.text, segment, 3);
  append_details(coverage, segment, 3, item);
  append_severity(coverage, segment, item);
  for (const std::string& reaction : clinical_meanings(message, segment, 5)) {
    append_detail(item, reaction);
  }
  append_details(coverage, segment, 2, item);
  for (const int field : {8, 9, 10, 17}) {
    append_details(coverage, is_iam ? segment : nullptr, field, item);
  }
  if (has_value(item)) {
    append_notes(coverage, segment, item);
    for (const int field : {3, 5}) coverage.record("allergy", stored_text(item), segment, field);
    coverage.add(std::move(item), place_name(segment->name, 3));
  }
  if (is_null(segment, 3)) {
    coverage.add("allergy", {}, place_name(segment->name, 3));
  }
}

/// OBR-12. A null there takes nothing back: some systems send one for every empty field.
void add_dangers(Coverage& coverage, const Segment* obr) {
  for (std::string& danger : clinical_meanings(coverage.message(), obr, 12)) {
    const std::string_view about =
        code_of(clinical::kind_named(danger).value_or(clinical::HazardKind::precaution));
    const bool has_own_code = about == "implant" || about == "allergy";
    coverage.show(has_own_code ? about : "precaution", std::move(danger), obr, {12});
  }
}

void add_pregnancy_status(Coverage& coverage, const Segment* pv1) {
  for (const FieldValue& status : field_values(coverage.message(), pv1, 15)) {
    if (status.component == 1 && status.text == "B6") {
      coverage.record("pregnancy", "enceinte B6", pv1, 15);
      coverage.add(remark_item(Remark::pregnant), "PV1-15");
    }
  }
}

void add_precaution_codes(Coverage& coverage, const Segment* pv2) {
  ContextItem item{"precaution"};
  append_details(coverage, pv2, 41, item);
  if (has_value(item)) coverage.add(std::move(item), "PV2-41");
}

/// A further PID in an order: what follows it may be about either patient.
void add_second_patient(Coverage& coverage, const Segment* pid) {
  const Segment* first = coverage.group().pid;
  if (first != nullptr && (first->field(3) != pid->field(3) || first->field(5) != pid->field(5))) {
    coverage.add(remark_item(Remark::second_patient), "PID");
  }
}

// Why the examination is asked for, and what the requester adds: reasons, instructions, diagnoses
// and notes.

/// With its field's label, so that it neither replaces the main text of its code nor is replaced by
/// it. A text that the main one has already is not repeated.
void add_labelled(Coverage& coverage, std::string_view code, const Segment* segment, int field,
                  const std::string& text) {
  const std::string place = place_name(segment->name, field);
  coverage.record(code, text, segment, field);
  if (!text.empty() && !coverage.has_item(code, text)) {
    coverage.add(field_item(code, field_label(place), place, text), place);
  }
}

/// OBR-13 is text, and coded in the latest versions.
void add_main_questions(Coverage& coverage, const Segment* obr) {
  const Message& message = coverage.message();
  for (const int field : {13, 31}) {
    const bool is_text =
        field == 13 && !obr->field(field).starts_with(message.separators().component);
    for (std::string& text : is_text ? std::vector{whole_text(message, obr, field)}
                                     : clinical_meanings(message, obr, field)) {
      coverage.show("question", std::move(text), obr, {field});
    }
    if (is_null(obr, field)) {
      coverage.add("question", {}, place_name("OBR", field));
    }
  }
}

void add_reasons(Coverage& coverage, const Segment* segment, int field) {
  for (const std::string& text : clinical_meanings(coverage.message(), segment, field)) {
    add_labelled(coverage, "question", segment, field, text);
  }
}

/// Condition and text of ORC-7 and OBR-27, which TQ1-10 and TQ1-11 replaced.
void add_timing_texts(Coverage& coverage, const Segment* segment, int field) {
  for (const std::string_view timing : coverage.message().repetitions(segment, field)) {
    for (const int component : {7, 8}) {
      add_labelled(coverage, "instruction", segment, field,
                   coverage.message().part(timing, component, 0));
    }
  }
}

void add_instructions(Coverage& coverage, const Segment* tq1) {
  coverage.show("instruction", whole_text(coverage.message(), tq1, 11), tq1, {11});
  add_labelled(coverage, "instruction", tq1, 10, whole_text(coverage.message(), tq1, 10));
  if (is_null(tq1, 11)) {
    coverage.add("instruction", {}, "TQ1-11");
  }
}

/// Adds the text of field 3. What a patient's record says does not replace what the order said.
void add_third_field(Coverage& coverage, const Segment* segment, ContextItem item) {
  if (coverage.is_record()) {
    item.label = record_label;
    item.set(ItemStatus::named_by_field);
  }
  if (is_declared_administrative(coverage.group(), segment)) item.set(ItemStatus::administrative);
  if (has_value(item) || is_null(segment, 3))
    coverage.add(std::move(item), place_name(segment->name, 3));
}

/// The hazard that an ICD-10 code stands for, by its first three or four characters.
std::string_view hazard_of_diagnosis(const Coded& diagnosis) {
  constexpr std::pair<std::string_view, std::string_view> rows[] = {
      {"Z950 Z450 T821", "stimulateur cardiaque"},
      {"Z952", "valve mécanique possible"},
      {"Z962 Z453", "implant cochléaire possible"},
      {"Z964 Z451", "pompe implantée possible"},
      {"T851", "neurostimulateur"},
      {"Z49 Z992", "dialyse"},
      {"N17 N183 N184 N185 N189 N19", "insuffisance rénale"},
      {"Z321 Z33 Z34 Z35 O00", "grossesse"},
      {"Y575", "allergie au produit de contraste possible"},
      {"Z88 Z910 T782 T886", "allergie"},
      {"Z290", "isolement"}};
  const std::string& scheme = diagnosis.scheme;
  if (!scheme.empty() && !scheme.contains("10") && !is_one_of(scheme, "CIM ICD")) return {};
  std::string code = diagnosis.code;
  std::erase(code, '.');
  for (const auto& [codes, words] : rows) {
    if (is_one_of(code.substr(0, 3), codes) || is_one_of(code.substr(0, 4), codes)) return words;
  }
  return {};
}

void add_diagnosis(Coverage& coverage, const Segment* dg1) {
  std::string text;
  for (const std::string& meaning : clinical_meanings(coverage.message(), dg1, 3)) {
    append_detail(text, meaning);
  }
  append_detail(text, whole_text(coverage.message(), dg1, 4));
  const auto hazard = hazard_of_diagnosis(coded_value(coverage.message(), dg1->field(3)));
  const auto is_same_kind = [&](const auto& one) {
    return one.kind == clinical::kind_named(hazard) && one.grade >= clinical::Grade::possible;
  };
  if (!hazard.empty() && std::ranges::none_of(clinical::hazards_mentioned(text), is_same_kind))
    append_detail(text, std::string(hazard));
  coverage.record("diagnosis", text, dg1, 3);
  coverage.record("diagnosis", text, dg1, 4);
  ContextItem item{"diagnosis", text};
  if (!text.empty() && coverage.group().text(dg1, 21) == "D") {
    item.set(ItemStatus::withdrawn);
    coverage.record("diagnosis", "D", dg1, 21);
  }
  add_third_field(coverage, dg1, std::move(item));
}

/// The field is the rest of a note that has an unescaped field separator in it.
bool continues_note(const Message& message, const Segment* nte, int field) {
  const std::string_view raw = nte->field(field);
  const std::size_t end = raw.find(message.separators().component);
  if (end != std::string_view::npos) {
    return raw.substr(0, end).find(' ') != std::string_view::npos;
  }
  const std::vector<FieldValue> values = field_values(message, nte, field);
  return std::any_of(values.begin(), values.end(), [&](const FieldValue& value) {
    return administrative_row(message, "NTE", field, value) == nullptr;
  });
}

/// NTE-3 with the fields that continue it.
std::string note_text(const Group& group, const Segment* nte) {
  const Message& message = *group.message;
  int last = is_declared_administrative(group, nte) ? 3 : static_cast<int>(nte->fields.size()) - 1;
  while (last > 3 && !continues_note(message, nte, last)) {
    --last;
  }
  return last < 3 ? std::string() : message.plain(from_to(nte->field(3), nte->field(last)));
}

void record_note(Coverage& coverage, std::string_view code, const Segment* nte,
                 const std::string& text) {
  for (int field = 3; field < static_cast<int>(nte->fields.size()); ++field) {
    const std::string part = whole_text(coverage.message(), nte, field);
    // Unlike std::string::find(), memmem() takes linear time.
    if (::memmem(text.data(), text.size(), part.data(), part.size()))
      coverage.record(code, part, nte, field);
  }
}

/// Some systems put the order's own notes last, behind an observation. A note on another hazard
/// must not go when that observation is replaced.
bool is_about_another_hazard(std::string_view code, const std::string& note) {
  return std::ranges::any_of(clinical::hazards_mentioned(note), [&](const clinical::Hazard& one) {
    return code_of(one.kind) != code && one.kind != clinical::HazardKind::precaution &&
           one.grade >= clinical::Grade::possible;
  });
}

// The priority that an order asks for, and the words about it that people must read.

struct StatedPriority {
  Found found;
  const Segment* segment;
  int field;
};

/// Code and text of each priority field. An unknown code stands for its text, if it has one.
std::vector<StatedPriority> stated_priorities(const Group& group) {
  struct PriorityField {
    std::string_view segment;
    int number, component;  ///< a component other than the first has its text as a subcomponent
  };
  constexpr PriorityField fields[] = {{"TQ1", 9, 1}, {"OBR", 27, 6}, {"ORC", 7, 6}, {"OBR", 5, 1}};
  std::vector<StatedPriority> out;
  for (const auto& [name, number, component] : fields) {
    for (const Segment* segment : group.all(name)) {
      for (const std::string_view one : group.message->repetitions(segment, number)) {
        Found code = group.at(segment, number, component);
        Found text = component == 1 ? group.at(segment, number, 2) : code;
        code.value = group.message->part(one, component);
        text.value = component == 1 ? group.message->part(one, 2, 0)
                                    : group.message->part(one, component, 2);
        if (code && (!text || is_known_priority(code.value))) {
          out.push_back({std::move(code), segment, number});
        }
        if (text) {
          out.push_back({std::move(text), segment, number});
        }
      }
    }
  }
  return out;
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

void add_request_texts(Coverage& coverage) {
  const Group& group = coverage.group();
  if (group.obr != nullptr) {
    add_main_questions(coverage, group.obr);
  }
  add_reasons(coverage, group.orc, 16);
  add_reasons(coverage, group.obr, 39);
  for (const Segment* segment : coverage.segments()) {
    if (segment->name == "PV2") {
      add_reasons(coverage, segment, 3);
    } else if (segment->name == "TQ1") {
      add_instructions(coverage, segment);
    } else if (segment->name == "DG1") {
      add_diagnosis(coverage, segment);
    }
  }
  add_timing_texts(coverage, group.orc, 7);
  add_timing_texts(coverage, group.obr, 27);
}

void append_notes(Coverage& coverage, const Segment* segment, ContextItem& item) {
  const std::string& code = item.code;
  constexpr std::size_t note_bytes_max = 400;  // a long safety item is cut before a short one
  const Segment* last = &coverage.message().segments().back();
  while (segment != last && (++segment)->name == "NTE") {
    const std::string note = note_text(coverage.group(), segment);
    if (note.empty() || note.size() > note_bytes_max ||
        is_declared_administrative(coverage.group(), segment))
      continue;
    const bool is_apart = is_about_another_hazard(code, note);
    if (!is_apart) record_note(coverage, code, segment, note);
    if (!is_apart || code == observation_code) item.notes.push_back(note);
  }
}

void add_loose_notes(Coverage& coverage) {
  for (const Segment* nte : coverage.segments()) {
    if (nte->name != "NTE") continue;
    const std::vector<FieldValue> values = field_values(coverage.message(), nte, 3);
    if (!values.empty() && !coverage.target_of(nte, 3, values.front()).empty()) continue;
    const std::string text = note_text(coverage.group(), nte);
    record_note(coverage, "note", nte, text);
    add_third_field(coverage, nte, {"note", text});
  }
}

Found priority_of(const Group& group) {
  Found out;
  for (StatedPriority& incoming : stated_priorities(group)) {
    if (!out || is_more_urgent(incoming.found.value, out.value)) {
      out = std::move(incoming.found);
    }
  }
  return out;
}

void add_priority_words(Coverage& coverage) {
  const std::string chosen = priority_of(coverage.group()).value;
  for (auto& [found, segment, field] : stated_priorities(coverage.group())) {
    if (!is_urgency_word(found.value)) {
      coverage.record("urgency", found.value, segment, field);
      coverage.add("urgency", std::move(found.value), std::move(found.source));
    } else if (!is_more_urgent(chosen, found.value)) {
      coverage.record("urgency", found.value, segment, field);
    }
  }
}

}  // namespace vigie::hl7
