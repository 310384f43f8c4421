#include "actors/core/subscription/publisher.hpp"

#include <algorithm>

#include "messages/types/base/assert.hpp"
#include "messages/types/base/limits.hpp"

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
  for (const ReaderState& reader : batch.readers) {
    bytes += sizeof reader + (reader.card ? weight_of(*reader.card) : 0);
  }
  return bytes;
}

std::size_t weight_of(const SentBatch& batch) {
  const bool is_shared = batch.with_topic == batch.without_topic;
  return weight_of(*batch.without_topic) + (is_shared ? 0 : weight_of(*batch.with_topic));
}

/// The events that replace others, by position in their batch.
using Replacements = std::map<std::size_t, std::vector<Event>>;

AppliedBatchPtr with_replacements(const RoleView& view, const AppliedBatchPtr& batch,
                                  const Replacements& replacements) {
  if (replacements.empty()) return batch;
  auto changed = std::make_shared<AppliedBatch>();
  changed->from = batch->from;
  changed->to = batch->to;
  for (std::size_t i = 0; i < batch->events.size(); ++i) {
    if (const auto at = replacements.find(i); at != replacements.end()) {
      changed->events.insert(changed->events.end(), at->second.begin(), at->second.end());
    } else if (view.carries(batch->events[i])) {
      changed->events.push_back(batch->events[i]);
    }
  }
  return changed;
}

}  // namespace

void EventHistory::add(const SentBatch& batch) {
  batches_.push_back({batch, weight_of(batch)});
  bytes_ += batches_.back().bytes;
  event_count_ += batch.without_topic->events.size();
  while (event_count_ > limits::events_retained_count || bytes_ > limits::events_retained_bytes) {
    const Retained& oldest = batches_.front();
    from_ = oldest.batch.without_topic->to;
    bytes_ -= oldest.bytes;
    event_count_ -= oldest.batch.without_topic->events.size();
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
  const std::optional<SentBatch> sent = update_view(batch);
  EventsByAddress covers;
  if (sent && !subscribers_.empty()) collect(*sent, covers);
  for (const ReaderState& reader : batch->readers) {
    if (!view_->set_reader(reader)) continue;
    for (auto at = by_topic_.lower_bound({reader.session.value, Address{}});
         at != by_topic_.end() && at->first == reader.session.value; ++at) {
      covers.try_emplace(at->second);
    }
  }
  if (batch->erases) {
    history_.reset(index_);  // it may hold the cards of the erased exams
  } else if (sent) {
    history_.add(*sent);
  }
  for (auto& [address, events] : covers) {
    send_event_batch(subscribers_.at(address), std::move(events), out);
  }
}

std::optional<SentBatch> Publisher::update_view(const AppliedBatchPtr& batch) {
  bool is_carried = false;
  Replacements without_topic, with_topic;
  for (std::size_t i = 0; i < batch->events.size(); ++i) {
    if (!view_->carries(batch->events[i])) continue;
    is_carried = true;
    Replacement replacement = view_->update(batch->events[i]);
    if (replacement.without_topic) without_topic[i] = std::move(*replacement.without_topic);
    if (replacement.with_topic) with_topic[i] = std::move(*replacement.with_topic);
  }
  if (!is_carried) return std::nullopt;
  for (const PackedCard& card : batch->packed_cards) view_->replace_card(card);
  SentBatch sent{with_replacements(*view_, batch, without_topic),
                 with_replacements(*view_, batch, with_topic)};
  if (sent.without_topic->events.empty() && sent.with_topic->events.empty()) return std::nullopt;
  return sent;
}

void Publisher::collect(const SentBatch& batch, EventsByAddress& covers) const {
  for (const Event& event : batch.without_topic->events) {
    if (view_->carries(event)) collect(std::nullopt, event, covers);
  }
  for (const Event& event : batch.with_topic->events) {
    if (view_->carries(event)) collect(view_->topic_of(event), event, covers);
  }
}

void Publisher::collect(std::optional<Topic> topic, const Event& event,
                        EventsByAddress& covers) const {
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
  for (const ReaderState& reader : fresh.readers) view_->set_reader(reader);
  for (const PackedCard& card : fresh.packed_cards) view_->replace_card(card);
  // A client takes a Gap with from == to for the first part of a longer view, and keeps waiting.
  const LogIndex newest = index_ ? previous(index_) : LogIndex{};
  for (auto& [address, subscriber] : subscribers_) {
    subscriber.cursor = std::min(subscriber.cursor, newest);
    send_gap(subscriber, out);
  }
}

void Publisher::restore(const std::vector<Subscriber>& subscribers, const AppliedBatch& fresh,
                        ClientMessages& out) {
  // From 0 it would not count as a gap, but as a first view.
  for (const Subscriber& subscriber : subscribers)
    add(subscriber).cursor = std::max(subscriber.cursor, LogIndex{1});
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
  send_event_batch(added, missed_by(added), out);
}

std::vector<Event> Publisher::missed_by(const Subscriber& subscriber) const {
  std::vector<Event> missed;
  const bool has_topic = view_->topic_of(subscriber).has_value();
  for (const auto& [sent, bytes] : history_.batches()) {
    const AppliedBatchPtr& batch = has_topic ? sent.with_topic : sent.without_topic;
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
    if (!is_due) continue;
    const LogIndex from = std::exchange(subscriber.cursor, index_);
    out.emplace_back(address.connection, Cover{address.number, from, index_, {}});
  }
}

void Publisher::send_event_batch(Subscriber& subscriber, std::vector<Event> events,
                                 ClientMessages& out) {
  disclose(subscriber.viewer, view_->is_addressed(), events, showings_);
  const auto [connection, number] = subscriber.address;
  auto reader = view_->reader_of(subscriber, index_, at_);
  if (reader) disclose(subscriber.viewer, *reader, showings_);
  out.emplace_back(connection,
                   Cover{number, subscriber.cursor, index_, std::move(events), std::move(reader)});
  subscriber.cursor = index_;
}

void Publisher::send_gap(Subscriber& subscriber, ClientMessages& out) {
  Gap gap{subscriber.address.number, subscriber.cursor, index_, {}};
  view_->show(subscriber, at_, gap);
  disclose(subscriber.viewer, view_->is_addressed(), gap.view, showings_);
  if (gap.reader) disclose(subscriber.viewer, *gap.reader, showings_);
  out.emplace_back(subscriber.address.connection, std::move(gap));
  subscriber.cursor = index_;
}

}  // namespace vigie::subscription
