#include "actors/reader/reader_view.hpp"

#include <utility>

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
    case EventKind::task_opened:
    case EventKind::set_aside_asked:
    case EventKind::urgency_set:
    case EventKind::info_provided:
    case EventKind::cancel_refused:
    case EventKind::procedure_changed:
    case EventKind::change_acked:
    case EventKind::critical_acked:
    case EventKind::report_revised:
    case EventKind::report_returned:
    case EventKind::report_outdated:
    case EventKind::report_confirmed:
    case EventKind::critical_raised:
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

bool ReaderView::set_reader(const ReaderState& reader) {
  const auto known = readers_.find(reader.session);
  if (known != readers_.end()) return std::exchange(known->second, reader) != reader;
  // A person gets another session only after the room has forgotten the previous one.
  std::erase_if(readers_, [&](const auto& old) {
    return !old.second.is_in_contact && old.second.person == reader.person;
  });
  readers_[reader.session] = reader;
  return true;
}

std::optional<ReaderState> ReaderView::reader_of(const subscription::Subscriber& subscriber,
                                                 LogIndex index, FedTime at) const {
  const auto known = readers_.find(subscriber.session);
  ReaderState reader = known == readers_.end() ? ReaderState{} : known->second;
  reader.as_of = index;
  reader.at = at;
  return reader;
}

void ReaderView::show(const subscription::Subscriber& subscriber, FedTime at, Gap& gap) const {
  gap.reader = reader_of(subscriber, gap.to, at);
  gap.view = as_events(*gap.reader);
  gap.mode = gap.reader->mode;
  gap.missed_offer = gap.reader->off_duty == OffDuty::missed_offer;
}

bool ReaderView::needs_heartbeat(const subscription::Subscriber& subscriber) const {
  const auto known = readers_.find(subscriber.session);
  return known != readers_.end() && known->second.is_offered();
}

}  // namespace vigie::actors
