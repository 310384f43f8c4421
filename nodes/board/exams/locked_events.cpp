#include "nodes/board/exams/locked_events.hpp"

#include <utility>

namespace vigie::board {

Json only_members(const Json& object, std::initializer_list<const char*> keys) {
  Json kept = Json::object();
  for (const char* key : keys) {
    if (object.contains(key)) kept[key] = object[key];
  }
  return kept;
}

namespace {

Json locked_card(const Json& card) {
  Json kept = only_members(card, {"exam", "epoch", "state", "urgency", "alert", "establishment",
                                  "received_at", "ready_at", "deadline", "offered_until"});
  // Every card has these members, and a locked screen keeps running in order to ring.
  kept.update({{"modality", ""}, {"flags", Json::array()}, {"images", 0}});
  return kept;
}

Json locked_event(const Json& event) {
  Json kept = only_members(event, {"kind", "said", "alert", "index", "at", "exam", "urgency",
                                   "state", "session", "by", "site", "epoch", "mode"});
  // Other events' texts can be typed by people, or name a finding. A task's is its kind.
  TaskKind task = TaskKind::none;
  if (task_kind_of(event.value("text", ""), task)) kept["text"] = event["text"];
  if (event.contains("card")) kept["card"] = locked_card(event["card"]);
  return kept;
}

Json locked_reader(const Json& reader) {
  Json kept = only_members(
      reader, {"as_of", "at", "session", "person", "site", "mode", "accept", "off_duty",
               "is_in_contact", "awaits_review", "set_aside", "lease_ms", "is_submitted"});
  if (reader.contains("card")) kept["card"] = locked_card(reader["card"]);
  return kept;
}

}  // namespace

Json without_patient_data(Json message) {
  if (message.contains("reader")) {
    message.update({{"reader", locked_reader(message["reader"])}, {"locked", true}});
  }
  if (!message.contains("events")) return message;
  for (Json& event : message["events"]) event = locked_event(event);
  message["locked"] = true;
  return message;
}

}  // namespace vigie::board
