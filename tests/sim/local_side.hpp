// The local waiting room's side of a simulated process: the journal, disk and actors that
// actors::Rooms opens and removes. The production counterpart is in nodes/site.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "actors/host/actor/room_actor.hpp"
#include "actors/supervisor/supervised_actors.hpp"
#include "tests/sim/disk.hpp"
#include "tests/sim/ground.hpp"
#include "tests/sim/receivers.hpp"

namespace vigie::sim {

class LocalSide final : public actors::LocalRoomPorts {
 public:
  /// The parts of the process that it shares.
  struct Parts {
    SiteId site;
    Ground& ground;
    World& world;
    Platter& platter;
    const Profile& profile;
    Chance& chance;
    Watch& watch;
    telemetry::NodeMetrics& metrics;
    caf::actor_system& system;
    actors::RoomHandle& room;
    actors::Ports& shared;  ///< for the clients' sockets and the end of the process
    Receivers& hospitals;   ///< decides how they answer
    std::function<void(int code)> exit_process;
  };

  explicit LocalSide(Parts parts);
  ~LocalSide() override;

  /// Starts the next write, if one waits. May throw Ended.
  void work_disk();
  /// As Receivers::calm().
  void calm();
  void request_stop();

  bool exists() const override { return parts_.platter.local.has_value(); }
  Result<actors::LocalJournal> open() override;
  void remove() override;
  std::size_t stored_messages() const override { return parts_.platter.stored_messages.size(); }
  void forget(Connection connection) override;
  void status_changed(const LocalStatus& status) override;

 private:
  class Opening;

  Parts parts_;
  /// Removed ones stay until the process ends, because their actors may still have messages.
  std::vector<std::unique_ptr<Opening>> openings_;
  Opening* current_ = nullptr;
  bool is_removing_ = false;
};

}  // namespace vigie::sim
