// Decides which room gets each order of an HL7 message while the centre works alone or returns.
//
//   the order refers to             local room is open              otherwise
//   a local exam                    local room                      local room
//   ... that is also ready, shared  local room, and stored          local room, and stored
//   a shared exam, not ready        taken over, then local room     shared room
//   a shared exam, ready or later   stored                          shared room
//   no exam, and can create one     local room                      shared room
//   no exam (a cancel, a status)    stored                          shared room
//   a patient (ADT)                 local room, and stored          both, if there is a local exam
//
// An order for the shared room is stored too if a stored message has the same subject, or if
// another order of its message is not for the shared room.
#pragma once

#include <cstddef>
#include <vector>

#include "nodes/hospital/alone/both_rooms.hpp"
#include "nodes/hospital/alone/message_store.hpp"

namespace vigie::hospital {

struct RoomChoice {
  bool is_for_shared_room = false;   ///< the whole message; the other members are then unused
  std::vector<ExamId> to_take_over;  ///< before `local` is run
  std::vector<hl7::Order> local;
  std::vector<std::size_t> stored;    ///< positions in the message
  std::vector<Subject> subjects;      ///< of those
  LogIndex seen;                      ///< see StoredMessage
  std::vector<StoredChange> changes;  ///< likewise
  std::vector<ExamId> stored_exams;   ///< that those refer to, for the acknowledgement
};

RoomChoice choose_rooms(const BothRooms& rooms, bool is_local_room_open, const MessageStore& store);

}  // namespace vigie::hospital
