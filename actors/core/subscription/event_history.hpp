// The recent batches from which a subscriber can resume, bounded in events and in bytes.
#pragma once

#include <cstddef>
#include <deque>

#include "messages/types/node/applied.hpp"

namespace vigie::subscription {

class EventHistory {
 public:
  struct Retained {
    AppliedBatchPtr batch;
    std::size_t bytes = 0;
  };

  /// Shares the batch, and drops the oldest ones beyond limits::events_retained_*.
  void add(const AppliedBatchPtr& batch);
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

}  // namespace vigie::subscription
