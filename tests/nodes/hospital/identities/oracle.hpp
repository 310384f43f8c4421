// What must become of a story's fact, from who its patients are and what its messages reveal.
#pragma once

#include <cstdint>

#include "tests/nodes/hospital/identities/story.hpp"

namespace vigie::identities {

enum class Outcome : std::uint8_t {
  absent,
  listed,  ///< the regulators are alerted to a study or a result without an exam
  asked,   ///< shown on the exam with a caveat, or offered by a task
  applied  ///< shown as the patient's own
};

struct Bounds {
  Outcome least, most;
};

/// For the exam of that order, once all messages have arrived in the order of `story.messages`.
Bounds expected(const Story& story, int order);
/// True if nothing in the story justifies a task or a caveat about anyone's identity.
bool is_unambiguous(const Story& story);

}  // namespace vigie::identities
