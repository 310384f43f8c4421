#include "actors/core/room/reader_sessions.hpp"

#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

Millis lease_of(const State& state, SessionId id) {
  const Session* session = state.sessions().find(id);
  const Exam* exam = session && session->exam ? state.exams().find(session->exam) : nullptr;
  return lease_for(exam && is_in_hand(exam->state) ? exam->urgency : Urgency::p0);
}

/// The limit keeps a reader who logs in on a day off from being offered an emergency.
bool keeps_mode(const Session& session, FedTime now) {
  return session.mode != ReaderMode::off && now - session.ended_at < 1_h;
}

std::shared_ptr<const ExamCard> card_in_utc(std::shared_ptr<const ExamCard> card,
                                            const TimeScale& dates) {
  if (dates.steps.empty() && dates.offset == 0_ms) return card;
  const auto convert = [&](auto&... times) { ((times.value = dates.utc(times).value), ...); };
  auto copy = std::make_shared<ExamCard>(*card);
  convert(copy->received_at, copy->ready_at, copy->deadline, copy->offered_until);
  return copy;
}

ReaderState reader_state(const State& state, const Session& session) {
  ReaderState reader;
  reader.as_of = state.scalars().index;
  reader.at = {state.utc().value};
  reader.session = session.id;
  reader.person = session.person;
  reader.site = session.site;
  if (!session.live && !keeps_mode(session, state.scalars().at)) return reader;
  reader.mode = session.mode;
  reader.accept = session.accept;
  if (session.missed_offer) reader.off_duty = OffDuty::missed_offer;
  if (session.is_set_away) reader.off_duty = OffDuty::set_away;
  reader.is_in_contact = session.live && session.door;
  reader.set_aside = session.suspended;
  reader.lease = lease_of(state, session.id);
  const ExamId shown = session.exam || !session.live ? session.exam : session.submitted;
  if (const Exam* exam = shown ? state.exams().find(shown) : nullptr) {
    reader.is_submitted = !session.exam;
    reader.card = card_in_utc(card_of(*exam), state.dates());
    reader.awaits_review = has_open_mandatory(state, *exam);
  }
  return reader;
}

}  // namespace vigie::room
