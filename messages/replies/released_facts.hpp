// The values of an exam's key `facts`, which release 0.2.0 published. The list is closed: new
// programs read `checked` (action.hpp).
#pragma once

#include <cstdint>
#include <string_view>

#include "messages/replies/reply.hpp"

namespace vigie::replies {

/// An input of the room's rules that an exam's other keys do not show.
enum class Fact : std::uint8_t {
  unrecognised,
  // The exam. The first three also hold while it is on hold.
  regulated,
  acquisition_begun,
  images_complete,
  question_open,
  answers_full,
  children_full,
  reports_full,
  messages_full,
  withdrawn,
  deliverable,
  reopenable,
  below_level_9,
  takes_paragraphs,
  in_local_room,
  needs_other_reading,
  // The person who asks.
  off_duty,
  unqualified,
  other_hospital,
  claimed_as_regulator,
  claimed_as_assistant,
  last_reader,
  wrote_late,
  wrote_preliminary,
  wrote_version,
  saw_messages,
  has_exam,
  has_set_aside,
  supervised
};
std::string_view name_of(Fact value);

}  // namespace vigie::replies
