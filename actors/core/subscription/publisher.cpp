#include "actors/core/subscription/publisher.hpp"

#include <algorithm>

#include "messages/types/assert.hpp"
#include "messages/types/limits.hpp"

namespace vigie::subscription {
namespace {

std::size_t weight_of(const std::vector<std::string>& texts) {
  std::size_t bytes = 0;
  for (const std::string& text : texts) bytes += sizeof(std::string) + text.size();
  return bytes;
}

std::size_t weight_of(const ExamCard& card) {
  return sizeof card + card.procedure.size() + card.sealed.size() + weight_of(card.studies) +
         weight_of(card.priors) + weight_of(card.answers);
}

/// The memory that a retained batch keeps in use.
std::size_t weight_of(const AppliedBatch& batch) {
  std::size_t bytes = sizeof batch + batch.events.capacity() * sizeof(Event);
  for (const Event& event : batch.events) {
    bytes += event.text.size() + (event.card ? weight_of(*event.card) : 0);
  }
  return bytes;
}

}  // namespace

void EventHistory::add(const AppliedBatchPtr& batch) {
  batches_.push_back({batch, weight_of(*batch)});
  bytes_ += batches_.back().bytes;
  event_count_ += batch->events.size();
  while (event_count_ > limits::events_retained_count || bytes_ > limits::events_retained_bytes) {
    const Retained& oldest = batches_.front();
    from_ = oldest.batch->to;
    bytes_ -= oldest.bytes;
    event_count_ -= oldest.batch->events.size();
    batches_.pop_front();
  }
}

void EventHistory::reset(LogIndex index) {
  batches_.clear();
  from_ = index;
  event_count_ = bytes_ = 0;
}

void Publisher::apply(const AppliedBatchPtr& batch, ClientMessages& out) {
  if (batch->fresh) return reset(*batch, out);
  VIGIE_ASSERT(batch->from == index_);
  index_ = batch->to;
  at_ = batch->at;
  Covers covers;
  bool is_carried = false;
  for (const Event& event : batch->events) {
    if (!view_->carries(event)) continue;
    is_carried = true;
    view_->update(event);
    if (subscribers_.empty()) continue;
    collect(view_->topic_of(event), event, covers);
    collect(std::nullopt, event, covers);
  }
  if (batch->erases) {
    history_.reset(index_);  // it may hold the cards of the erased exams
  } else if (is_carried) {
    history_.add(batch);
  }
  for (auto& [address, events] : covers) {
    send_cover(subscribers_.at(address), std::move(events), out);
  }
}

void Publisher::collect(std::optional<Topic> topic, const Event& event, Covers& covers) const {
  for (auto at = by_topic_.lower_bound({topic, Address{}});
       at != by_topic_.end() && at->first == topic; ++at) {
    covers[at->second].push_back(event);
  }
}

void Publisher::reset(const AppliedBatch& fresh, ClientMessages& out) {
  index_ = fresh.to;
  at_ = fresh.at;
  history_.reset(index_);
  view_->clear();
  for (const Event& event : fresh.view) {
    if (view_->carries(event)) view_->update(event);
  }
  for (auto& [address, subscriber] : subscribers_) send_gap(subscriber, out);
}

void Publisher::restore(const std::vector<Subscriber>& subscribers, const AppliedBatch& fresh,
                        ClientMessages& out) {
  // A client takes a Gap with from == to for the first part of a longer view, and keeps waiting.
  // From 0 it would not count as a gap, but as a first view.
  const LogIndex newest = fresh.to ? previous(fresh.to) : LogIndex{};
  for (const Subscriber& subscriber : subscribers) {
    add(subscriber).cursor = std::min(std::max(subscriber.cursor, LogIndex{1}), newest);
  }
  reset(fresh, out);
}

Subscriber& Publisher::add(const Subscriber& subscriber) {
  unsubscribe(subscriber.address);
  by_topic_.emplace(view_->topic_of(subscriber), subscriber.address);
  return subscribers_[subscriber.address] = subscriber;
}

void Publisher::subscribe(const Subscriber& subscriber, ClientMessages& out) {
  Subscriber& added = add(subscriber);
  const bool is_retained = history_.reaches_back_to(added.cursor);
  if (!added.cursor || !is_retained || added.cursor > index_) return send_gap(added, out);
  send_cover(added, missed_by(added), out);
}

std::vector<Event> Publisher::missed_by(const Subscriber& subscriber) const {
  std::vector<Event> missed;
  for (const auto& [batch, bytes] : history_.batches()) {
    if (batch->to <= subscriber.cursor) continue;
    for (const Event& event : batch->events) {
      const bool is_new = event.index > subscriber.cursor;
      if (is_new && view_->carries(event) && view_->is_for(subscriber, event)) {
        missed.push_back(event);
      }
    }
  }
  return missed;
}

void Publisher::unsubscribe(Address address) {
  const auto at = subscribers_.find(address);
  if (at == subscribers_.end()) return;
  by_topic_.erase({view_->topic_of(at->second), address});
  subscribers_.erase(at);
}

void Publisher::heartbeat(ClientMessages& out) {
  for (auto& [address, subscriber] : subscribers_) {
    const bool is_due = subscriber.cursor != index_ || view_->needs_heartbeat(subscriber);
    if (is_due) send_cover(subscriber, {}, out);
  }
}

void Publisher::send_cover(Subscriber& subscriber, std::vector<Event> events, ClientMessages& out) {
  disclose(subscriber.viewer, view_->is_addressed(), events, showings_);
  const auto [connection, number] = subscriber.address;
  out.emplace_back(connection, Cover{number, subscriber.cursor, index_, std::move(events)});
  subscriber.cursor = index_;
}

void Publisher::send_gap(Subscriber& subscriber, ClientMessages& out) {
  Gap gap{subscriber.address.number, subscriber.cursor, index_, {}};
  view_->show(subscriber, at_, gap);
  disclose(subscriber.viewer, view_->is_addressed(), gap.view, showings_);
  out.emplace_back(subscriber.address.connection, std::move(gap));
  subscriber.cursor = index_;
}

}  // namespace vigie::subscription
