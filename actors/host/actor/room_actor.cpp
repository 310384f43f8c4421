#include "actors/host/actor/room_actor.hpp"

#include <dlfcn.h>

#include <algorithm>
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
#include <utility>

#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/rules/local_room.hpp"
#include "actors/core/room/state/blank.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "actors/core/search/index.hpp"
#include "actors/core/views/stored_exams.hpp"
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

constexpr std::size_t closed_exams_max = 256;

room::ClosedExams read_closed_records(QuerySources& sources, const FindClosedExams& wanted,
                                      const search::Clause& patients) {
  room::ClosedExams closed;
  std::vector<ExamId> exams = wanted.exams;
  search::Clause others;
  for (const std::string& number : wanted.other_numbers) {
    for (const auto term : {search::other_number_term, search::birth_date_term,
                            search::accession_term, search::order_term})
      others.terms.push_back(term(number));
  }
  for (const auto& selection :
       {search::Selection{{patients}},
        search::Selection{.clauses = {others}, .hospital = wanted.hospital}}) {
    if (selection.clauses.front().terms.empty()) continue;
    const auto scanned = sources.index.scan(selection, [&](const search::Row& row) {
      if (!is_ended_unread(row.state) && !std::ranges::contains(exams, row.exam))
        exams.push_back(row.exam);
      return exams.size() < closed_exams_max;
    });
    closed.is_complete &=
        scanned && exams.size() < closed_exams_max && sources.index.progress().is_complete();
  }
  for (const ExamId exam : exams) {
    const auto record = sources.archive.archived(exam);
    if (!record) telemetry::log_error("archive_read_failed", {{"code", record.error().code}});
    if (record && *record) closed.found.push_back({{}, (*record)->bytes, (*record)->index});
    closed.is_complete = closed.is_complete && record && *record;
  }
  return closed;
}

/// An erasure holds from its log entry on, before the record is overwritten.
room::ClosedExams unerased_exams(const room::State& state, room::ClosedExams closed) {
  for (auto& one : std::exchange(closed.found, {})) {
    Exam& exam = one.exam;
    if (room::is_blank(one.record)) continue;
    if (!room::from_canonical(one.record, exam)) {
      closed.is_complete = false;
    } else if (!state.exams().find(exam.id) &&
               !room::is_covered(state.forgotten(), one.archived_at, exam.id, one.record)) {
      exam.request.patient_key = room::public_patient_key(state, exam.request.patient_key);
      closed.found.push_back(std::move(one));
    }
  }
  return closed;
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
    if (!host) return x.done(std::vector<std::vector<Exam>>(x.queries.size()));
    x.done(room::look_up(host->room().state(), x.queries));
  }
  void operator()(FindMemos& x) const {
    const Host* host = host_of(x.room);
    const room::State* fallback = x.room.is_local ? &shared.room().state() : nullptr;
    x.done(host ? room::recall(host->room().state(), x.keys, fallback) : std::vector<Memo>{});
  }
  void operator()(FindClosedExams& x) const {
    search::Clause patients;
    for (const PatientKey& key : x.patients) {
      patients.terms.push_back(
          search::patient_key_term(room::stored_patient_key(shared.room().state(), key)));
    }
    shared.run_query([&host = shared, x, patients](QuerySources& sources) {
      return [&host, done = x.done, records = read_closed_records(sources, x, patients)](Now) {
        done(unerased_exams(host.room().state(), records));
      };
    });
  }
  void operator()(FindKey& x) const {
    if (x.is_refused_peer) shared.on_peer_refused(now, x.key);
    x.done(shared.directory().key_with(x.key), shared.keys_at());
  }
  void operator()(GetOutdatedCopies& x) const {
    const Host* local = rooms.local();
    x.done(local ? room::outdated_copies(local->room().state()) : std::vector<Exam>{});
  }
  void operator()(GetStoredReports& x) const {
    x.done(views::admitted_reports(shared.room().state(), shared.kept_reports()));
  }
  void operator()(GetFreshBatch& x) const {
    if (const Host* host = host_of(x.room)) x.done(host->fresh_batch());
  }
  void operator()(GetReadiness& x) const {
    const NodeView& node = shared.node();
    const SiteId leader = shared.replica().leader();
    const Site* relay = leader ? shared.directory().site(shared.relay_to(leader)) : nullptr;
    x.done({node.service.problem(), node.shell.ports.intake_open(), node.service.is_refused(),
            relay ? relay->name : std::string{}, rooms.status().state,
            shared.local_room().unavailable != local_journal_unusable});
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

/// Only the library that tests preload (tests/chaos/shim.c) defines this function.
Millis skipped_time() {
  static const auto skipped_ms =
      reinterpret_cast<std::int64_t (*)()>(dlsym(RTLD_DEFAULT, "vigie_test_skipped_ms"));
  return Millis{skipped_ms ? skipped_ms() : 0};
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
  return {{ms(boot)}, {ms(utc)}, skipped_time()};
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
