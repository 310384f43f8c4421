// Builds the event batches for this node's subscriptions and deliveries.
#pragma once

#include <memory>
#include <vector>

#include "actors/host/base/halting.hpp"
#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class EventBatches : Part {
 public:
  EventBatches(Shell& shell, const Halting& halting) : Part(shell), halting_(halting) {}

  /// What the entries after `from` did.
  void publish(LogIndex from, room::Effects& effects);
  /// The current state, for a subscription that resynchronises.
  AppliedBatchPtr fresh() const;

 private:
  std::shared_ptr<AppliedBatch> begun(LogIndex from) const;
  void add_pending_deliveries(ExamId id, AppliedBatch& batch) const;
  std::vector<Event> view() const;

  const Halting& halting_;
};

}  // namespace vigie::actors
