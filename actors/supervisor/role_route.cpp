#include "actors/supervisor/role_route.hpp"

#include <algorithm>
#include <utility>

namespace vigie::actors {
namespace {

/// Small enough that working off a backlog does not noticeably delay the link thread.
constexpr std::size_t backlog_size_max = 64;

}  // namespace

void RoleRoute::restore(AppliedBatchPtr fresh) {
  backlog_.clear();
  backlog_size_ = 0;
  RestoreSubscribers message{{}, std::move(fresh)};
  for (const auto& [address, subscriber] : subscribers_) message.subscribers.push_back(subscriber);
  send(actor_, std::move(message));
}

void RoleRoute::publish(const AppliedBatchPtr& batch) {
  backlog_.push_back(batch);
  backlog_size_ += 1 + batch->events.size();
  const bool is_awaited = !subscribers_.empty() && std::ranges::any_of(batch->events, wants_);
  if (is_awaited || batch->fresh || backlog_size_ >= backlog_size_max) send_backlog();
}

void RoleRoute::subscribe(const subscription::Subscriber& subscriber) {
  send_backlog();
  subscribers_[subscriber.address] = subscriber;
  send(actor_, AddSubscriber{subscriber});
}

void RoleRoute::unsubscribe(subscription::Address address) {
  if (subscribers_.erase(address) > 0) send(actor_, RemoveSubscribers{{address}});
}

void RoleRoute::forget(Connection connection) {
  RemoveSubscribers message;
  auto at = subscribers_.lower_bound({connection, 0});
  while (at != subscribers_.end() && at->first.connection == connection) {
    message.addresses.push_back(at->first);
    at = subscribers_.erase(at);
  }
  if (!message.addresses.empty()) send(actor_, std::move(message));
}

void RoleRoute::heartbeat() {
  if (subscribers_.empty()) return;
  send_backlog();
  send(actor_, SendHeartbeats{});
}

void RoleRoute::send_backlog() {
  if (backlog_.empty()) return;
  backlog_size_ = 0;
  send(actor_, ApplyBatches{std::exchange(backlog_, {})});
}

}  // namespace vigie::actors
