// What follows from a reader's session, for the rules and for the reader's clients.
#pragma once

#include <memory>

#include "actors/core/room/state/state.hpp"
#include "messages/types/protocol/reader_state.hpp"

namespace vigie::room {

/// The lease of a session that holds an exam of this urgency. Without an exam, that of a P0.
constexpr Millis lease_for(Urgency urgency) {
  return urgency == Urgency::p3 ? 300_s : urgency == Urgency::p2 ? 180_s : 60_s;
}
Millis lease_of(const State& state, SessionId id);

/// Whether an expired session gets its mode back if its reader returns now (T50).
bool keeps_mode(const Session& session, FedTime now);

/// For lists and counts: a reader who is out of contact is not free.
inline ReaderMode listed_mode(const Session& session) {
  return session.mode == ReaderMode::free && !session.door ? ReaderMode::away : session.mode;
}

/// Clients read the times of a card as UTC.
std::shared_ptr<const ExamCard> card_in_utc(std::shared_ptr<const ExamCard> card,
                                            const TimeScale& dates);

ReaderState reader_state(const State& state, const Session& session);

}  // namespace vigie::room
