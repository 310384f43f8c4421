#include "actors/regulator/regulator_view.hpp"

#include <utility>

namespace vigie::actors {
namespace {

/// An exam that a hospital has only announced is on hold, but a regulator can take it up.
bool waits_for_regulator(ExamState state, const ExamCard* card) {
  const bool is_announced =
      state == ExamState::held && card != nullptr && has(card->flags, ExamFlag::announced);
  return is_announced || state == ExamState::requested || state == ExamState::in_regulation ||
         state == ExamState::needs_info;
}

}  // namespace

bool RegulatorView::wants(const Event& event) {
  switch (event.kind) {
    case EventKind::request_submitted:
    case EventKind::request_amended:
    case EventKind::order_updated:
    case EventKind::request_refused_by_rule:
    case EventKind::exam_cancelled:
    case EventKind::regulation_claimed:
    case EventKind::regulation_released:
    case EventKind::regulation_overdue:
    case EventKind::info_requested:
    case EventKind::info_provided:
    case EventKind::info_overdue:
    case EventKind::protocol_assigned:
    case EventKind::exam_refused:
    case EventKind::images_missing:
    case EventKind::images_stalled:
    case EventKind::exam_without_reader:
    case EventKind::read_declined:
    case EventKind::delivery_failed:
    case EventKind::protocol_revised:
    case EventKind::urgency_set:
    case EventKind::exam_ready:
    case EventKind::exam_held:
    case EventKind::exam_resumed:
    case EventKind::images_wanted:
    case EventKind::cancel_asked:
    case EventKind::cancel_refused:
    case EventKind::order_linked:
    case EventKind::task_opened:
    case EventKind::task_closed:
    case EventKind::task_overdue:
    case EventKind::ai_received:
    case EventKind::exam_handed_over:
    case EventKind::procedure_changed:
    case EventKind::change_acked:
    case EventKind::message_posted:
    case EventKind::messages_read:
    case EventKind::study_linked:
    case EventKind::study_unlinked:
    case EventKind::study_gone:
    case EventKind::study_dismissed:
    case EventKind::images_unrequested:
    case EventKind::studies_changed:
    case EventKind::order_refused:
    case EventKind::refusals_changed:
    case EventKind::exam_copied:
    case EventKind::exam_moved:
    case EventKind::exam_imported:
    case EventKind::exam_removed:
      return true;
    default:
      return false;
  }
}

void RegulatorView::update(const Event& event) {
  if (!event.exam) return;
  const auto known = exams_.find(event.exam);
  auto card = event.card || known == exams_.end() ? event.card : known->second.card;
  if (waits_for_regulator(event.state, card.get())) {
    exams_.insert_or_assign(known, event.exam, event)->second.card = std::move(card);
  } else if (known != exams_.end()) {
    exams_.erase(known);
  }
}

void RegulatorView::show(const subscription::Subscriber& subscriber, FedTime, Gap& gap) const {
  for (const auto& [id, event] : exams_) {
    if (is_for(subscriber, event)) gap.view.push_back(event);
  }
}

}  // namespace vigie::actors
