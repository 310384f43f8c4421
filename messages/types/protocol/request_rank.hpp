// The order in which requests wait for a regulator (T68), for the node, the console and the board.
#pragma once

#include <cstdint>
#include <tuple>

#include "messages/types/protocol/event.hpp"

namespace vigie {

/// Lower ranks come first, and requests of one rank in their order of arrival.
enum class RequestRank : std::uint8_t { vital, possibly_vital, p1, p2, p3 };

/// @param urgency That of the newest event, which may have come without a card.
/// @param card May be null.
inline RequestRank request_rank(Urgency urgency, const ExamCard* card) {
  using enum RequestRank;
  const VitalCue cue = card ? card->vital_cue : VitalCue::none;
  if (card && has(card->flags, ExamFlag::asked_stat | ExamFlag::urgency_lowered)) return vital;
  if (urgency == Urgency::p0 || cue == VitalCue::procedure) return vital;
  if (cue == VitalCue::question) return possibly_vital;
  if (urgency == Urgency::p1) return p1;
  return urgency == Urgency::p2 ? p2 : p3;
}
inline RequestRank request_rank(const ExamCard& card) { return request_rank(card.urgency, &card); }

inline bool is_regulated_before(const ExamCard& one, const ExamCard& other) {
  return std::tuple(request_rank(one), one.received_at, one.exam) <
         std::tuple(request_rank(other), other.received_at, other.exam);
}

/// The urgency by which the exam's next step escalates.
inline Urgency waiting_urgency(const Exam& exam) {
  const bool is_vital = exam.state != ExamState::held && pending_cue(exam) == VitalCue::procedure;
  return is_vital ? Urgency::p0 : exam.urgency;
}

}  // namespace vigie
