// The shell of replica and room: it feeds the two cores and carries out what they ask for.
//
//   client requests, feeds -> Proposal -> (leader) replica -> {peers, disk} -> committed entries
//   -> room -> answers to our clients, one AppliedBatch to the desks
//
// Its parts do the work, each with a job and a header of its own; the host says which comes when.
// Not an actor itself: RoomActor calls it, one input at a time, and so can a simulator. It owns no
// socket, thread or clock: Ports acts, Now is given.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/kpi/measures.hpp"
#include "actors/host/base/halting.hpp"
#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/clients/auditing.hpp"
#include "actors/host/clients/client_presence.hpp"
#include "actors/host/clients/event_batches.hpp"
#include "actors/host/clients/reads.hpp"
#include "actors/host/clients/reopening.hpp"
#include "actors/host/clients/store_and_forward.hpp"
#include "actors/host/clients/subscriptions.hpp"
#include "actors/host/clients/uploads.hpp"
#include "actors/host/cluster/canary.hpp"
#include "actors/host/cluster/leadership.hpp"
#include "actors/host/cluster/leadership_transfer.hpp"
#include "actors/host/cluster/leases.hpp"
#include "actors/host/cluster/level_raising.hpp"
#include "actors/host/cluster/membership.hpp"
#include "actors/host/cluster/peers.hpp"
#include "actors/host/cluster/service.hpp"
#include "actors/host/cluster/timekeeping.hpp"
#include "actors/host/event_counts.hpp"
#include "actors/host/peer_input.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/query_runner.hpp"
#include "actors/host/serving.hpp"
#include "actors/host/storage/archives.hpp"
#include "actors/host/storage/checkpoints.hpp"
#include "actors/host/storage/erasure.hpp"
#include "actors/host/storage/expiry.hpp"
#include "actors/host/storage/scrubbing.hpp"
#include "actors/host/storage/snapshots.hpp"
#include "messages/types/node/intake.hpp"

namespace vigie::actors {

class Host {
 public:
  Host(HostSettings settings, replica::Start start, room::Room room, std::uint64_t seed, Now now,
       Ports& ports, telemetry::NodeMetrics& metrics, AuditRecorder& audit = no_audit());

  // Inputs. Call pump() after a batch of them.
  void on_client(Now now, ClientInput input) { serving_.on_client(now, input); }
  void on_client_gone(Connection connection) { serving_.on_client_gone(connection); }
  /// The link has slowed this key.
  void on_key_slowed(Now now, const PublicKey& key) { shell_.note_slowed(now, key); }
  void on_peer_refused(Now now, const PublicKey& key) { health_.note_refused_peer(now, key); }
  void on_local(Now now, Command command, std::function<void(const Answer&)> done) {
    serving_.on_local(now, std::move(command), std::move(done));
  }
  /// Calls `passed` once this node has applied everything that is committed now.
  void on_barrier(Now now, Reads::Passed passed) { serving_.on_barrier(now, std::move(passed)); }
  /// Runs a short job on the query thread, once the archive has every exam that has closed.
  void run_query(QueryJob job) {
    archives_.write_rest();
    shell_.ports.run_query(std::move(job));
  }
  PeerReceiver& peer_input() { return peer_input_; }
  void on_disk_done(Now now, DiskDone done);
  void on_time(Now now);
  /// Carries out everything that is to be done now. True when there is more (a snapshot's next
  /// slice): call again soon.
  bool pump(Now now);
  /// Answers whoever waits with Errc::stopping.
  void stop();

  /// When on_time() has something to do next.
  BootTime next_deadline(Now now) const;

  // For queries and metrics; on the room's thread.
  const NodeView& node() const { return node_; }
  const room::Room& room() const { return shell_.room; }
  /// Federation time as this node counts it: it goes on when nothing happens, and without a leader.
  FedTime fed_now(Now now) const { return shell_.now(now); }
  /// UTC for which this node's doors judge keys.
  UtcTime keys_at() const { return shell_.keys_at; }
  /// Of what this process applied since it began, what was in its journal at the start included.
  const kpi::Measures& measures() const { return measures_; }
  /// The replicated one, or before there is any the founding one.
  const Directory& directory() const { return shell_.directory(); }
  /// All that a desk must know to begin anew, as of now.
  AppliedBatchPtr fresh_batch() const { return batches_.fresh(); }
  AuditRecorder& audit() const { return shell_.audit; }
  const replica::Replica& replica() const { return shell_.replica; }
  const HostSettings& settings() const { return shell_.settings; }
  const std::map<SiteId, PeerView>& peers() const { return peers_.all(); }
  /// What readers wrote while nothing was decided here, on this node's disk, not in the room yet.
  std::vector<FileReport> kept_reports() const { return store_and_forward_.reports(); }
  /// Proposed here, not yet applied here.
  std::size_t unreplicated() const { return proposals_.count(); }
  /// False while exams that closed in this node's absence are being fetched.
  bool is_archive_complete() const { return archives_.is_complete(); }
  bool is_quarantined() const { return shell_.settings.is_quarantined(); }
  /// True while this centre's own proposals commit.
  bool is_in_service() const { return service_.problem() == ServiceProblem::none; }
  /// The same for any centre. All centres that are in service give the same answer.
  bool is_in_service(SiteId site) const { return service_.problem(site) == ServiceProblem::none; }
  /// The centre that relays this node's frames to `site`; 0: they travel directly.
  SiteId relay_to(SiteId site) const { return shell_.links.relay_to(site); }

  // For Rooms.
  const LocalRoomView& local_room() const { return shell_.local_room; }
  /// Clients are notified if its status differs from the last one.
  void show_local_room(const LocalRoomView& view);
  void list_local_exams_with(std::function<void(codec::LocalSummary&)> list) {
    shell_.list_local_exams = std::move(list);
  }
  /// Sent by the next pump().
  void tell(Connection to, NodeMessage message) { shell_.outbox.to_client(to, std::move(message)); }
  bool is_greeted(Connection connection) const { return presence_.is_greeted(connection); }
  /// So that a restart without a leader applies as much as is applied now. Call it after pump().
  void store_commit_index();
  UtcTime utc(Now now) const { return shell_.utc(now); }
  Proposals& proposals() { return proposals_; }
  telemetry::NodeMetrics& metrics() { return shell_.metrics; }

 private:
  /// on_local(), for parts that propose something themselves.
  Local local();
  // host.cpp: the pump
  void notice_stall(Now now);
  void carry_out(Now now, replica::Output& output);
  void housekeep(Now now);
  void note_links(Now now);
  void follow_time(Now now);
  void leave_if_damaged();
  /// Why nothing is decided here, and will not be in a moment; ok: it is.
  Errc why_idle() const;

  // applying.cpp: what is committed
  void apply(Now now, const std::vector<LogEntry>& entries);
  void apply_one(Now now, const LogEntry& entry, room::Effects& effects);
  void install(Now now, const SnapshotMeta& meta);
  void check_members() const;
  void leave_to_newer(const LogEntry& entry, const std::string& what);

  Shell shell_;
  kpi::Measures measures_;
  EventCounts event_counts_;
  Halting halting_;
  Peers peers_;
  Timekeeping timekeeping_{shell_, peers_, local()};
  Proposals proposals_;
  Service service_;
  Checkpoints checkpoints_;
  Leases leases_;
  ClientPresence presence_;
  Subscriptions subscriptions_;
  Reads reads_;
  LeadershipTransfer leadership_transfer_;
  MembershipChanges orders_;
  Archives archives_;
  Scrubbing scrubbing_;
  Snapshots snapshots_;
  StoreAndForward store_and_forward_;
  Reopening reopening_;
  Erasure erasure_{shell_, archives_};
  Expiry expiry_{shell_, timekeeping_, archives_, local()};
  Auditing auditing_{shell_, local()};
  Leadership leadership_;
  LevelRaising level_raising_{shell_, halting_, peers_, proposals_};
  EventBatches batches_;
  Canary canary_;
  Uploads uploads_;
  HealthReports health_{shell_, local()};
  const NodeView node_{shell_,       measures_, halting_,           peers_,
                       proposals_,   service_,  presence_,          leadership_transfer_,
                       orders_,      archives_, store_and_forward_, erasure_,
                       timekeeping_, health_};
  ClientFaults faults_{shell_, health_, local()};
  QueryRunner queries_{shell_, node_, archives_, faults_};
  Serving serving_{shell_,         node_,  proposals_, leases_,  leadership_, presence_,
                   subscriptions_, reads_, reopening_, uploads_, queries_,    faults_};
  PeerReceiver peer_input_{shell_,  node_,  peers_,    service_,   proposals_,
                           leases_, reads_, archives_, scrubbing_, snapshots_};

  struct AfterWrite {
    std::uint64_t write_no = 0;
    std::vector<replica::Message> messages;
  };
  std::deque<AfterWrite> after_write_;
  BootTime housekeeping_at_;
  bool were_links_noted_in_service_ = false;
  bool is_noting_links_ = false;
  BootTime expected_deadline_;
};

}  // namespace vigie::actors
