#include "nodes/board/exams/locked_events.hpp"

#include <initializer_list>
#include <utility>

namespace vigie::board {
namespace {

Json only_members(const Json& object, std::initializer_list<const char*> keys) {
  Json kept = Json::object();
  for (const char* key : keys) {
    if (object.contains(key)) kept[key] = object[key];
  }
  return kept;
}

Json locked_event(const Json& event) {
  Json kept = only_members(event, {"kind", "said", "alert", "index", "at", "exam", "urgency",
                                   "state", "session", "by", "site", "epoch", "mode"});
  // Other events' texts can be typed by people, or name a finding. A task's is its kind.
  TaskKind task = TaskKind::none;
  if (task_kind_of(event.value("text", ""), task)) kept["text"] = event["text"];
  if (event.contains("card")) {
    kept["card"] =
        only_members(event["card"], {"exam", "epoch", "state", "urgency", "alert", "establishment",
                                     "received_at", "ready_at", "deadline", "offered_until"});
    // Every card has these members, and a locked screen keeps running in order to ring.
    kept["card"].update({{"modality", ""}, {"flags", Json::array()}, {"images", 0}});
  }
  return kept;
}

}  // namespace

Json without_patient_data(Json message) {
  if (!message.contains("events")) return message;
  for (Json& event : message["events"]) event = locked_event(event);
  message["locked"] = true;
  return message;
}

}  // namespace vigie::board
