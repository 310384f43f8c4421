// The room's CAF actor: one mailbox in front of Rooms. It gathers what has arrived before it lets
// the hosts act, so that a batch at the door is a batch in the log, on the disk and to the peers.
#pragma once

#include <caf/fwd.hpp>
#include <cstdlib>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/core/room/exam_lookup.hpp"
#include "actors/host/alone/rooms.hpp"

namespace vigie::actors {

/// The room that an input is for; by default, the shared one.
struct Target {
  bool is_local = false;
  /// If set, only one opening of the local room: the room's thread clears the flag at its end.
  std::shared_ptr<const bool> is_current = {};
};
inline const Target to_shared_room{}, to_local_room{true};

/// The default describes a node whose room does not answer: nothing commits there.
struct Readiness {
  ServiceProblem problem = ServiceProblem::not_committing;
  bool intake_open = true;
  bool is_refused = false;  ///< quarantined by its peers, and not by itself
  std::string via = {};     ///< the centre that relays its messages to the leader; empty: none
  LocalState local_room = LocalState::closed;
  bool is_local_room_usable = true;
};

// Notifications. Those for a local room that has closed are dropped.
struct LinkStarted {};
struct ClientInputs {
  std::vector<ClientInput> inputs;
};
struct ClientGone {
  Connection connection = 0;
};
struct PeerInput {
  SiteId from;
  codec::PeerFrame frame;
};
struct PeerChange {
  SiteId site;
  bool up = false;
};
struct KeySlowed {
  PublicKey key;
};
struct LocalDiskDone {
  Target room;
  DiskDone result;
};
struct QueryDone {
  Target room;
  QueryCompletion completion;  ///< returned by a job that this room gave to the query thread
};
struct TimePassed {};  ///< queued last, so that waiting renewals precede lease expiry (D8)

// Requests. `done` is called on the room's thread, and must not block. Without a local room, a
// request for it gets an empty result or Errc::no_leader.
struct ProposeCommand {  ///< as this node; dropped if it names an opening that has ended
  Target room;
  Command command;
  std::function<void(const Answer&)> done;
};
struct CatchUp {  ///< a read barrier: see Host::on_barrier()
  Target room;
  std::function<void(Errc)> done;
};
struct FindExams {
  Target room;
  std::vector<ExamQuery> queries;
  std::function<void(std::vector<std::vector<Exam>>)> done;
};
struct FindMemos {
  Target room;
  std::vector<MemoKey> keys;
  std::function<void(std::vector<Memo>)> done;
};
struct FindClosedExams {  ///< in the archive
  std::vector<ExamId> exams;
  std::vector<PatientKey> patients;  ///< also the reported exams of these
  std::function<void(room::ClosedExams)> done;
  EstablishmentId hospital = {};
  std::vector<std::string> other_numbers = {};  ///< and those of `hospital` with one of these
};
struct FindKey {  ///< in the directory; null if it is unknown
  PublicKey key;
  std::function<void(const Key*, UtcTime keys_at)> done;
  bool is_refused_peer = false;
};
struct GetOutdatedCopies {  ///< in the local room
  std::function<void(std::vector<Exam>)> done;
};
struct GetStoredReports {  ///< on this node's disk, and fit to be sent as preliminary
  std::function<void(std::vector<FileReport>)> done;
};
struct GetFreshBatch {  ///< for a restarted actor; dropped if the room has closed
  Target room;
  std::function<void(AppliedBatchPtr)> done;
};
struct GetReadiness {
  std::function<void(Readiness)> done;
};
struct UpdateMetrics {
  std::function<void()> done;
};
struct Fence {  ///< answered once the room has taken all earlier inputs
  std::function<void()> done;
};

using RoomInput =
    std::variant<ClientInputs, ClientGone, PeerInput, PeerChange, LinkStarted, KeySlowed, DiskDone,
                 LocalDiskDone, QueryDone, TimePassed, ProposeCommand, CatchUp, FindExams,
                 FindMemos, FindClosedExams, FindKey, GetOutdatedCopies, GetStoredReports,
                 GetFreshBatch, GetReadiness, UpdateMetrics, Fence>;
/// One CAF message. Its inputs are handled in order.
using RoomInputs = std::shared_ptr<std::vector<RoomInput>>;

/// The clocks of this machine.
Now read_clocks();

/// What lies around the actor. A simulator brings its own clocks, and its own end.
struct Surroundings {
  std::function<Now()> clocks = read_clocks;
  /// The actor threw: ends the process. @param code sysexits.h. If it returns, the actor has ended.
  std::function<void(int code)> leave = [](int code) { std::_Exit(code); };
  /// The read-only outputs of LinkStarted and UpdateMetrics.
  std::function<void(const Host&)> connect_link = [](const Host&) {};
  std::function<void(const Host& shared, const Host* local, Now)> export_metrics = [](auto&&...) {};
};

/// What the actor owns.
struct HostedRooms {
  std::unique_ptr<Host> shared;
  std::unique_ptr<Rooms> rooms;
};

/// The room actor, for those who only send to it. Any thread.
class RoomHandle : public Intake {
 public:
  RoomHandle();
  ~RoomHandle() override;
  RoomHandle(const RoomHandle&) = delete;
  RoomHandle& operator=(const RoomHandle&) = delete;

  /// Called on the actor's thread: TimePassed is to be posted at `due`, and at no other time.
  using Arm = std::function<void(BootTime due)>;

  /// Spawns the actor in `system`. `make` is called on the actor's thread, first thing.
  void start(caf::actor_system& system, std::function<HostedRooms()> make, Arm arm,
             Surroundings around = {});
  void post(RoomInputs inputs);
  template <class Input>
  void post_one(Input input) {
    auto inputs = std::make_shared<std::vector<RoomInput>>();
    inputs->emplace_back(std::move(input));
    post(std::move(inputs));
  }
  void propose(Command command, std::function<void(const Answer&)> done) override;
  /// Answers who waits, and ends the actor; returns when it has ended.
  void stop();
  /// Ends the actor as its process' end would: nobody is answered, nothing is waited for. Of rigs.
  void kill();

 private:
  struct Implementation;
  std::unique_ptr<Implementation> implementation_;
};

}  // namespace vigie::actors
