#include "nodes/client/local_link.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "nodes/client/merged_lists.hpp"

namespace vigie::client {
namespace {

/// A centre that is in service sends no notice, so this much silence after its Welcome means that.
constexpr Millis notice_timeout{2000};

}  // namespace

std::uint64_t LocalLink::wires_number() const {
  if (!client_) return closed_wires_;
  const Wires wires = client_->wires();
  return closed_wires_ + 2 * wires.number + (wires.frames < 0 ? 1 : 0);
}

bool LocalLink::is_home(const Endpoint& centre) const {
  const ClientOptions& options = shared_.options_;
  return centre.site == (options.home.empty() ? options.endpoints.front().site : options.home);
}

bool LocalLink::holds_shared_connection() const {
  if (!choice_.is_home || choice_.status.state != LocalState::open) return false;
  return shared_.connected_.site == centre_.site &&
         std::ranges::any_of(pairs_, [](const auto& entry) {
           return entry.second->local() && works_locally(entry.first->wish().role);
         });
}

void LocalLink::on_shared_news(const Endpoint& centre, const CentreNews& news) {
  choice_.has_service = news.has_leader;
  if (!shared_.options_.uses_local_room) return;
  const bool is_closed = news.local.state == LocalState::closed;
  if (client_ && centre.site == centre_.site) {
    // Two connections can deliver a centre's notices out of order, so only one of them counts.
    if (!client_->is_connected() && !is_closed) update_ = CentreUpdate{centre, news.local};
  } else if (!is_closed && (!client_ || (is_home(centre) && !choice_.has_room()))) {
    update_ = CentreUpdate{centre, news.local};
  }
}

/// The client's own centre may go on to work alone, and would then have no readers.
void LocalLink::on_shared_leaves(const Endpoint& centre) {
  if (shared_.options_.uses_local_room && is_home(centre) && !client_ && !update_) {
    update_ = CentreUpdate{centre, {}};
  }
}

/// Only a centre's own node announces its local room. Null: the shared connection is at that node,
/// or the client has no own centre or no session that could work there.
const Endpoint* LocalLink::home_to_follow() const {
  const ClientOptions& options = shared_.options_;
  const bool was_welcomed = !shared_.welcome().site_name.empty();
  if (options.home.empty() || !was_welcomed || is_home(shared_.connected_)) return nullptr;
  const auto home = std::ranges::find(options.endpoints, options.home, &Endpoint::site);
  const auto works = [](const auto& entry) {
    return works_locally(entry.first->wish().role) && entry.first->state() != Session::State::lost;
  };
  return home != options.endpoints.end() && std::ranges::any_of(pairs_, works) ? &*home : nullptr;
}

/// The centre is in service again; or it is not the client's own, which has found service elsewhere
/// and has nothing left to finish there.
bool LocalLink::is_needless() const {
  if (choice_.is_home && home_to_follow()) return false;
  if (quiet_since_) return shared_.now() - *quiet_since_ >= notice_timeout;
  const bool is_served_elsewhere =
      choice_.has_service && shared_.is_connected() && shared_.connected_.site != centre_.site;
  return !choice_.is_home && is_served_elsewhere &&
         std::ranges::none_of(pairs_, [](const auto& entry) {
           const Session* local = entry.second->local();
           return local && (local->exam() || local->unanswered() > 0);
         });
}

Result<void> LocalLink::choose_centre() {
  if (std::exchange(is_room_refused_, false) && !update_) update_ = CentreUpdate{centre_, {}};
  if (update_) return take(*std::exchange(update_, std::nullopt));
  if (const Endpoint* home = client_ ? nullptr : home_to_follow()) return take({*home, {}});
  // An unreachable centre must not keep the client out of the only room that it can use.
  const bool is_stranded = client_ && room_ == 0 && !choice_.is_reachable && !choice_.has_service;
  const bool has_other = shared_.is_connected() && shared_.connected_.site != centre_.site &&
                         shared_.news().local.state != LocalState::closed;
  if (is_stranded && has_other) return take({shared_.connected_, shared_.news().local});
  return {};
}

Result<void> LocalLink::step() {
  if (!client_ && !update_ && !is_busy_ && !home_to_follow()) return {};
  if (auto chosen = choose_centre(); !chosen) return chosen;
  if (client_ && is_needless()) {
    choice_.status = {};
    disconnect();
  }
  is_busy_ = client_ != nullptr;
  notify_change();
  // The callbacks may open and forget sessions and subscriptions.
  for (const auto& [session, pair] : std::map(pairs_)) step_pair(*pair);
  std::vector<std::uint32_t> numbers;
  for (const auto& [number, subscription] : subscriptions_) numbers.push_back(number);
  for (const std::uint32_t number : numbers) step_subscription(number);
  return {};
}

Result<void> LocalLink::take(const CentreUpdate& update) {
  const bool is_same_centre = client_ && update.centre.site == centre_.site;
  choice_.status = update.status;
  const std::uint64_t room = choice_.has_room() ? update.status.room : 0;
  if (is_same_centre && room == room_) return {};
  disconnect();
  centre_ = update.centre;
  choice_.is_home = is_home(centre_);
  choice_.is_reachable = true;
  return connect(room);
}

Result<void> LocalLink::connect(std::uint64_t room) {
  ClientOptions options = shared_.options_;
  options.endpoints = {centre_};
  options.uses_local_room = false;
  if (room == 0) options.history.clear();
  auto made = Client::make(std::move(options));
  if (!made) return made.error();
  client_ = std::move(*made);
  client_->room_ = room_ = room;
  client_->centre_keys_ = shared_.centre_keys_;
  client_->history_.set_room(room);
  client_->on_connection = [this](const ConnectionNews& news) { on_connection(news); };
  client_->on_complaint = [this](const Complaint& complaint) {
    is_room_refused_ = is_room_refused_ || (room_ != 0 && complaint.code == Errc::wrong_state);
  };
  client_->on_news = [this](const CentreNews& news) {
    const bool is_well = news.has_leader && news.local.state == LocalState::closed;
    quiet_since_ = is_well ? std::optional(shared_.now()) : std::nullopt;
    update_ = CentreUpdate{centre_, news.local};
  };
  return {};
}

void LocalLink::on_connection(const ConnectionNews& news) {
  choice_.is_reachable = news.up;
  quiet_since_.reset();
  if (news.up && room_ == 0) quiet_since_ = shared_.now();
  if (!news.up && room_ == 0 && !update_)
    update_ = CentreUpdate{centre_, {}};  // nothing can be confirmed
  is_room_refused_ = !news.up && room_ != 0 && news.reason.code == Errc::wrong_state;
  if (news.up || room_ != 0) return;
  client_->centre_keys_ = shared_.centre_keys_;  // the centre may have rotated its key
  // A confirmation must reach neither another centre, nor this one during a later outage.
  client_->queries_.clear();
  for (auto& [number, asked] : std::exchange(queries_, {})) {
    if (asked.query.argument.empty() || asked.query.argument == "{}") {
      shared_.query_here(std::move(asked.query), std::move(asked.done));
    } else if (asked.done) {
      asked.done({0, Errc::unreachable, {}, true, {}});
    }
  }
}

void LocalLink::disconnect() {
  if (!client_) return;
  closed_wires_ = wires_number() + 1;
  const std::unique_ptr<Client> closed = std::move(client_);
  const bool had_room = std::exchange(room_, 0) != 0;
  quiet_since_.reset();
  for (auto& [number, subscription] : subscriptions_) subscription.local = 0;
  for (const auto& [session, pair] : std::map(pairs_)) {
    if (had_room) pair->on_room_closed();
  }
  for (auto& [number, asked] : std::exchange(queries_, {})) {
    shared_.query_here(std::move(asked.query), std::move(asked.done));
  }
}

void LocalLink::notify_change() {
  const bool is_same = notified_ == choice_.status && notified_active_ == choice_.active();
  notified_ = choice_.status;
  notified_active_ = choice_.active();
  if (!is_same && shared_.on_local) shared_.on_local(notified_);
}

// Sessions.

void LocalLink::step_pair(SessionPair& pair) {
  const bool is_lost = pair.shared().state() == Session::State::lost ||
                       (pair.local() && pair.local()->state() == Session::State::lost);
  if (is_lost) release(pair);
  if (room_ != 0 && pair.wants_local()) {
    pair.set_local(client_->open(pair.local_wish(), pair.handler_for(RoomKind::local)));
  }
  if (room_ == 0 && pair.shared().wish().is_local_only) pair.on_room_closed();
  pair.step();
  is_busy_ = is_busy_ || pair.is_merging();
}

void LocalLink::release(SessionPair& pair) {
  Session* local = pair.local();
  pair.release_local();
  if (local && client_) client_->forget(*local);
}

Session& LocalLink::open(const SessionWish& wish, SessionHandler handler) {
  if (!shared_.options_.uses_local_room) return shared_.open_here(wish, std::move(handler));
  const auto pair = std::make_shared<SessionPair>(choice_, wish, std::move(handler));
  Session& session = shared_.open_here(wish, pair->handler_for(RoomKind::shared));
  pair->set_shared(session);
  pair->on_merged = [this, &own = *pair](bool is_view, const std::vector<Event>& events) {
    deliver_merged(own, is_view, events);
  };
  pairs_[&session] = pair;
  is_busy_ = is_busy_ || wish.is_local_only;
  if (room_ != 0 && pair->wants_local()) {
    pair->set_local(client_->open(pair->local_wish(), pair->handler_for(RoomKind::local)));
  }
  return session;
}

void LocalLink::forget(Session& session) {
  const auto found = pairs_.extract(&session);
  if (!found) return;
  found.mapped()->abandon();
  release(*found.mapped());
  for (auto& [number, subscription] : subscriptions_) {
    if (subscription.pair == found.mapped()) subscription.pair.reset();
  }
}

void LocalLink::renew(Session& session) {
  session.renew_early();
  const auto found = pairs_.find(&session);
  if (found != pairs_.end() && found->second->local()) found->second->local()->renew_early();
}

// Queries.

void LocalLink::send_query(RoomKind room, Query query, Reply done) {
  if (room == RoomKind::shared) return shared_.query_here(std::move(query), std::move(done));
  if (!client_ || (room_ == 0 && query.kind != QueryKind::local)) {
    if (done) done({0, Errc::wrong_state, {}, true, {}});
    return;
  }
  const std::uint64_t number = next_query_++;
  queries_[number] = {query, std::move(done)};
  client_->send_query(std::move(query), [this, number](const QueryReply& reply) {
    const auto asked = queries_.extract(number);
    if (asked && asked.mapped().done) asked.mapped().done(reply);
  });
}

void LocalLink::send_query(Query query, Reply done) {
  // Neither of two rooms knows a reader's whole state.
  for (const auto& [session, pair] : pairs_) {
    if (query.kind != QueryKind::reader || !done) break;
    if (session->state() == Session::State::lost) continue;
    const auto state = pair->reader_state();
    const PersonId person = query.person ? query.person : shared_.options_.person;
    const bool is_own = !shared_.welcome().concentrator || session->wish().person == person;
    if (state && is_own && pair->is_merging())
      return done({0, Errc::ok, shared_.seen(), true, "{}", state});
  }
  Route route = room_ != 0 ? choice_.route(query) : Route::shared;
  if (query.kind == QueryKind::local && client_ && (room_ != 0 || choice_.is_reachable))
    route = Route::local;
  if (route == Route::shared) return shared_.query_here(std::move(query), std::move(done));
  if (route == Route::local) return send_query(RoomKind::local, std::move(query), std::move(done));
  // A centre that cannot be reached must not hold up the shared room's replies.
  if (!choice_.is_reachable && choice_.active() == RoomKind::shared) {
    return shared_.query_here(std::move(query), std::move(done));
  }
  send_query(RoomKind::local, query, [this, route, query, done](const QueryReply& local) {
    if (!done) return;
    if (route == Route::local_first && !is_elsewhere(local.code)) return done(local);
    shared_.query_here(query, [route, local, done](const QueryReply& shared) {
      done(route == Route::both ? merge_lists(local, shared) : shared);
    });
  });
}

}  // namespace vigie::client
