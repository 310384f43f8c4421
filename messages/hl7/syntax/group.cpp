#include "messages/hl7/syntax/group.hpp"

#include <algorithm>

#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

bool has_code(const Message& message, const Segment* obx, std::string_view code) {
  return message.text(obx, 3, 1) == code || message.text(obx, 3, 4) == code;
}

/// Context that a reader of any procedure of the order should have.
bool is_about_patient(const Message& message, const Segment& segment) {
  return segment.name == "NTE" || segment.name == "DG1" || segment.name == "AL1" ||
         (segment.name == "OBX" && !has_code(message, &segment, "113014"));
}

/// A PID between two orders that names another patient: the orders after it are that patient's.
bool begins_patient(const Segment& segment, const Segment* patient) {
  return segment.name == "PID" && patient != nullptr && segment.field(3) != patient->field(3);
}

}  // namespace

bool is_transport(const Segment& segment) {
  return segment.name == "MSH" || segment.name == "EVN" || segment.name == "SFT";
}

bool is_withdrawn_observation(const Message& message, const Segment* obx) {
  const std::string status = message.text(obx, 11);
  return status == "W" || status == "D";
}

Found first_of(std::initializer_list<Found> candidates) {
  for (const Found& found : candidates) {
    if (found) {
      return found;
    }
  }
  return {};
}

Found Group::at(const Segment* segment, int field, int component, int sub) const {
  if (segment == nullptr) {
    return {};
  }
  std::string source = std::string(segment->name) + "-" + std::to_string(field);
  if (component > 0) {
    source += "." + std::to_string(component);
  }
  if (sub > 1) {
    source += "." + std::to_string(sub);
  }
  return {message->text(segment, field, component, sub), std::move(source)};
}

std::vector<const Segment*> Group::all(std::string_view name) const {
  std::vector<const Segment*> out;
  for (const Segment* segment : own) {
    if (segment->name == name) {
      out.push_back(segment);
    }
  }
  return out;
}

const Segment* Group::first(std::string_view name) const {
  for (const Segment* segment : own) {
    if (segment->name == name) {
      return segment;
    }
  }
  return nullptr;
}

std::vector<const Segment*> Group::observations(std::string_view code) const {
  std::vector<const Segment*> out;
  for (const auto* list : {&own, &shared}) {
    for (const Segment* segment : *list) {
      if (segment->name == "OBX" && has_code(*message, segment, code) &&
          !is_withdrawn_observation(*message, segment)) {
        out.push_back(segment);
      }
    }
  }
  return out;
}

Found Group::observed(std::string_view code, int component) const {
  for (const Segment* obx : observations(code)) {
    std::string value = message->text(obx, 5, component);
    if (!value.empty()) {
      return {std::move(value), "OBX(" + std::string(code) + ")-5." + std::to_string(component)};
    }
  }
  return {};
}

std::vector<Group> order_groups(const Message& message, const Feed& feed) {
  std::vector<Group> out;
  Group head;  // what all OBRs of an ORC have in common
  head.message = &message;
  head.feed = &feed;
  head.pid = message.find("PID");
  head.pv1 = message.find("PV1");
  std::size_t row = 0;  // the first of the OBRs that stand in a row
  std::string_view before;
  const auto orders = std::ranges::count(message.segments(), "ORC", &Segment::name);
  for (const Segment& segment : message.segments()) {
    const bool is_order = segment.name == "ORC";
    const bool is_further = segment.name == "OBR" && !out.empty() && out.back().obr != nullptr;
    if (head.orc != nullptr && head.orc->occurrence < orders && begins_patient(segment, head.pid)) {
      head.orc = head.pv1 = nullptr;
      head.pid = &segment;
      head.shared.clear();
    }
    if (!is_order && head.orc == nullptr) {
      if (segment.name == "PV1" && head.pv1 == nullptr) head.pv1 = &segment;
      if (!is_transport(segment)) head.shared.push_back(&segment);
      continue;
    }
    if ((is_order || is_further) && out.size() > limits::orders_per_message) {
      break;  // already too many: the mapping refuses
    }
    if (is_order) {
      head.orc = &segment;
      head.own.clear();
    }
    if (is_order || is_further) {
      row = is_further && before == "OBR" ? row : out.size();
      out.push_back(head);
      out.back().is_further = is_further;
    }
    Group& group = out.back();
    group.own.push_back(&segment);
    if (segment.name == "OBR") {
      group.obr = &segment;
    } else if (group.obr == nullptr) {
      head.own.push_back(&segment);
    }
    for (std::size_t i = row; i + 1 < out.size() && is_about_patient(message, segment); ++i) {
      out[i].own.push_back(&segment);
    }
    before = segment.name;
  }
  return out;
}

std::vector<Group> patient_groups(const Message& message, const Feed& feed) {
  std::vector<Group> out;
  for (const Segment& segment : message.segments()) {
    if (segment.name == "PID") {
      if (out.size() > limits::orders_per_message) {
        break;
      }
      Group& group = out.emplace_back();
      group.message = &message;
      group.feed = &feed;
      group.pid = &segment;
    }
    if (out.empty()) {
      continue;
    }
    Group& group = out.back();
    group.own.push_back(&segment);
    if (segment.name == "PV1" && group.pv1 == nullptr) {
      group.pv1 = &segment;
    }
    if (segment.name == "MRG" && group.mrg == nullptr) {
      group.mrg = &segment;
    }
  }
  return out;
}

}  // namespace vigie::hl7
