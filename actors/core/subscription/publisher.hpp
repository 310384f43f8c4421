// The subscribers of one role, with their cursors (rule D7). Applied batches and subscriptions go
// in; a Cover (events) or a Gap (a fresh view) for each affected subscriber comes out. Whatever
// depends on the role is in the RoleView.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "actors/core/subscription/disclosure.hpp"
#include "actors/core/subscription/role_view.hpp"
#include "messages/types/node/applied.hpp"

namespace vigie::subscription {

/// A batch as the two kinds of subscriber get it. Both are the room's own batch, unless the view
/// has replaced one of its events.
struct SentBatch {
  AppliedBatchPtr without_topic, with_topic;
};

/// The recent batches from which a subscriber can resume, bounded in events and in bytes.
class EventHistory {
 public:
  struct Retained {
    SentBatch batch;
    std::size_t bytes = 0;
  };

  /// Shares the batch, and drops the oldest ones beyond limits::events_retained_*.
  void add(const SentBatch& batch);
  /// Drops everything. The history then begins after `index`.
  void reset(LogIndex index);

  /// Whether no event after `cursor` has been dropped.
  bool reaches_back_to(LogIndex cursor) const { return cursor >= from_; }
  /// Oldest first.
  const std::deque<Retained>& batches() const { return batches_; }
  std::size_t event_count() const { return event_count_; }

 private:
  std::deque<Retained> batches_;
  LogIndex from_;
  std::size_t event_count_ = 0;
  std::size_t bytes_ = 0;
};

using ClientMessages = std::vector<std::pair<Connection, NodeMessage>>;

class Publisher {
 public:
  explicit Publisher(std::unique_ptr<RoleView> view) : view_(std::move(view)) {}

  /// An ordinary batch must begin at index(). A fresh batch replaces the view and the history, and
  /// every subscriber gets a Gap.
  void apply(const AppliedBatchPtr& batch, ClientMessages& out);
  /// Replies with the events after the subscriber's cursor, or with a Gap if the cursor is 0 or
  /// older than the history. Replaces a subscription with the same address.
  void subscribe(const Subscriber& subscriber, ClientMessages& out);
  /// Takes over the subscribers of a publisher that has failed. Each gets a Gap with the view of
  /// `fresh`. A cursor may be older than the client's own.
  void restore(const std::vector<Subscriber>& subscribers, const AppliedBatch& fresh,
               ClientMessages& out);
  void unsubscribe(Address address);
  /// Sends an empty Cover to each subscriber whose cursor is behind, or whose role asks for one.
  void heartbeat(ClientMessages& out);

  /// The patient data in the messages produced since the last call. Record it before they are sent.
  std::vector<Showing> take_showings() { return std::exchange(showings_, {}); }

  LogIndex index() const { return index_; }
  std::size_t subscriber_count() const { return subscribers_.size(); }
  const EventHistory& history() const { return history_; }

 private:
  using EventsByAddress = std::map<Address, std::vector<Event>>;

  Subscriber& add(const Subscriber& subscriber);
  void reset(const AppliedBatch& fresh, ClientMessages& out);
  /// Updates the view. @return nullopt: this role is sent no event of the batch.
  std::optional<SentBatch> update_view(const AppliedBatchPtr& batch);
  void collect(const SentBatch& batch, EventsByAddress& covers) const;
  void collect(std::optional<Topic> topic, const Event& event, EventsByAddress& covers) const;
  std::vector<Event> missed_by(const Subscriber& subscriber) const;
  void send_event_batch(Subscriber& subscriber, std::vector<Event> events, ClientMessages& out);
  void send_gap(Subscriber& subscriber, ClientMessages& out);

  std::unique_ptr<RoleView> view_;
  EventHistory history_;  ///< only batches with an event of this role
  LogIndex index_;
  FedTime at_;  ///< of index_
  std::map<Address, Subscriber> subscribers_;
  std::set<std::pair<std::optional<Topic>, Address>> by_topic_;
  std::vector<Showing> showings_;
};

}  // namespace vigie::subscription
