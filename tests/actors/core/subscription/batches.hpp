// Batches to feed a Publisher with, and access to its output.
#pragma once

#include <gtest/gtest.h>

#include "actors/core/subscription/publisher.hpp"
#include "actors/queue/queue_view.hpp"
#include "actors/reader/reader_view.hpp"
#include "actors/regulator/regulator_view.hpp"

namespace vigie::subscription {

inline constexpr Connection anna = 7, ben = 8;
inline constexpr SessionId annas{70}, bens{80};

/// Sees every exam, or only those of `hospital`.
inline Viewer seeing(EstablishmentId hospital = {}) {
  Viewer viewer;
  viewer.hospital = hospital;
  viewer.of_hospital = Disclosure::clinical;
  if (!hospital) viewer.of_others = Disclosure::clinical;
  return viewer;
}

inline Event event_at(std::uint64_t index, EventKind kind, SessionId session, std::uint64_t exam) {
  Event event;
  event.kind = kind;
  event.index = {index};
  event.session = session;
  event.exam = {exam};
  if (kind == EventKind::read_offered || kind == EventKind::request_submitted) {
    event.state = kind == EventKind::read_offered ? ExamState::offered : ExamState::requested;
    event.card = std::make_shared<const ExamCard>();
  }
  return event;
}

/// Anna's state with this offer; 0: none.
inline ReaderState anna_with(std::uint64_t offer) {
  ReaderState state;
  state.session = annas;
  ExamCard card;
  card.exam = {offer};
  card.state = ExamState::offered;
  card.side = Side::left;
  if (offer != 0) state.card = std::make_shared<const ExamCard>(card);
  return state;
}

inline AppliedBatchPtr batch(std::uint64_t from, std::uint64_t to, std::vector<Event> events,
                             std::vector<ReaderState> readers = {}) {
  auto made = std::make_shared<AppliedBatch>();
  made->readers = std::move(readers);
  made->from = {from};
  made->to = {to};
  made->events = std::move(events);
  return made;
}

inline AppliedBatchPtr fresh(std::uint64_t index, std::vector<Event> view,
                             std::vector<ReaderState> readers = {}) {
  auto made = std::make_shared<AppliedBatch>();
  made->readers = std::move(readers);
  made->fresh = true;
  made->from = made->to = {index};
  made->view = std::move(view);
  return made;
}

struct Output {
  ClientMessages messages;
  const Cover& cover(std::size_t at) { return std::get<Cover>(messages.at(at).second); }
  const Gap& gap(std::size_t at) { return std::get<Gap>(messages.at(at).second); }
};

}  // namespace vigie::subscription
