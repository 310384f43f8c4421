// The regulator actor represents the regulators and assistants who are connected to this node.
// Its messages are in actors/role/role_actor.hpp; what it sends is decided in regulator_view.cpp.
#pragma once

#include <memory>
#include <utility>

#include "actors/regulator/regulator_view.hpp"
#include "actors/role/role_actor.hpp"

namespace vigie::actors {

class RegulatorActor final : public RoleActor {
 public:
  RegulatorActor(caf::actor_config& config, SendClients send_clients, AuditRecorder* audit)
      : RoleActor(config, std::make_unique<RegulatorView>(), std::move(send_clients), audit) {}

  const char* name() const override { return "regulator"; }
};

}  // namespace vigie::actors
