#include "actors/core/subscription/disclosure.hpp"

#include <algorithm>
#include <string_view>

#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::subscription {
namespace {

/// What the text of an exam's event says without a clinician's or a hospital's words. An
/// allow-list: the text of a new kind of event is withheld.
std::string_view tracking_text(const Event& event) {
  switch (event.kind) {
    case EventKind::delivery_acked:
    case EventKind::delivery_failed:
      return delivery_code(event.text);
    case EventKind::child_read:
    case EventKind::delivery_owed:
    case EventKind::exam_delivered:
    case EventKind::exam_handed_over:
    case EventKind::exam_pinned:
    case EventKind::exam_relaxed:
    case EventKind::exam_without_reader:
    case EventKind::images_added:
    case EventKind::images_missing:
    case EventKind::images_progress:
    case EventKind::images_stalled:
    case EventKind::info_overdue:
    case EventKind::late_settled:
    case EventKind::message_posted:
    case EventKind::message_waiting:
    case EventKind::messages_read:
    case EventKind::order_linked:
    case EventKind::prior_found:
    case EventKind::protocol_acked:
    case EventKind::read_asked:
    case EventKind::regulation_overdue:
    case EventKind::regulation_released:
    case EventKind::report_revised:
    case EventKind::report_validated:
    case EventKind::study_linked:
    case EventKind::study_unlinked:
    case EventKind::task_closed:
    case EventKind::task_opened:
    case EventKind::task_overdue:
    case EventKind::urgency_set:
      return event.text;
    default:
      return {};
  }
}

std::shared_ptr<const ExamCard> tracking_card(const ExamCard& whole) {
  auto card = std::make_shared<ExamCard>();
  card->exam = whole.exam;
  card->epoch = whole.epoch;
  card->state = whole.state;
  card->urgency = whole.urgency;
  card->modality = whole.modality;
  card->flags = whole.flags;
  card->vital_cue = whole.vital_cue;
  card->establishment = whole.establishment;
  card->placer_order = whole.placer_order;
  card->images = whole.images;
  card->received_at = whole.received_at;
  card->ready_at = whole.ready_at;
  card->deadline = whole.deadline;
  card->offered_until = whole.offered_until;
  card->parent = whole.parent;
  card->purpose = whole.purpose;
  return card;
}

/// An event does not carry its exam's history. So outside their own session's events, a reader gets
/// the card only of the event that gives them the exam.
Disclosure disclosure_of(const Viewer& viewer, bool is_addressed, const Event& event) {
  const bool is_own = is_addressed || (is_given(event.kind) && event.by == viewer.person);
  if (is_own && viewer.has_caseload) return Disclosure::clinical;
  const Disclosure general = viewer.of(event.hospital);
  return is_addressed ? std::max(general, Disclosure::tracking) : general;
}

}  // namespace

void disclose(const Viewer& viewer, bool are_addressed, std::vector<Event>& events,
              std::vector<Showing>& showings) {
  std::erase_if(events, [&](const Event& event) {
    const bool is_restricted = event.exam || event.hospital;
    return is_restricted && disclosure_of(viewer, are_addressed, event) == Disclosure::hidden;
  });
  for (Event& event : events) {
    const std::string_view text = event.exam ? tracking_text(event) : event.text;
    if (!event.card && text.size() == event.text.size()) continue;
    if (disclosure_of(viewer, are_addressed, event) == Disclosure::clinical) {
      showings.push_back({accessor_of(viewer), event.exam, event.hospital, event.card});
      continue;
    }
    event.text = std::string(text);
    if (event.card) event.card = tracking_card(*event.card);
  }
}

void disclose(const Viewer& viewer, ReaderState& reader, std::vector<Showing>& showings) {
  std::vector<Event> events = as_events(reader);
  disclose(viewer, true, events, showings);
  reader.card = events.empty() ? nullptr : events.front().card;
}

}  // namespace vigie::subscription
