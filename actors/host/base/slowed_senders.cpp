#include "actors/host/base/slowed_senders.hpp"

#include <string>

#include "messages/codec/peer_codec.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

template <class Id>
std::vector<Id> first_senders(const std::map<Id, BootTime>& slowed) {
  std::vector<Id> ids;
  for (const auto& [id, last] : slowed) {
    if (ids.size() < codec::slowed_senders_count) ids.push_back(id);
  }
  return ids;
}

}  // namespace

void SlowedSenders::add(BootTime now, const Key& key) {
  const auto [last, is_new] = keys_.try_emplace(key.id, now);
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

void SlowedSenders::expire(BootTime now) {
  const auto is_old = [&](const auto& sender) { return now - sender.second > listed_for; };
  std::erase_if(keys_, is_old);
  std::erase_if(hospitals_, is_old);
}

std::vector<KeyId> SlowedSenders::keys() const { return first_senders(keys_); }

std::vector<EstablishmentId> SlowedSenders::hospitals() const { return first_senders(hospitals_); }

}  // namespace vigie::actors
