// The reader, regulator, queue and delivery actors with their supervisor, behind an interface that
// needs no CAF templates. nodes/site and the simulator both connect the room to this class.
//
// A restart has two steps. The supervisor spawns the new actor. Then, between two batches, the room
// actor switches to it and sends it the current state, so that no batch is skipped or repeated.
#pragma once

#include <caf/fwd.hpp>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "actors/delivery/delivery_setup.hpp"
#include "actors/supervisor/restart_table.hpp"
#include "messages/types/node/applied.hpp"
#include "messages/types/protocol/access.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::actors {

class SupervisedActors {
 public:
  using RoomTask = std::function<void(AppliedBatchPtr fresh)>;

  /// The functions are called on the actors' threads, and must not block.
  struct Setup {
    std::function<void(std::vector<std::pair<Connection, NodeMessage>>)> send_clients;
    /// Has the room actor call the task with a fresh batch. Tasks must run in order.
    std::function<void(RoomTask)> post_to_room;
    std::function<BootTime()> clock;
    /// If it returns, the failed actor stays down. @param code sysexits.h.
    std::function<void(int code)> exit_process;
    DeliverySetup delivery;
    AuditRecorder* audit = &no_audit();  ///< for the cards that subscribers are sent
  };

  SupervisedActors();
  ~SupervisedActors();
  SupervisedActors(const SupervisedActors&) = delete;
  SupervisedActors& operator=(const SupervisedActors&) = delete;

  /// Call once, before the room actor starts.
  void start(caf::actor_system& system, Setup setup);

  // Only the room actor may call these four.
  void publish(const AppliedBatchPtr& batch);
  /// Desk::none ends the subscription.
  void subscribe(Connection connection, const Subscribe& request, const Viewer& viewer);
  /// The connection has closed.
  void forget(Connection connection);
  /// Advances the cursors of idle subscribers. Call about once a second.
  void heartbeat();

  /// Ends one actor as a crash would, for tests of the restart. Any thread.
  void kill(Child child);
  /// Asks all five actors to end, without waiting for them.
  void request_stop();
  /// Returns when all five actors have ended. Not for a thread that runs actors.
  void stop();

 private:
  struct Implementation;
  std::unique_ptr<Implementation> implementation_;
};

}  // namespace vigie::actors
