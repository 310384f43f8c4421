#include "messages/hl7/orders/coverage.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/orders/results.hpp"
#include "messages/hl7/terms/administrative.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

// Records what screens show of a message outside the context: identity, requester, callback number,
// procedure, modality and side. Each is one value chosen among several places; what the other
// places say differently is not recorded, and so becomes `other`.

using SegmentField = std::pair<const Segment*, int>;

/// Records the values of the field that `is_shown` accepts.
template <class Predicate>
void record_values(Coverage& coverage, std::string_view target, SegmentField place,
                   const Predicate& is_shown) {
  for (const FieldValue& value : field_values(coverage.message(), place.first, place.second)) {
    if (is_shown(value)) {
      coverage.record(target, value.text, place.first, place.second);
    }
  }
}

void record_identity(Coverage& coverage) {
  const Group& group = coverage.group();
  const Identity who = identity_of(group);
  for (const Segment* pid : coverage.segments()) {
    if (pid->name != "PID") {
      continue;
    }
    coverage.record("patient_number", who.ipp + ' ' + who.ins, pid, 2);
    coverage.record("patient_number", who.ipp + ' ' + who.ins, pid, 3);
    coverage.record("name", who.birth_name + '\n' + who.usual_name + '\n' + who.given, pid, 5);
    coverage.record("birth_date", group.text(group.pid, 7), pid, 7);
    coverage.record("sex", who.sex, pid, 8);
    // Screens say only whether the identity is validated or provisional.
    coverage.record("identity_status", "VALI PROV VIDE", pid, 32);
  }
}

void record_requester(Coverage& coverage) {
  const Group& group = coverage.group();
  std::string source;
  const Clinician who = requester_of(group, source);
  for (const auto& [segment, field] :
       {SegmentField{group.orc, 12}, SegmentField{group.obr, 16}, SegmentField{group.pv1, 7}}) {
    // A doctor who shares only a given name with the requester is shown with both names.
    if (same_text(group.text(segment, field, 2), who.family)) {
      coverage.record("requester", who.family + '\n' + who.given + '\n' + who.rpps, segment, field);
    }
  }
  const std::string phone(truncate(callback_phone(group).value, limits::name_bytes));
  for (const auto& [segment, field] : {SegmentField{group.orc, 14}, SegmentField{group.obr, 17}}) {
    coverage.record("callback_phone", phone + "\nPRN WPN ORN PH CP", segment, field);
  }
}

void record_procedure(Coverage& coverage) {
  const Group& group = coverage.group();
  Found procedure = procedure_of(group);
  const bool is_long = procedure.value.size() > limits::name_bytes;
  const std::string_view words = piece(procedure.value, '^', 2);
  const std::string_view shown = is_long         ? std::string_view(procedure.value)
                                 : words.empty() ? piece(procedure.value, '^', 1)
                                                 : words;
  coverage.record("procedure", shown, group.obr, 4);
  coverage.record("procedure", shown, group.obr, 44);
  for (const Segment* obx : group.observations("CODE_ACTE_IMAGERIE")) {
    coverage.record("procedure", shown, obx, 5);
  }
  // In profile tlr OBR-4 names the kind of message.
  const std::string code = group.text(group.obr, 4);
  if (code == "TRANSMISSION_DEMANDE" || code == cancel_code || code == done_code) {
    record_values(coverage, "action", {group.obr, 4}, [&](const FieldValue& value) {
      return value.text == code || is_standard_label(value.text);
    });
  }
  if (is_long) {  // the exam's own field has no room for it
    coverage.add("procedure", std::move(procedure.value), std::move(procedure.source));
  }
}

void record_modality(Coverage& coverage) {
  const Group& group = coverage.group();
  const Modality modality = modality_of_order(group).modality;
  std::vector<SegmentField> places = {{group.obr, 24}};
  for (const Segment* ipc : group.all("IPC")) {
    places.emplace_back(ipc, 5);
  }
  for (const Segment* obx : group.observations("MODALITE_IMAGERIE")) {
    places.emplace_back(obx, 5);
  }
  for (const SegmentField& place : places) {
    record_values(coverage, "modality", place,
                  [&](const FieldValue& value) { return is_modality_name(value.text, modality); });
  }
}

void record_side(Coverage& coverage) {
  const Group& group = coverage.group();
  const Side side = region_of_order(group).side;
  for (const int field : {15, 18, 19, 20, 21, 45, 46, 47}) {
    record_values(coverage, "side", {group.obr, field}, [&](const FieldValue& value) {
      return side != Side::none && side_alone(value.text) == side;
    });
  }
}

void record_numbers(Coverage& coverage) {
  const Group& group = coverage.group();
  coverage.record("action", group.text(group.orc, 1), group.orc, 1);
  const std::string number = order_number(group).value;
  for (const int field : {2, 3}) {
    coverage.record("order_number", number, group.orc, field);
    coverage.record("order_number", number, group.obr, field);
  }
  for (const Found& study : studies_of(group)) {
    for (const Segment* obx : group.observations("113014")) {
      coverage.record("study", study.value, obx, 5);
    }
  }
}

// The default of the mapping: a value that no named place shows, and that is not administrative,
// becomes a context item `other`.

constexpr std::string_view left_over_code = "other";

/// A field of a segment, and the segment's rank among the group's segments of that name.
struct FieldAt {
  const Segment* segment;
  int field, occurrence;
};

/// Observations, allergies and diagnoses are told apart by what they are about, since their rank
/// changes from one message to the next.
ContextItem item_of_field(const Message& message, const FieldAt& at) {
  constexpr std::size_t subject_bytes_max = 60;
  const std::string_view name = at.segment->name;
  const std::string_view own = field_label(name, at.field);
  const std::string label(own.empty() ? segment_label(name) : own);
  const std::string subject = is_one_of(name, "OBX AL1 IAM DG1")
                                  ? coded_value(message, at.segment->field(3)).meaning()
                                  : std::string{};
  if (subject.empty()) {
    return field_item(left_over_code, label, place_name(name, at.field, at.occurrence));
  }
  return field_item(left_over_code,
                    label + " « " + as_label(hl7::shortened(subject, subject_bytes_max)) + " »",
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
  return field_label(at.segment->name, at.field).empty() || first.raw.contains(' ');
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
    ContextItem item = item_of_field(message, at);
    item.text = is_whole ? whole_text(message, at.segment, at.field) : text_of_values(at, left);
    if (is_declared_administrative(coverage.group(), at.segment))
      item.set(ItemStatus::administrative);
    if (is_routine_observation(coverage.group(), at.segment)) item.set(ItemStatus::routine);
    coverage.add(item, place);
    return {at.segment, at.field, Outcome::other, item.label + " (" + item.field + ')'};
  }
  // A patient who walks now is no longer on the stretcher of an earlier message.
  const bool replaces_other = is_plain_value && out.outcome == Outcome::administrative &&
                              is_one_of(at.segment->name, "PID PD1 PV1 ORC OBR") &&
                              !field_label(at.segment->name, at.field).empty();
  if (replaces_other) {
    coverage.add(item_of_field(message, at), place);
  }
  return out;
}

}  // namespace

Coverage::Coverage(const Group& group) : group_(group) {
  std::vector<const Segment*> members = group.shared;
  members.insert(members.end(), group.own.begin(), group.own.end());
  std::sort(members.begin(), members.end());
  const Segment* patient = nullptr;
  bool is_header = true;
  for (const Segment& segment : message().segments()) {
    patient = segment.name == "PID" ? &segment : patient;
    is_header = is_header && segment.name != "PID" && segment.name != "ORC";
    const bool is_member = is_header || is_transport(segment) ||
                           std::binary_search(members.begin(), members.end(), &segment);
    if (is_member) {
      segments_.push_back(&segment);
    }
    if (is_member || (patient != nullptr && patient == group.pid)) {
      patient_segments_.push_back(&segment);
    }
  }
}

void Coverage::add(std::string_view code, std::string text, std::string source) {
  add({std::string(code), std::move(text)}, std::move(source));
}

void Coverage::add(ContextItem item, std::string source) {
  if (item.field.empty()) item.field = source.starts_with("OBX(") ? "OBX-5" : source;
  added_.emplace(item.code, stored_text(item));
  items_.push_back({with_typed_label(std::move(item)), std::move(source)});
}

void Coverage::show(std::string_view code, std::string text, const Segment* segment,
                    std::initializer_list<int> fields) {
  if (text.empty()) {
    return;
  }
  for (const int field : fields) {
    record(code, text, segment, field);
  }
  const bool is_observation = segment->name == "OBX";
  add(code, std::move(text),
      is_observation ? "OBX(" + group_.text(segment, 3) + ")-5"
                     : place_name(segment->name, *fields.begin()));
}

void Coverage::record(std::string_view target, std::string_view text, const Segment* segment,
                      int field) {
  if (segment != nullptr && !segment->field(field).empty()) {
    shown_[{segment, field}].push_back(
        {std::string(target), std::string(text.substr(0, limits::sealed_bytes))});
  }
}

std::string_view Coverage::target_of(const Segment* segment, int field,
                                     const FieldValue& value) const {
  const auto found = shown_.find({segment, field});
  if (found == shown_.end()) {
    return {};
  }
  for (const Shown& shown : found->second) {
    // A text as long as the whole payload cannot fit: screens say that it was cut.
    if (shown.text.size() == limits::sealed_bytes || contains_words(shown.text, value.text)) {
      return shown.target;
    }
  }
  return {};
}

ContextItem field_item(std::string_view code, std::string_view label, std::string field,
                       std::string text) {
  ContextItem item{std::string(code), std::move(text), std::string(label), std::move(field)};
  item.set(ItemStatus::named_by_field);
  return item;
}

bool is_declared_administrative(const Group& group, const Segment* segment) {
  if (is_routing_flag(group, segment)) return true;
  const int field = segment->name == "NTE" ? 4 : segment->name == "OBX" ? 3 : 0;
  return std::ranges::any_of(group.feed->administrative_codes, [&](const std::string& code) {
    return field == 0 ? code == segment->name : same_text(code, group.text(segment, field));
  });
}

void append_detail(std::string& text, std::string_view detail) {
  // Only a whole detail is a repetition: "choc" says something else than "pas de choc".
  const std::string listed = ", " + std::string(detail) + ", ";
  const bool is_repeated =
      text.size() < limits::sealed_bytes && (", " + text + ", ").find(listed) != std::string::npos;
  if (!detail.empty() && !is_repeated) {
    text.append(text.empty() ? "" : ", ").append(detail);
  }
}

void append_detail(ContextItem& item, std::string_view detail) {
  constexpr std::size_t details_max = 16;  // the last one takes all that follow
  if (item.text.empty()) return append_detail(item.text, detail);
  if (item.details.size() >= details_max) return append_detail(item.details.back().text, detail);
  std::string text = stored_text(without_label(item));
  const std::size_t size = text.size();
  append_detail(text, detail);
  if (text.size() > size) item.details.push_back(as_item(detail));
}

void append_details(Coverage& coverage, const Segment* segment, int field, ContextItem& item) {
  for (const FieldValue& value : field_values(coverage.message(), segment, field)) {
    if (coverage.target_of(segment, field, value).empty() &&
        administrative_row(coverage.message(), segment->name, field, value) == nullptr) {
      append_detail(item, code_in_french(segment->name, field, value.text));
      coverage.record(item.code, value.text, segment, field);
    }
  }
}

void record_order_fields(Coverage& coverage) {
  record_identity(coverage);
  if (coverage.is_record()) {
    return;
  }
  record_requester(coverage);
  record_procedure(coverage);
  record_modality(coverage);
  record_side(coverage);
  record_numbers(coverage);
}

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
        coverage.add(item_of_field(coverage.message(), at), place_name(segment->name, at.field));
      }
    }
  }
  return out;
}

}  // namespace vigie::hl7
