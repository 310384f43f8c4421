#include "actors/reader/reader_view.hpp"

#include <utility>

#include "messages/types/assignment_events.hpp"

namespace vigie::actors {

bool ReaderView::wants(const Event& event) {
  if (!event.session) return false;
  switch (event.kind) {
    case EventKind::read_offered:
    case EventKind::read_accepted:
    case EventKind::read_declined:
    case EventKind::offer_expired:
    case EventKind::offer_withdrawn:
    case EventKind::read_released:
    case EventKind::lease_expired:
    case EventKind::report_validated:
    case EventKind::report_late:
    case EventKind::images_added:
    case EventKind::request_amended:
    case EventKind::order_updated:
    case EventKind::exam_cancelled:
    case EventKind::exam_held:
    case EventKind::read_suspended:
    case EventKind::images_wanted:
    case EventKind::read_taken_over:
    case EventKind::cancel_asked:
    case EventKind::order_linked:
    case EventKind::child_read:
    case EventKind::report_overdue:
    case EventKind::delivery_failed:
    case EventKind::ai_received:
    case EventKind::set_aside_asked:
    case EventKind::urgency_set:
    case EventKind::info_provided:
    case EventKind::cancel_refused:
    case EventKind::procedure_changed:
    case EventKind::change_acked:
    case EventKind::critical_acked:
    case EventKind::report_revised:
    case EventKind::message_posted:
    case EventKind::message_waiting:
    case EventKind::messages_read:
    case EventKind::study_linked:
    case EventKind::study_unlinked:
    case EventKind::study_gone:
    case EventKind::prior_found:
    case EventKind::read_twice:
    case EventKind::reader_changed:
    case EventKind::session_attached:
    case EventKind::session_ended:
      return true;
    default:
      return false;
  }
}

subscription::Replacement ReaderView::update(const Event& event) {
  update_mode(event);
  const auto held = exams_.find(event.session);
  const bool is_same_exam = held != exams_.end() && held->second.exam == event.exam;
  if (is_given(event.kind)) {
    Event shown = event;  // an accepted offer keeps the card that it was offered with
    if (!shown.card && is_same_exam) shown.card = held->second.card;
    exams_.insert_or_assign(held, event.session, std::move(shown));
  } else if (is_taken_away(event.kind)) {
    if (is_same_exam || !event.exam) exams_.erase(event.session);
  } else if (is_same_exam && event.card) {
    // A client that subscribes later must get the current order, not the one first offered.
    held->second.card = event.card;
  }
  return {};
}

void ReaderView::update_mode(const Event& event) {
  if (event.kind == EventKind::session_ended) modes_.erase(event.session);
  if (event.kind == EventKind::reader_changed || event.kind == EventKind::session_attached) {
    modes_[event.session] = event;
  }
}

void ReaderView::clear() {
  exams_.clear();
  modes_.clear();
}

void ReaderView::show(const subscription::Subscriber& subscriber, FedTime, Gap& gap) const {
  const auto held = exams_.find(subscriber.session);
  if (held != exams_.end()) gap.view.push_back(held->second);
  const auto mode = modes_.find(subscriber.session);
  if (mode == modes_.end()) return;
  gap.mode = mode->second.mode;
  gap.missed_offer = mode->second.missed_offer;
}

bool ReaderView::needs_heartbeat(const subscription::Subscriber& subscriber) const {
  const auto held = exams_.find(subscriber.session);
  return held != exams_.end() && held->second.kind == EventKind::read_offered;
}

}  // namespace vigie::actors
