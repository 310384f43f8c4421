#include "messages/hl7/orders/coverage.hpp"

#include <algorithm>

#include "messages/hl7/terms/administrative.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/types/limits.hpp"

namespace vigie::hl7 {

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
  items_.push_back({{std::string(code), std::move(text)}, std::move(source)});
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

std::string label_prefix(std::string_view label, std::string_view place) {
  return std::string(label).append(" (").append(place).append(")").append(after_label);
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

void append_details(Coverage& coverage, std::string_view code, const Segment* segment, int field,
                    std::string& text) {
  for (const FieldValue& value : field_values(coverage.message(), segment, field)) {
    if (coverage.target_of(segment, field, value).empty() &&
        administrative_row(coverage.message(), segment->name, field, value) == nullptr) {
      append_detail(text, code_in_french(segment->name, field, value.text));
      coverage.record(code, value.text, segment, field);
    }
  }
}

}  // namespace vigie::hl7
