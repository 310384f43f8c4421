#include "nodes/client/older_nodes.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::client {
namespace {

void follow_exam(ReaderState& state, const Event& event) {
  const bool is_same = state.card && state.exam() == event.exam;
  if (is_given(event.kind)) {
    // The acceptance of an offer has no card.
    ExamCard card = event.card ? *event.card : is_same ? *state.card : ExamCard{};
    card.exam = event.exam;
    card.epoch = event.epoch;
    card.state = event.kind == EventKind::read_offered ? ExamState::offered : ExamState::reading;
    state.card = std::make_shared<const ExamCard>(std::move(card));
    state.person = event.by;
    if (event.card) state.site = event.site;
  } else if (is_taken_away(event.kind)) {
    if (is_same || !event.exam) state.card = nullptr;
  } else if (is_same && event.card) {
    state.card = event.card;
  }
  if (event.exam == state.set_aside && event.state != ExamState::suspended) state.set_aside = {};
  if (event.kind == EventKind::read_suspended) state.set_aside = event.exam;
}

}  // namespace

ReaderState state_after(ReaderState state, SessionId session, const std::vector<Event>& events) {
  state.session = session;
  state.is_in_contact = true;
  for (const Event& event : events) {
    if (event.session != session) continue;
    state.as_of = std::max(state.as_of, event.index);
    state.at = event.at;
    follow_exam(state, event);
    if (event.kind != EventKind::reader_changed && event.kind != EventKind::session_attached)
      continue;
    state.mode = event.mode;
    state.off_duty = event.missed_offer   ? OffDuty::missed_offer
                     : event.text.empty() ? OffDuty::none
                                          : OffDuty::set_away;
  }
  return state;
}

ReaderState state_in(const Gap& gap, SessionId session, const std::vector<Event>& view) {
  ReaderState state;
  state.as_of = gap.to;
  state.mode = gap.mode;
  if (gap.missed_offer) state.off_duty = OffDuty::missed_offer;
  return state_after(std::move(state), session, view);
}

}  // namespace vigie::client
