// Applies a subscriber's access (messages/types/protocol/access.inc) to events. Every Cover and
// every Gap passes through here, whether it is live, replayed from the history or a fresh view.
#pragma once

#include <memory>
#include <vector>

#include "messages/types/protocol/access.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/types/protocol/reader_state.hpp"

namespace vigie::subscription {

/// An event with patient data that a subscriber is about to be sent; for the audit trail.
struct Showing {
  Accessor to;
  ExamId exam;
  EstablishmentId hospital;
  std::shared_ptr<const ExamCard> card;  ///< null: the event has only a clinical text
};

/// Drops the events that the viewer may not know of, empties the patient and clinical data of
/// those that the viewer may only track, and appends to `showings` those that keep such data.
/// @param are_addressed The room has addressed all of them to the viewer's own reader session.
void disclose(const Viewer& viewer, bool are_addressed, std::vector<Event>& events,
              std::vector<Showing>& showings);
/// The same for the state of the viewer's own session.
void disclose(const Viewer& viewer, ReaderState& reader, std::vector<Showing>& showings);

}  // namespace vigie::subscription
