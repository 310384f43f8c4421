#include "actors/host/alone/local_opening.hpp"

#include <utility>

#include "actors/core/room/rules/local_numbers.hpp"
#include "actors/core/room/rules/local_room.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

HostSettings local_settings(const Host& shared, const LocalJournal& journal, std::uint64_t room,
                            Now now) {
  const HostSettings& node = shared.settings();
  HostSettings s;
  s.self = node.self;
  s.site_name = node.site_name;
  s.federation = node.federation;
  s.version = node.version;
  s.machine_boot = node.machine_boot;
  s.run = node.run;
  s.build = node.build;
  if (node.complete_order) {
    s.complete_order = [&shared](const room::State& local, const room::State*, UtcTime at,
                                 Proposal& proposal) {
      shared.settings().complete_order(local, &shared.room().state(), at, proposal);
    };
  }
  if (node.compare_with_twins) {
    s.compare_with_twins = [&shared](const room::State& local, const room::State*,
                                     Command& command) {
      shared.settings().compare_with_twins(local, &shared.room().state(), command);
    };
  }
  s.pending_max = node.pending_max;
  s.scrub_pause = node.scrub_pause;
  s.snapshot_log_bytes = node.snapshot_log_bytes;
  s.snapshot_log_entries = node.snapshot_log_entries;
  s.instance = journal.instance;
  s.boot = journal.boot;
  s.clock_mark = journal.clock_mark;
  s.kept_mark = journal.kept_mark;
  s.black_box = journal.black_box;
  s.local_room = room;
  s.first_stamp = shared.fed_now(now);
  s.raft.self = node.self;
  s.raft.members.push_back({node.self, true, 0, 0});
  return s;
}

/// A journal's instance id is drawn at random when the journal is created.
FoundLocalRoom founding_of(const room::State& shared, const HostSettings& local) {
  FoundLocalRoom founding = room::local_founding(shared, local.self, local.local_room);
  founding.last_sequence =
      room::last_sequence_for(founding.last_sequence, founding.room, local.instance.high);
  return founding;
}

}  // namespace

LocalOpening::LocalOpening(Host& shared, LocalRoomPorts& node, LocalJournal journal,
                           const LocalRecord& record, Now now)
    : shared_(shared),
      ports_(*journal.ports),
      metrics_(telemetry::no_metrics(), {}),
      host_(local_settings(shared, journal, record.room, now), std::move(journal.start),
            std::move(journal.room), shared.settings().run ^ record.room, now, ports_, metrics_,
            *journal.audit),
      record_(record),
      return_(shared, host_, node, record_),
      hazards_(shared, host_, node),
      orders_(shared, host_, node),
      is_resumed_(!journal.record.empty()) {}

void LocalOpening::store(LocalRecord record) {
  record_ = std::move(record);
  ++record_no_;
  DiskJob job;
  job.batch.values.emplace_back(local_record_value, record_.bytes());
  ports_.write(std::move(job));
}

bool LocalOpening::pump(Now now) {
  const bool more = host_.pump(now);
  if (std::exchange(is_resumed_, false)) is_ready_ = is_founded();
  if (is_proposing_) return more;
  return await_record(now) || follow_directory(now) || more;
}

bool LocalOpening::follow_directory(Now now) {
  const room::State& shared = shared_.room().state();
  const bool is_newer = shared.directory().version > host_.room().directory().version;
  if (!is_newer || now.boot < found_at_) return false;
  is_proposing_ = true;
  found_at_ = now.boot + 10_s;
  host_.on_local(now, founding_of(shared, host_.settings()), [this](const Answer& answer) {
    is_proposing_ = false;
    if (answer.code == Errc::ok) found_at_ = {};
    if (answer.code == Errc::ok || answer.code == Errc::stopping) return;
    telemetry::log_error("local_founding_failed", {{"code", answer.code}});
  });
  return true;
}

/// The disk writes in order, so a commit shows that the record is stored. Its write also notes the
/// founding entry as committed, which a restart then applies at once.
bool LocalOpening::await_record(Now now) {
  if (!is_founded() || (is_ready_ && is_stored()) || now.boot < tick_at_) return false;
  failpoint(Failpoint::local_created);
  is_proposing_ = true;
  host_.on_local(now, Tick{}, [this, number = record_no_, retry = now.boot + 1_s](const Answer& a) {
    is_proposing_ = false;
    if (!a.index) {
      tick_at_ = retry;
      return;
    }
    synced_no_ = number;
    is_ready_ = true;
  });
  return true;
}

}  // namespace vigie::actors
