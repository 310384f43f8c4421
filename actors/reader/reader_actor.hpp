// The reader actor represents the radiologists who read exams through this node.
// Its messages are in actors/role/role_actor.hpp; what it sends is decided in reader_view.cpp.
#pragma once

#include <memory>
#include <utility>

#include "actors/reader/reader_view.hpp"
#include "actors/role/role_actor.hpp"

namespace vigie::actors {

class ReaderActor final : public RoleActor {
 public:
  ReaderActor(caf::actor_config& config, SendClients send_clients, AuditRecorder* audit)
      : RoleActor(config, std::make_unique<ReaderView>(), std::move(send_clients), audit) {}

  const char* name() const override { return "reader"; }
};

}  // namespace vigie::actors
