// Why the examination is asked for, and what the requester adds: reasons, instructions, diagnoses
// and notes.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/administrative.hpp"
#include "messages/hl7/terms/coded_text.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"

namespace vigie::hl7 {
namespace {

/// With its field's label, so that it neither replaces the main text of its code nor is replaced by
/// it. A text that the main one has already is not repeated.
void add_labelled(Coverage& coverage, std::string_view code, const Segment* segment, int field,
                  const std::string& text) {
  const auto& items = coverage.items();
  const bool is_repeated = std::any_of(items.begin(), items.end(), [&](const FoundContext& found) {
    return found.item.code == code && found.item.text == text;
  });
  const std::string place = place_name(segment->name, field);
  const std::string label = label_prefix(field_label(segment->name, field), place);
  coverage.record(code, text, segment, field);
  if (!text.empty() && !is_repeated) {
    coverage.add(code, label + text, place);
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
void add_third_field(Coverage& coverage, std::string_view code, const Segment* segment,
                     const std::string& text) {
  const std::string place = place_name(segment->name, 3);
  const std::string label =
      coverage.is_record() ? label_prefix(record_label, place) : std::string{};
  if (!text.empty() || is_null(segment, 3)) {
    coverage.add(code, label + text, place);
  }
}

void add_diagnosis(Coverage& coverage, const Segment* dg1) {
  std::string text;
  for (const std::string& meaning : clinical_meanings(coverage.message(), dg1, 3)) {
    append_detail(text, meaning);
  }
  append_detail(text, whole_text(coverage.message(), dg1, 4));
  coverage.record("diagnosis", text, dg1, 3);
  coverage.record("diagnosis", text, dg1, 4);
  if (!text.empty() && coverage.group().text(dg1, 21) == "D") {
    text += withdrawn_mark;
    coverage.record("diagnosis", "D", dg1, 21);
  }
  add_third_field(coverage, "diagnosis", dg1, text);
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

void add_note(Coverage& coverage, const Segment* nte) {
  int last = static_cast<int>(nte->fields.size()) - 1;
  while (last > 3 && !continues_note(coverage.message(), nte, last)) {
    --last;
  }
  if (last < 3) {
    return;
  }
  const std::string text = coverage.message().plain(from_to(nte->field(3), nte->field(last)));
  for (int field = 3; field <= last; ++field) {
    coverage.record("note", whole_text(coverage.message(), nte, field), nte, field);
  }
  add_third_field(coverage, "note", nte, text);
}

}  // namespace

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
    } else if (segment->name == "NTE") {
      add_note(coverage, segment);
    }
  }
  add_timing_texts(coverage, group.orc, 7);
  add_timing_texts(coverage, group.obr, 27);
}

}  // namespace vigie::hl7
