#include "actors/core/subscription/desk.hpp"

#include "messages/types/assert.hpp"
#include "messages/types/assignment_events.hpp"
#include "messages/types/limits.hpp"

namespace vigie::desk {
namespace {

std::size_t weight_of(const std::vector<std::string>& texts) {
  std::size_t bytes = 0;
  for (const std::string& text : texts) bytes += sizeof text + text.size();
  return bytes;
}

std::size_t weight_of(const ExamCard& card) {
  return sizeof card + card.procedure.size() + card.sealed.size() + weight_of(card.studies) +
         weight_of(card.priors) + weight_of(card.answers);
}

/// The memory that it keeps in use.
std::size_t weight_of(const AppliedBatch& batch) {
  std::size_t bytes = sizeof batch + batch.events.capacity() * sizeof(Event);
  for (const Event& event : batch.events) {
    bytes += event.text.size() + (event.card ? weight_of(*event.card) : 0);
  }
  return bytes;
}

bool is_for_reader(EventKind kind) {
  switch (kind) {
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
    case EventKind::exam_cancelled:
    case EventKind::exam_held:
    case EventKind::read_suspended:
    case EventKind::images_wanted:
    case EventKind::read_taken_over:
    case EventKind::cancel_asked:
    case EventKind::order_linked:
    case EventKind::child_read:
    case EventKind::report_overdue:
    case EventKind::ai_received:
    case EventKind::set_aside_asked:
    case EventKind::urgency_set:
    case EventKind::info_provided:
    case EventKind::cancel_refused:
    case EventKind::procedure_changed:
    case EventKind::change_acked:
    case EventKind::critical_acked:
    case EventKind::report_revised:
    case EventKind::reader_changed:
    case EventKind::session_attached:
    case EventKind::session_ended:
      return true;
    default:
      return false;
  }
}

bool is_for_regulator(EventKind kind) {
  switch (kind) {
    case EventKind::request_submitted:
    case EventKind::request_amended:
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
      return true;
    default:
      return false;
  }
}

/// Does the exam stay on the regulator's desk after this? What a hospital only told of is there to
/// be taken up.
bool stays_in_regulation(ExamState state, const ExamCard* card) {
  const bool is_told_of =
      state == ExamState::held && card != nullptr && has(card->flags, ExamFlag::announced);
  return is_told_of || state == ExamState::requested || state == ExamState::in_regulation ||
         state == ExamState::needs_info;
}

}  // namespace

bool EventDesk::carries(const Event& event) const {
  switch (kind_) {
    case Desk::all:
      return true;
    case Desk::reader:
      return event.session && is_for_reader(event.kind);
    case Desk::regulator:
      return is_for_regulator(event.kind);
    case Desk::none:
      break;
  }
  return false;
}

bool EventDesk::concerns(const Event& event, const Subscriber& subscriber) const {
  if (kind_ == Desk::reader) return event.session == subscriber.session;
  return !subscriber.hospital || event.hospital == subscriber.hospital;
}

void EventDesk::retain(const AppliedBatchPtr& batch) {
  ring_.push_back({batch, weight_of(*batch)});
  ring_bytes_ += ring_.back().bytes;
  ring_events_ += batch->events.size();
  while (ring_events_ > limits::events_retained_count ||
         ring_bytes_ > limits::events_retained_bytes) {
    const Retained& oldest = ring_.front();
    ring_from_ = oldest.batch->to;
    ring_bytes_ -= oldest.bytes;
    ring_events_ -= oldest.batch->events.size();
    ring_.pop_front();
  }
}

void EventDesk::keep_view(const Event& event) {
  if (kind_ == Desk::reader) {
    keep_mode(event);
    const std::uint64_t session = event.session.value;
    if (is_given(event.kind)) {
      const auto at = view_.find(session);
      Event shown = event;  // an accepted offer keeps the card that it was offered with
      if (!shown.card && at != view_.end() && at->second.exam == event.exam) {
        shown.card = at->second.card;
      }
      view_[session] = std::move(shown);
    } else if (is_taken_away(event.kind)) {
      const auto at = view_.find(session);
      const bool same = at != view_.end() && (!event.exam || at->second.exam == event.exam);
      if (same) view_.erase(at);
    } else if (const auto at = view_.find(session); at != view_.end() && event.card) {
      // A client that subscribes later must get the current order, not the one first offered.
      if (at->second.exam == event.exam) at->second.card = event.card;
    }
  } else if (kind_ == Desk::regulator && event.exam) {
    const auto at = view_.find(event.exam.value);
    const auto card = event.card || at == view_.end() ? event.card : at->second.card;
    if (!stays_in_regulation(event.state, card.get())) {
      view_.erase(event.exam.value);
    } else {
      Event& shown = view_[event.exam.value];
      shown = event;
      shown.card = card;
    }
  } else if (kind_ == Desk::all && event.exam) {
    keep_open(event);
  }
}

/// What is open and how it stands, whoever did what to it last.
void EventDesk::keep_open(const Event& event) {
  const bool is_over = event.state == ExamState::cancelled || event.state == ExamState::refused ||
                       is_final(event.state);
  if (is_over) return void(open_.erase(event.exam));
  open_.insert_or_assign(open_.end(), event.exam,
                         OpenExam{event.state, event.urgency, event.hospital, event.epoch});
}

void EventDesk::keep_mode(const Event& event) {
  if (event.kind == EventKind::session_ended) modes_.erase(event.session);
  const bool tells =
      event.kind == EventKind::reader_changed || event.kind == EventKind::session_attached;
  if (tells) modes_[event.session] = event.mode;
}

std::vector<Event> EventDesk::view_for(const Subscriber& subscriber) const {
  std::vector<Event> view;
  // Clients of the first release name no session, and take what is shown for what happens.
  if (kind_ == Desk::all && !subscriber.session) return view;
  if (kind_ == Desk::reader) {
    const auto at = view_.find(subscriber.session.value);
    if (at != view_.end()) view.push_back(at->second);
  }
  for (const auto& [id, event] : view_) {
    if (kind_ == Desk::regulator && concerns(event, subscriber)) view.push_back(event);
  }
  for (const auto& [id, exam] : open_) {
    Event event;
    event.kind = EventKind::request_submitted;
    event.urgency = exam.urgency;
    event.state = exam.state;
    event.index = index_;
    event.at = at_;
    event.exam = id;
    event.epoch = exam.epoch;
    event.hospital = exam.hospital;
    if (concerns(event, subscriber)) view.push_back(std::move(event));
  }
  return view;
}

Gap EventDesk::gap_for(std::uint32_t subscription, const Subscriber& subscriber,
                       LogIndex from) const {
  const auto mode = modes_.find(subscriber.session);
  return {subscription, from, index_, view_for(subscriber),
          mode == modes_.end() ? ReaderMode::off : mode->second};
}

bool EventDesk::is_offered(const Subscriber& subscriber) const {
  const auto at = kind_ == Desk::reader ? view_.find(subscriber.session.value) : view_.end();
  return at != view_.end() && at->second.kind == EventKind::read_offered;
}

void EventDesk::restart(LogIndex index, const std::vector<Event>& view,
                        std::vector<ForClient>& out) {
  ring_.clear();
  ring_bytes_ = ring_events_ = 0;
  view_.clear();
  open_.clear();
  modes_.clear();
  for (const Event& event : view) {
    if (carries(event)) keep_view(event);
    at_ = event.at;
  }
  index_ = ring_from_ = index;
  for (auto& [address, subscriber] : subscribers_) {
    out.push_back({address.first, gap_for(address.second, subscriber, subscriber.sent_to)});
    subscriber.sent_to = index_;
  }
}

void EventDesk::begin_anew() {
  ring_.clear();
  ring_bytes_ = ring_events_ = 0;
  view_.clear();
  open_.clear();
  by_session_.clear();
  for (auto& [address, subscriber] : subscribers_) {
    by_session_.emplace(subscriber.session, address);
    // What was on its way to him when it failed is lost: the view to come is no answer to an empty
    // gap, which a client takes for the first part of a longer one.
    if (subscriber.sent_to) subscriber.sent_to = previous(subscriber.sent_to);
  }
}

void EventDesk::applied(const AppliedBatchPtr& batch, std::vector<ForClient>& out) {
  VIGIE_ASSERT(batch->from == index_);
  index_ = batch->to;
  at_ = batch->at;
  std::map<Address, std::vector<Event>> covers;
  bool carried = false;
  for (const Event& event : batch->events) {
    if (!carries(event)) continue;
    carried = true;
    keep_view(event);
    if (kind_ == Desk::reader) {
      for (auto at = by_session_.lower_bound({event.session, Address{}});
           at != by_session_.end() && at->first == event.session; ++at) {
        covers[at->second].push_back(event);
      }
    } else {
      for (const auto& [address, subscriber] : subscribers_) {
        if (concerns(event, subscriber)) covers[address].push_back(event);
      }
    }
  }
  if (carried) retain(batch);
  for (auto& [address, mine] : covers) {
    Subscriber& subscriber = subscribers_.at(address);
    out.push_back(
        {address.first, Cover{address.second, subscriber.sent_to, index_, std::move(mine)}});
    subscriber.sent_to = index_;
  }
}

bool EventDesk::is_full(std::uint64_t connection) const {
  std::size_t count = 0;
  for (auto at = subscribers_.lower_bound({connection, 0});
       at != subscribers_.end() && at->first.first == connection; ++at) {
    ++count;
  }
  return count >= limits::subscriptions_per_connection;
}

void EventDesk::subscribe(std::uint64_t connection, const Subscribe& wish,
                          std::vector<ForClient>& out, EstablishmentId hospital) {
  const Address address{connection, wish.subscription};
  if (!subscribers_.contains(address) && is_full(connection)) {
    out.push_back({connection, Complaint{Errc::limit_reached, "subscribe"}});
    return;
  }
  if (const auto was = subscribers_.find(address); was != subscribers_.end()) {
    by_session_.erase({was->second.session, address});
  }
  Subscriber& subscriber = subscribers_[address];
  subscriber = {wish.session, index_, hospital};
  by_session_.emplace(wish.session, address);
  const bool resumable = wish.from && wish.from >= ring_from_ && wish.from <= index_;
  if (!resumable) {
    out.push_back({connection, gap_for(wish.subscription, subscriber, wish.from)});
    return;
  }
  Cover cover{wish.subscription, wish.from, index_, {}};
  for (const auto& [batch, bytes] : ring_) {
    if (batch->to <= wish.from) continue;
    for (const Event& event : batch->events) {
      const bool wanted = event.index > wish.from && carries(event) && concerns(event, subscriber);
      if (wanted) cover.events.push_back(event);
    }
  }
  out.push_back({connection, std::move(cover)});
}

void EventDesk::forget(std::uint64_t connection) {
  auto at = subscribers_.lower_bound({connection, 0});
  while (at != subscribers_.end() && at->first.first == connection) {
    by_session_.erase({at->second.session, at->first});
    at = subscribers_.erase(at);
  }
}

void EventDesk::forget(std::uint64_t connection, std::uint32_t subscription) {
  const auto at = subscribers_.find({connection, subscription});
  if (at == subscribers_.end()) return;
  by_session_.erase({at->second.session, at->first});
  subscribers_.erase(at);
}

void EventDesk::heartbeat(std::vector<ForClient>& out) {
  for (auto& [address, subscriber] : subscribers_) {
    if (subscriber.sent_to == index_ && !is_offered(subscriber)) continue;
    out.push_back({address.first, Cover{address.second, subscriber.sent_to, index_, {}}});
    subscriber.sent_to = index_;
  }
}

}  // namespace vigie::desk
