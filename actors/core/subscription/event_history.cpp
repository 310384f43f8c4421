#include "actors/core/subscription/event_history.hpp"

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

}  // namespace vigie::subscription
