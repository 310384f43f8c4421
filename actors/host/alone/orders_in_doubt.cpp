#include "actors/host/alone/orders_in_doubt.hpp"

#include "actors/core/room/records.hpp"
#include "messages/types/batch.hpp"

namespace vigie::actors {

std::vector<OrderKey> new_order_keys(const Command& command) {
  std::vector<OrderKey> keys;
  const auto* link = std::get_if<LinkOrder>(&command);
  if (link && !link->same) keys.push_back(link->key);
  if (!has_submit(command)) return keys;
  for (const Command& step : commands_in(command)) {
    const auto* submit = std::get_if<Submit>(&step);
    if (!submit) continue;
    for (const Request& request : submit->requests) {
      if (!has(request.flags, ExamFlag::canary)) keys.push_back(request.key);
    }
  }
  return keys;
}

void OrdersInDoubt::add(const Command& command) {
  for (const OrderKey& key : new_order_keys(command)) {
    ++revision_;
    if (hashes_.size() <= count_max) hashes_.insert(room::order_hash(key));
  }
}

void OrdersInDoubt::restore(const std::set<Bits128>& earlier) {
  hashes_.insert(earlier.begin(), earlier.end());
  knows_earlier_ = true;
}

void OrdersInDoubt::settle(std::uint64_t revision) {
  if (revision != revision_) return;
  hashes_.clear();
  knows_earlier_ = true;
}

bool OrdersInDoubt::contains(const OrderKey& key) const {
  return !is_complete() || hashes_.contains(room::order_hash(key));
}

OrdersInDoubt::List OrdersInDoubt::list() const { return is_complete() ? List(hashes_) : List(); }

}  // namespace vigie::actors
