// The default of the mapping: a value that no named place shows, and that is not administrative,
// becomes a context item `other`.
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/terms/administrative.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view left_over_code = "other";

/// A field of a segment, and the segment's rank among the group's segments of that name.
struct FieldAt {
  const Segment* segment;
  int field, occurrence;
};

/// Observations, allergies and diagnoses are told apart by what they are about, since their rank
/// changes from one message to the next.
std::string label_of_field(const Message& message, const FieldAt& at) {
  constexpr std::size_t subject_bytes_max = 60;
  const std::string_view name = at.segment->name;
  const std::string_view own = field_label(name, at.field);
  const std::string label(own.empty() ? segment_label(name) : own);
  const std::string subject = is_one_of(name, "OBX AL1 IAM DG1")
                                  ? coded_value(message, at.segment->field(3)).meaning()
                                  : std::string{};
  if (subject.empty()) {
    return label_prefix(label, place_name(name, at.field, at.occurrence));
  }
  return label_prefix(label + " « " + as_label(hl7::shortened(subject, subject_bytes_max)) + " »",
                      place_name(name, at.field));
}

/// Values with a blank between components, and a semicolon between repetitions.
std::string text_of_values(const FieldAt& at, const std::vector<FieldValue>& values) {
  std::string out, last;
  const char* repetition = values.front().repetition.data();
  for (const FieldValue& value : values) {
    const bool is_next =
        std::exchange(repetition, value.repetition.data()) != value.repetition.data();
    std::string words = code_in_french(at.segment->name, at.field, value.text);
    if (is_next || !same_text(words, last)) {
      out.append(out.empty() ? "" : is_next ? " ; " : " ").append(words);
    }
    last = std::move(words);
  }
  return out;
}

/// In free text, and in a field of unknown type, separators may be part of the text: "TA 18^10".
bool is_shown_verbatim(const FieldAt& at, const FieldValue& first) {
  return field_label(at.segment->name, at.field).empty() ||
         first.raw.find(' ') != std::string_view::npos;
}

FieldOutcome add_field(Coverage& coverage, const FieldAt& at, std::vector<FieldValue> values) {
  const Message& message = coverage.message();
  FieldOutcome out{at.segment, at.field, Outcome::administrative, {}};
  std::vector<FieldValue> left;
  bool is_plain_value = false;
  for (FieldValue& value : values) {
    if (const auto target = coverage.target_of(at.segment, at.field, value); !target.empty()) {
      out.target = out.outcome == Outcome::mapped ? out.target : std::string(target);
      out.outcome = Outcome::mapped;
    } else if (const auto* row = administrative_row(message, at.segment->name, at.field, value)) {
      out.target = out.target.empty() ? std::string(row->content) : out.target;
      is_plain_value =
          is_plain_value || row->form == ValueForm::usual || row->form == ValueForm::code;
    } else {
      left.push_back(std::move(value));
    }
  }
  const std::string place = place_name(at.segment->name, at.field);
  if (!left.empty()) {
    const bool is_whole = left.size() == values.size() && is_shown_verbatim(at, left.front());
    const std::string label = label_of_field(message, at);
    coverage.add(
        left_over_code,
        label + (is_whole ? whole_text(message, at.segment, at.field) : text_of_values(at, left)),
        place);
    return {at.segment, at.field, Outcome::other,
            label.substr(0, label.size() - after_label.size())};
  }
  // A patient who walks now is no longer on the stretcher of an earlier message.
  const bool replaces_other = is_plain_value && out.outcome == Outcome::administrative &&
                              is_one_of(at.segment->name, "PID PD1 PV1 ORC OBR") &&
                              !field_label(at.segment->name, at.field).empty();
  if (replaces_other) {
    coverage.add(left_over_code, label_of_field(message, at), place);
  }
  return out;
}

}  // namespace

std::vector<FieldOutcome> add_other_fields(Coverage& coverage) {
  std::vector<FieldOutcome> out;
  std::map<std::string_view, int> occurrences;
  for (const Segment* segment : coverage.segments()) {
    FieldAt at{segment, 1, ++occurrences[segment->name]};
    for (; static_cast<std::size_t>(at.field) < segment->fields.size(); ++at.field) {
      auto values = field_values(coverage.message(), segment, at.field);
      if (!values.empty()) {
        out.push_back(add_field(coverage, at, std::move(values)));
      } else if (is_null(segment, at.field)) {
        coverage.add(left_over_code, label_of_field(coverage.message(), at),
                     place_name(segment->name, at.field));
      }
    }
  }
  return out;
}

}  // namespace vigie::hl7
