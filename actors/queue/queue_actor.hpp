// The queue actor represents the waiting room to its observers: duty heads, hospitals and tools.
// Its messages are in actors/role/role_actor.hpp; what it sends is decided in queue_view.cpp.
#pragma once

#include <memory>
#include <utility>

#include "actors/queue/queue_view.hpp"
#include "actors/role/role_actor.hpp"

namespace vigie::actors {

class QueueActor final : public RoleActor {
 public:
  QueueActor(caf::actor_config& config, SendClients send_clients, AuditRecorder* audit)
      : RoleActor(config, std::make_unique<QueueView>(), std::move(send_clients), audit) {}

  const char* name() const override { return "queue"; }
};

}  // namespace vigie::actors
