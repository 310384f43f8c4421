#include "actors/host/local/local_status.hpp"

namespace vigie::actors {

views::Json local_room_json(const Host& host) {
  const LocalRoomView& view = host.local_room();
  const Person* confirmer = host.directory().person(view.confirmed_by);
  return {{"state", name_of(view.status.state)},
          {"since", views::iso_utc(view.status.since)},
          {"shared_as_of", views::iso_utc(view.status.shared_as_of)},
          {"exams", view.exams},
          {"stored_messages", view.stored_messages},
          {"confirmed_by", confirmer ? confirmer->name : std::string{}},
          {"unavailable", view.unavailable}};
}

}  // namespace vigie::actors
