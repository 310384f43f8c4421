// How a LocalLink presents the subscriptions to two rooms as one.
#include <utility>
#include <vector>

#include "nodes/client/local_link.hpp"

namespace vigie::client {

void LocalLink::subscribe(std::uint32_t number, Desk desk, LogIndex from,
                          Client::OnEvents on_events, SessionId session) {
  const auto pair = pairs_.find(shared_.session(session));
  Subscription& subscription = subscriptions_[number];
  subscription.desk = desk;
  subscription.from = from;
  subscription.on_events = std::move(on_events);
  subscription.session = session;
  if (pair != pairs_.end()) subscription.pair = pair->second;
  subscribe_shared(number, subscription);
}

void LocalLink::unsubscribe(std::uint32_t number) {
  const auto found = subscriptions_.extract(number);
  if (!found) return;
  shared_.unsubscribe_here(number);
  if (found.mapped().local != 0) client_->unsubscribe(found.mapped().local);
}

/// A node refuses a session's subscription until that session is attached.
void LocalLink::subscribe_shared(std::uint32_t number, Subscription& subscription) {
  const SessionPair* pair = subscription.pair.get();
  const bool must_wait = pair && !pair->is_live(RoomKind::shared) &&
                         (pair->local() || pair->shared().wish().is_local_only);
  if (subscription.has_shared || must_wait) return;
  subscription.has_shared = true;
  const auto handle_events = [this, number](bool is_view, LogIndex,
                                            const std::vector<Event>& events) {
    deliver(number, RoomKind::shared, is_view, events);
  };
  shared_.subscribe_here(number, subscription.desk, subscription.from, handle_events,
                         pair ? pair->shared().id() : subscription.session);
}

void LocalLink::subscribe_local(std::uint32_t number, Subscription& subscription) {
  const SessionPair* pair = subscription.pair.get();
  if (pair && !pair->local() && subscription.local != 0) {
    client_->unsubscribe(std::exchange(subscription.local, 0));
  }
  const bool can_subscribe = pair ? pair->is_live(RoomKind::local) : subscription.desk == Desk::all;
  if (room_ == 0 || subscription.local != 0 || subscription.is_fed_by_pair || !can_subscribe)
    return;
  const auto handle_events = [this, number](bool is_view, LogIndex,
                                            const std::vector<Event>& events) {
    deliver(number, RoomKind::local, is_view, events);
  };
  subscription.local = client_->subscribe(subscription.desk, {}, handle_events,
                                          pair ? pair->local()->id() : SessionId{});
}

RoomKind LocalLink::active_for(const Subscription& subscription) const {
  return subscription.pair ? subscription.pair->active() : choice_.active();
}

void LocalLink::step_subscription(std::uint32_t number) {
  const auto found = subscriptions_.find(number);
  if (found == subscriptions_.end()) return;
  Subscription& subscription = found->second;
  // A reader's subscription must agree with their session on which exam is shown.
  const SessionPair* pair = subscription.pair.get();
  const bool is_fed = subscription.desk == Desk::reader && pair && pair->is_merging();
  const bool was_fed = std::exchange(subscription.is_fed_by_pair, is_fed);
  const RoomKind active = active_for(subscription);
  const bool has_switched = std::exchange(subscription.followed, active) != active;
  if (has_switched && active == RoomKind::local && subscription.local != 0) {
    client_->refresh_view(subscription.local);
  }
  if (!is_fed && active == RoomKind::shared && (has_switched || was_fed)) {
    subscription.from = {};
    shared_.refresh_view(number);
  }
  subscribe_shared(number, subscription);
  subscribe_local(number, subscription);
  is_busy_ = is_busy_ || is_fed || !subscription.has_shared;
  if (is_fed && !was_fed) emit(number, true, pair->merged_view());
}

void LocalLink::deliver(std::uint32_t number, RoomKind room, bool is_view,
                        const std::vector<Event>& events) {
  const auto found = subscriptions_.find(number);
  if (found == subscriptions_.end() || found->second.is_fed_by_pair) return;
  if (!is_shown(found->second.desk, is_view, room, active_for(found->second))) return;
  if (room == RoomKind::shared) return emit(number, is_view, events);
  std::vector<Event> shown = events;
  std::erase_if(shown, is_hidden);
  if (is_view || !shown.empty()) emit(number, is_view, shown);
}

void LocalLink::deliver_merged(const SessionPair& pair, bool is_view,
                               const std::vector<Event>& events) {
  std::vector<std::uint32_t> numbers;
  for (const auto& [number, subscription] : subscriptions_) {
    if (subscription.is_fed_by_pair && subscription.pair.get() == &pair) numbers.push_back(number);
  }
  for (const std::uint32_t number : numbers) emit(number, is_view, events);
}

/// The cursor is always the shared room's: that is the one a program can resume from.
void LocalLink::emit(std::uint32_t number, bool is_view, const std::vector<Event>& events) {
  const auto found = subscriptions_.find(number);
  if (found == subscriptions_.end() || !found->second.on_events) return;
  const Client::OnEvents on_events = found->second.on_events;  // it may unsubscribe
  on_events(is_view, shared_.cursor_of(number), events);
}

}  // namespace vigie::client
