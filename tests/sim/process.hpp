// One life of a centre's process: what nodes/site puts together, with twins for the link, the disk
// thread and the hospitals. It knows nothing of crashes: its centre ends it where it stands.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include "actors/host/actor/room_actor.hpp"
#include "actors/supervisor/supervised_actors.hpp"
#include "nodes/site/recovery.hpp"
#include "tests/sim/actor_system.hpp"
#include "tests/sim/disk.hpp"
#include "tests/sim/local_side.hpp"
#include "tests/sim/receivers.hpp"

namespace vigie::sim {

struct Birth {
  SiteId site;
  std::uint64_t life = 0;
  std::uint64_t seed = 0;
  InstanceId instance;  ///< of its data folder, should it be a new one
  std::string machine_boot;
  Directory founding;
  Level founding_level = level_max;
  int sites = 3;
  std::optional<actors::LocalTiming> local_timing;  ///< nothing: it never works alone
};

class Process final : public actors::Ports {
 public:
  /// Opens the journal and recovers, as nodes/site does.
  /// @errors As storage::open_memory() and site::recover(): it cannot serve. May throw Ended.
  static Result<std::unique_ptr<Process>> start(const Birth& birth, Ground& ground, World& world,
                                                Network& network, Platter& platter,
                                                const Profile& profile, Chance& chance,
                                                Watch& watch);
  ~Process() override;

  // What arrives. Acted upon by run().
  /// @param peers_level The sender appears to run a release with that level, so the room keeps it.
  void peer_frame(SiteId from, std::string bytes, const Promise& promise, Level peers_level);
  void peer_link(SiteId other, bool up) { add(actors::PeerChange{other, up}); }
  void client_frame(Connection connection, const PublicKey& key, const std::string& bytes);
  void client_gone(Connection connection);
  void time_passed() { is_time_ = true; }
  void propose(Command command, std::function<void(const Answer&)> done);
  void propose_locally(Command command, std::function<void(const Answer&)> done);
  /// Reads the archive, as the HL7 listener does before a merge.
  void read_archive(std::function<void()> done);

  /// Lets the actors act until all is done; one message less than `steps_left` if it is not 0.
  /// @return false: the process has ended meanwhile.
  bool run(std::uint64_t& steps_left);
  /// When a delayed message of its actors is due.
  std::optional<BootTime> next_timeout() const { return actors_.next_timeout(); }

  /// The disk: begin() when it has work and is not busy, finish() when the time has passed.
  bool disk_waits() const { return disk_.has_work() && !disk_.is_busy(); }
  Time disk_begin() { return disk_.begin(); }
  void disk_finish();
  LocalSide& local_side() { return local_side_; }

  const actors::Host* host() const { return host_; }
  /// Null until the room actor has started.
  actors::Rooms* rooms() { return host_ ? rooms_ : nullptr; }
  int code() const { return code_; }  ///< with which it has ended; 0: it runs
  const storage::Journal& journal() { return disk_.journal(); }
  const Promise& promise() const { return promise_; }
  Receivers& receivers() { return receivers_; }

  // Ports.
  void send_peers(std::vector<std::pair<SiteId, std::string>> frames) override;
  void send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) override;
  void write(actors::DiskJob job) override { disk_.post(std::move(job)); }
  bool has_query_thread() const override { return true; }
  void run_query(actors::QueryJob job) override;
  void publish(AppliedBatchPtr batch) override;
  void subscribe(Connection connection, Subscribe wish, const Viewer& viewer) override;
  void directory_changed(std::shared_ptr<const Directory>) override {}
  bool intake_open() override { return platter_.intake_open(); }
  void second_passed() override;
  void members_changed() override;
  [[noreturn]] void leave(int code) override;

 private:
  Process(const Birth& birth, Ground& ground, World& world, Network& network, Platter& platter,
          std::unique_ptr<storage::Journal> journal, const Profile& profile, Chance& chance,
          Watch& watch);
  void begin(const Birth& birth, const Profile& profile, site::RecoveredNode recovered,
             std::string quarantine);
  void add(actors::RoomInput input);
  void close_round();
  void start_supervised();
  void exit(int code);

  const SiteId site_;
  Ground& ground_;
  World& world_;
  Network& network_;
  Platter& platter_;
  Chance& chance_;
  Watch& watch_;
  ActorSystem actors_;
  Disk disk_;
  std::vector<actors::QueryJob> queries_;  ///< run once the disk has done its current jobs
  Receivers receivers_;
  actors::SupervisedActors supervised_;
  actors::RoomHandle room_;
  LocalSide local_side_;
  const actors::Host* host_ = nullptr;
  actors::Rooms* rooms_ = nullptr;
  int code_ = 0;
  Promise promise_;
  actors::RoomInputs batch_;
  std::vector<actors::ClientInput> clients_;
  std::unordered_set<Connection> greeted_;
  bool is_time_ = false;
};

}  // namespace vigie::sim
