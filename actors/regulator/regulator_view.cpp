#include "actors/regulator/regulator_view.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

#include "actors/core/room/idle.hpp"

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
    case EventKind::text_received:
    case EventKind::instructions_received:
    case EventKind::wait_deferred:
    case EventKind::critical_raised:
    case EventKind::report_outdated:
    case EventKind::report_confirmed:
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

RegulatorView::Rank RegulatorView::rank_of(const Event& request) {
  std::int64_t arrival = request.card ? request.card->received_at.value : 0;
  // Week-old routine requests come last in their rank, so that they hide no new one.
  const bool is_old = arrival > 0 && request.at - FedTime{arrival} >= room::idle_after;
  const RequestRank rank = request_rank(request.urgency, request.card.get());
  const bool is_routine = rank > RequestRank::p1;
  if (is_old && is_routine && request.state != ExamState::held)
    arrival = std::numeric_limits<std::int64_t>::max() - arrival;
  // Most announced exams are never taken up, so the newest come first.
  return {rank, request.state == ExamState::held ? -arrival : arrival, request.exam};
}

void RegulatorView::Window::balance(std::vector<ExamId>& entered) {
  while (!outside.empty()) {
    if (inside.size() == shown_per_state_max) {
      if (*inside.rbegin() < *outside.begin()) return;
      outside.insert(inside.extract(std::prev(inside.end())));
    }
    entered.push_back(outside.begin()->exam);
    inside.insert(outside.extract(outside.begin()));
  }
}

subscription::Replacement RegulatorView::update(const Event& event) {
  if (!event.exam) return {};
  const auto known = exams_.extract(event.exam);
  const WaitingRequest* before = known ? &known.mapped() : nullptr;
  auto card = event.card || !before ? event.card : before->card();
  WaitingRequest* after = nullptr;
  if (waits_for_regulator(event.state, card.get())) {
    after = &exams_[event.exam];
    after->event = event;
    after->event.card = std::move(card);
    after->rank = rank_of(after->event);
    if (!event.card && before && before->unpack) replace_card({event.exam, before->unpack});
  }
  return {move(std::nullopt, event, before, after), move(topic_of(event), event, before, after)};
}

void RegulatorView::replace_card(const PackedCard& card) {
  const auto at = exams_.find(card.exam);
  if (at == exams_.end()) return;
  at->second.event.card.reset();
  at->second.unpack = card.unpack;
}

std::optional<std::vector<Event>> RegulatorView::move(Hospital hospital, const Event& event,
                                                      const WaitingRequest* before,
                                                      const WaitingRequest* after) {
  Window* left = before ? &windows_[{hospital, before->event.state}] : nullptr;
  Window* joined = after ? &windows_[{hospital, after->event.state}] : nullptr;
  const bool was_outside = left && left->outside.erase(before->rank) > 0;
  if (left) left->inside.erase(before->rank);
  if (joined) joined->outside.insert(after->rank);
  std::vector<ExamId> entered;
  if (left) left->balance(entered);
  if (joined) joined->balance(entered);
  if (!was_outside) std::erase(entered, event.exam);

  const bool is_withheld =
      joined && joined->outside.contains(after->rank) &&
      (event.kind == EventKind::request_submitted || event.kind == EventKind::regulation_overdue);
  if (entered.empty() && !is_withheld) return std::nullopt;
  std::vector<Event> sent;
  for (const ExamId exam : entered) sent.push_back(deferred_submission(exam, event));
  if (!is_withheld) sent.push_back(event);
  return sent;
}

Event RegulatorView::deferred_submission(ExamId exam, const Event& cause) const {
  const WaitingRequest& waiting = exams_.at(exam);
  const Event& request = waiting.event;
  Event event;
  event.kind = EventKind::request_submitted;
  event.urgency = request.urgency;
  event.state = request.state;
  event.index = cause.index;
  event.at = cause.at;
  event.exam = exam;
  event.text = "deferred";
  event.card = waiting.card();
  event.hospital = request.hospital;
  return event;
}

void RegulatorView::clear() {
  exams_.clear();
  windows_.clear();
}

void RegulatorView::show(const subscription::Subscriber& subscriber, FedTime, Gap& gap) const {
  const Hospital hospital = topic_of(subscriber);
  for (auto at = windows_.lower_bound({hospital, ExamState::none});
       at != windows_.end() && at->first.first == hospital; ++at) {
    for (const Rank& rank : at->second.inside) {
      const WaitingRequest& request = exams_.at(rank.exam);
      gap.view.emplace_back(request.event).card = request.card();
    }
  }
  std::ranges::sort(gap.view, {}, &Event::exam);
}

}  // namespace vigie::actors
