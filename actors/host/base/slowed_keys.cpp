#include "actors/host/base/slowed_keys.hpp"

#include <string>

#include "messages/codec/peer_codec.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {

void SlowedKeys::add(BootTime now, const Key& key) {
  const auto [last, is_new] = last_slowed_.try_emplace(key.id, now);
  if (is_new) {
    telemetry::log_warning(
        "client_slowed",
        {{"key", key.id}, {"person", key.person}, {"advice", "see ops/docs/client-budgets.md"}});
  } else if (now - last->second < 1_s) {
    return;
  }
  last->second = now;
  const std::string label = std::to_string(key.id.value);
  metrics_.slowed_clients.learn(label);
  metrics_.slowed_clients.of(label).add();
}

void SlowedKeys::expire(BootTime now) {
  std::erase_if(last_slowed_, [&](const auto& key) { return now - key.second > listed_for; });
}

std::vector<KeyId> SlowedKeys::listed() const {
  std::vector<KeyId> keys;
  for (const auto& [key, last] : last_slowed_) {
    if (keys.size() < codec::slowed_keys_count) keys.push_back(key);
  }
  return keys;
}

}  // namespace vigie::actors
