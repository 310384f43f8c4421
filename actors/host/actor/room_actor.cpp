#include "actors/host/actor/room_actor.hpp"

#include <caf/actor_system.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/atom.hpp>
#include <caf/exit_reason.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <ctime>
#include <exception>

#include "actors/core/room/blank.hpp"
#include "actors/core/room/canonical.hpp"
#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/local_room.hpp"
#include "actors/core/room/patient_keys.hpp"
#include "actors/loop/loop.hpp"
#include "ops/telemetry/log.hpp"

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::RoomInputs)

namespace vigie::actors {
namespace {

using pump_atom = caf::atom_constant<caf::atom("pump")>;
using stop_atom = caf::atom_constant<caf::atom("stop")>;
using RoomInterface = caf::typed_actor<caf::reacts_to<RoomInputs>, caf::reacts_to<pump_atom>,
                                       caf::replies_to<stop_atom>::with<bool>>;

struct RoomState : HostedRooms {
  static inline const char* name = "room";
  bool pump_queued = false;
  RoomHandle::Arm arm;
  Surroundings around;
  BootTime armed;
};

using RoomActor = RoomInterface::stateful_base<RoomState>;

void queue_pump(RoomActor* self) {
  if (self->state.pump_queued) return;
  self->state.pump_queued = true;
  self->send(self, pump_atom::value);
}

void arm(RoomActor* self, Now now) {
  RoomState& s = self->state;
  const BootTime due = s.rooms->next_deadline(now);
  if (s.armed == due) return;
  s.armed = due;
  s.arm(due);
}

void pump(RoomActor* self) {
  self->state.pump_queued = false;
  const Now now = self->state.around.clocks();
  if (self->state.rooms->pump(now)) queue_pump(self);
  arm(self, now);
}

using ClosedRecords = std::vector<storage::ArchiveRecord>;

ClosedRecords read_closed_records(const storage::Journal& archive,
                                  const std::vector<ExamId>& exams) {
  ClosedRecords records;
  for (const ExamId exam : exams) {
    const auto record = archive.archived(exam);
    if (!record) telemetry::log_error("archive_read_failed", {{"code", record.error().code}});
    if (record && *record) records.push_back(**record);
  }
  return records;
}

/// An erasure holds from its log entry on, before the record is overwritten.
std::vector<Exam> unerased_exams(const room::State& state, const ClosedRecords& records) {
  std::vector<Exam> exams;
  for (const storage::ArchiveRecord& record : records) {
    const bool is_erased =
        room::is_blank(record.bytes) ||
        room::is_covered(state.forgotten(), record.index, record.exam, record.bytes);
    Exam exam;
    if (is_erased || !room::from_canonical(record.bytes, exam)) continue;
    exam.request.patient_key = room::public_patient_key(state, exam.request.patient_key);
    exams.push_back(std::move(exam));
  }
  return exams;
}

struct InputHandler {
  RoomState& actor;
  const Now now = actor.around.clocks();
  Rooms& rooms = *actor.rooms;
  Host& shared = *actor.shared;

  Host* host_of(const Target& target) const {
    if (target.is_current && !*target.is_current) return nullptr;
    return target.is_local ? rooms.local() : &shared;
  }

  void operator()(LinkStarted&) const { actor.around.connect_link(shared); }
  void operator()(ClientInputs& x) const {
    for (ClientInput& in : x.inputs) rooms.on_client(now, std::move(in));
  }
  void operator()(ClientGone& x) const { rooms.on_client_gone(x.connection); }
  void operator()(PeerInput& x) const {
    shared.peer_input().on_frame(now, x.from, std::move(x.frame));
  }
  void operator()(PeerChange& x) const {
    x.up ? shared.peer_input().on_up(now, x.site) : shared.peer_input().on_lost(now, x.site);
  }
  void operator()(KeySlowed& x) const { shared.on_key_slowed(now, x.key); }
  void operator()(DiskDone& x) const { shared.on_disk_done(now, std::move(x)); }
  void operator()(LocalDiskDone& x) const {
    if (Host* host = host_of(x.room)) host->on_disk_done(now, std::move(x.result));
  }
  void operator()(QueryDone& x) const {
    if (host_of(x.room)) x.completion(now);
  }
  void operator()(TimePassed&) const {
    actor.armed = {};
    rooms.on_time(now);
  }

  void operator()(ProposeCommand& x) const {
    if (!x.room.is_local) return rooms.propose_shared(now, std::move(x.command), std::move(x.done));
    if (x.room.is_current && !host_of(x.room)) return;
    rooms.propose_local(now, std::move(x.command), std::move(x.done));
  }
  void operator()(CatchUp& x) const {
    Host* host = host_of(x.room);
    host ? host->on_barrier(now, std::move(x.done)) : x.done(Errc::no_leader);
  }
  void operator()(FindExams& x) const {
    const Host* host = host_of(x.room);
    if (!host) return x.done(std::vector<std::vector<Exam>>(x.queries.size()), std::nullopt);
    x.done(room::look_up(host->room().state(), x.queries), host->room().level());
  }
  void operator()(FindMemos& x) const {
    const Host* host = host_of(x.room);
    const room::State* fallback = x.room.is_local ? &shared.room().state() : nullptr;
    x.done(host ? room::recall(host->room().state(), x.keys, fallback) : std::vector<Memo>{});
  }
  void operator()(FindClosedExams& x) const {
    shared.run_query([&host = shared, x](QuerySources& sources) {
      return [&host, done = x.done, records = read_closed_records(sources.archive, x.exams)](Now) {
        done(unerased_exams(host.room().state(), records));
      };
    });
  }
  void operator()(FindKey& x) const {
    x.done(shared.directory().key_with(x.key), shared.keys_at());
  }
  void operator()(GetOutdatedCopies& x) const {
    const Host* local = rooms.local();
    x.done(local ? room::outdated_copies(local->room().state()) : std::vector<Exam>{});
  }
  void operator()(GetStoredReports& x) const { x.done(shared.kept_reports()); }
  void operator()(GetFreshBatch& x) const {
    if (const Host* host = host_of(x.room)) x.done(host->fresh_batch());
  }
  void operator()(GetReadiness& x) const {
    const NodeView& node = shared.node();
    const SiteId leader = shared.replica().leader();
    const Site* relay = leader ? shared.directory().site(shared.relay_to(leader)) : nullptr;
    x.done({node.service.problem(), node.shell.ports.intake_open(), node.service.is_refused(),
            relay ? relay->name : std::string{}, rooms.status().state});
  }
  void operator()(UpdateMetrics& x) const {
    actor.around.export_metrics(shared, rooms.local(), now);
    x.done();
  }
  void operator()(Fence& x) const { x.done(); }
};

RoomInterface::behavior_type room_behavior(RoomActor* self,
                                           const std::function<HostedRooms()>& make,
                                           const RoomHandle::Arm& arm_timer,
                                           const Surroundings& around) {
  // A room that threw is in no known state: the process leaves, the journal brings it back.
  self->set_exception_handler([leave = around.leave](std::exception_ptr& thrown) -> caf::error {
    try {
      std::rethrow_exception(thrown);
    } catch (const std::exception& e) {
      telemetry::log_error("room_failed", {{"what", e.what()}});
    } catch (...) {
      telemetry::log_error("room_failed", {});
    }
    leave(70);  // EX_SOFTWARE
    return caf::exit_reason::unhandled_exception;
  });
  static_cast<HostedRooms&>(self->state) = make();
  self->state.arm = arm_timer;
  self->state.around = around;
  queue_pump(self);
  return {
      [self](const RoomInputs& inputs) {
        const InputHandler handler{self->state};
        for (RoomInput& input : *inputs) std::visit(handler, input);
        self->mailbox().empty() ? pump(self) : queue_pump(self);  // one for all that is there
      },
      [self](pump_atom) { pump(self); },
      [self](stop_atom) {
        self->state.rooms->stop();
        self->state.rooms.reset();
        self->state.shared.reset();
        self->quit();
        return true;
      },
  };
}

}  // namespace

Now read_clocks() {
  timespec boot{};
  timespec utc{};
  clock_gettime(CLOCK_BOOTTIME, &boot);
  clock_gettime(CLOCK_REALTIME, &utc);
  const auto ms = [](const timespec& t) {
    return static_cast<std::int64_t>(t.tv_sec) * 1000 + t.tv_nsec / 1'000'000;
  };
  return {{ms(boot)}, {ms(utc)}};
}

struct RoomHandle::Implementation {
  caf::actor_system* system = nullptr;
  RoomInterface actor;
};

RoomHandle::RoomHandle() : implementation_(std::make_unique<Implementation>()) {}
RoomHandle::~RoomHandle() = default;

void RoomHandle::start(caf::actor_system& system, std::function<HostedRooms()> make, Arm arm,
                       Surroundings around) {
  implementation_->system = &system;
  implementation_->actor = system.spawn<caf::lazy_init>(room_behavior, std::move(make),
                                                        std::move(arm), std::move(around));
  // Only now may it run: the actors that it wakes reply through this handle.
  caf::anon_send(implementation_->actor, pump_atom::value);
}

void RoomHandle::post(RoomInputs inputs) { send(implementation_->actor, std::move(inputs)); }

void RoomHandle::propose(Command command, std::function<void(const Answer&)> done) {
  post_one(ProposeCommand{to_shared_room, std::move(command), std::move(done)});
}

void RoomHandle::stop() {
  if (!implementation_->actor) return;
  caf::scoped_actor self{*implementation_->system};
  self->request(implementation_->actor, caf::infinite, stop_atom::value)
      .receive([](bool) {}, [](caf::error&) {});
}

void RoomHandle::kill() {
  if (implementation_->actor) {
    caf::anon_send_exit(implementation_->actor, caf::exit_reason::kill);
  }
}

}  // namespace vigie::actors
