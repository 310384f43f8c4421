#include "nodes/mllp/feed_budgets.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace vigie::door {

FeedBudgets::FeedBudgets(Loop& loop, const DoorTimes& times, telemetry::DoorMetrics& metrics,
                         Notify resume, Notify time_out)
    : loop_(loop),
      times_(times),
      metrics_(metrics),
      resume_(std::move(resume)),
      time_out_(std::move(time_out)) {}

/// A backlog keeps its places busy all the time, and another feed's message waits for all of them
/// when the processor is the limit. So it gets half of them, and only one while other feeds send.
bool FeedBudgets::has_place(Feed feed) {
  const Budget& budget = budgets_[feed];
  if (!budget.slowed_since) return budget.running < times_.running_per_feed;
  const bool yields = hospital::steady_now() < budget.yields_until;
  return budget.running < (yields ? 1 : times_.running_per_feed / 2);
}

bool FeedBudgets::has_backlog(Feed feed) {
  const BootTime since = budgets_[feed].slowed_since;
  return since && hospital::steady_now() - since >= times_.backlog_after;
}

std::function<void()> FeedBudgets::take_place(Feed feed, ConnectionId connection) {
  ++budgets_[feed].running;
  if (!budgets_[feed].slowed_since) {
    for (auto& [other, budget] : budgets_) {
      if (budget.slowed_since) budget.yields_until = hospital::steady_now() + times_.yield_for;
    }
  }
  const auto is_taken = std::make_shared<bool>(true);
  const TimerId deadline = loop_.after(times_.answer_max, [=, this] {
    *is_taken = false;
    time_out_(connection);
    // They would wait as long again, and must be free to turn to another centre.
    for (const ConnectionId waiting : std::exchange(budgets_[feed].queue, {})) time_out_(waiting);
    free_place(feed);
  });
  return [=, this] {
    if (!std::exchange(*is_taken, false)) return;
    loop_.cancel(deadline);
    // In the next round, so that messages that are answered at once take turns too.
    loop_.inbox()->post([=, this] { free_place(feed); });
  };
}

void FeedBudgets::enqueue(Feed feed, ConnectionId connection) {
  std::deque<ConnectionId>& queue = budgets_[feed].queue;
  if (std::ranges::contains(queue, connection)) return;
  queue.push_back(connection);
  if (BootTime& since = budgets_[feed].slowed_since; !since) since = hospital::steady_now();
  metrics_.feed_slowed.of(feed->settings.name).add();
}

void FeedBudgets::free_place(Feed feed) {
  Budget& budget = budgets_[feed];
  --budget.running;
  while (has_place(feed) && !budget.queue.empty()) {
    const ConnectionId first = budget.queue.front();
    budget.queue.pop_front();
    resume_(first);
  }
  if (budget.running == 0) budget.slowed_since = {};
}

}  // namespace vigie::door
