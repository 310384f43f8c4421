// Distinguishes the deliveries made after a resend request from those before it.
#pragma once

#include <algorithm>
#include <cstdint>

#include "messages/types/event.hpp"
#include "messages/types/exam.hpp"

namespace vigie::delivery {

/// When support last asked to send the exam's messages again; 0: never. It is read from the record,
/// not from the event, so that a node that catches up by snapshot knows it too.
inline FedTime resend_asked_at(const Exam& exam) {
  FedTime last;
  for (const Note& note : exam.notes) {
    const bool is_request = note.event == static_cast<std::uint8_t>(EventKind::resend_asked);
    if (is_request) last = std::max(last, note.at);
  }
  return last;
}

}  // namespace vigie::delivery
