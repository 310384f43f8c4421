// Records what screens show of a message outside the context: identity, requester, callback number,
// procedure, modality and side. Each is one value chosen among several places; what the other
// places say differently is not recorded, and so becomes `other`.
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/terms/clinical_words.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/types/limits.hpp"

namespace vigie::hl7 {
namespace {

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
  for (const int field : {15, 45, 46, 47}) {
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

}  // namespace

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

}  // namespace vigie::hl7
