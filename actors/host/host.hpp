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
#include <variant>
#include <vector>

#include "actors/core/kpi/measures.hpp"
#include "actors/host/base/halting.hpp"
#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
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
#include "actors/host/cluster/membership.hpp"
#include "actors/host/cluster/peers.hpp"
#include "actors/host/cluster/service.hpp"
#include "actors/host/event_counts.hpp"
#include "actors/host/queries/archive_queries.hpp"
#include "actors/host/clients/auditing.hpp"
#include "actors/host/queries/background_queries.hpp"
#include "actors/host/queries/directory_query.hpp"
#include "actors/host/queries/exam_lists.hpp"
#include "actors/host/queries/patient_queries.hpp"
#include "actors/host/queries/research_queries.hpp"
#include "actors/host/queries/statistics_queries.hpp"
#include "actors/host/queries/workload_queries.hpp"
#include "actors/host/storage/archives.hpp"
#include "actors/host/storage/checkpoints.hpp"
#include "actors/host/storage/erasure.hpp"
#include "actors/host/storage/expiry.hpp"
#include "actors/host/storage/scrubbing.hpp"
#include "actors/host/storage/snapshots.hpp"
#include "messages/types/node/intake.hpp"

namespace vigie::actors {

/// What a client's connection is allowed to be: resolved by the door from its CURVE key.
struct ClientInput {
  Connection connection = 0;
  PublicKey key{};
  ClientMessage message;
};

class Host {
 public:
  Host(HostSettings settings, replica::Start start, room::Room room, std::uint64_t seed, Now now,
       Ports& ports, telemetry::NodeMetrics& metrics, AuditRecorder& audit = no_audit());

  // Inputs. Call pump() after a batch of them.
  void on_client(Now now, ClientInput input);
  void on_client_gone(Connection connection);
  void on_local(Now now, Command command, std::function<void(const Answer&)> done);
  /// Calls `passed` once this node has applied everything that is committed now.
  void on_barrier(Now now, Reads::Passed passed);
  void on_peer(Now now, SiteId from, codec::PeerFrame frame);
  void on_peer_up(Now now, SiteId site);
  void on_peer_lost(Now now, SiteId site);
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
  const room::Room& room() const { return shell_.room; }
  /// Federation time as this node counts it: it goes on when nothing happens, and without a leader.
  FedTime fed_now(Now now) const { return shell_.now(now); }
  /// UTC for which this node's doors judge keys.
  UtcTime keys_at() const { return shell_.keys_at; }
  /// Of what this process applied since it began, what was in its journal at the start included.
  const kpi::Measures& measures() const { return measures_; }
  /// The replicated one, or before there is any the founding one.
  const Directory& directory() const { return shell_.directory(); }
  /// Caches the encoded directory between queries.
  DirectoryQuery& directory_query() const { return directory_query_; }
  /// All that a desk must know to begin anew, as of now.
  AppliedBatchPtr fresh_batch() const { return batches_.fresh(); }
  AuditRecorder& audit() const { return shell_.audit; }
  const replica::Replica& replica() const { return shell_.replica; }
  const HostSettings& settings() const { return shell_.settings; }
  const std::map<SiteId, PeerView>& peers() const { return peers_.all(); }
  const PeerLinks& links() const { return shell_.links; }
  /// What readers wrote while nothing was decided here, on this node's disk, not in the room yet.
  std::vector<FileReport> kept_reports() const { return store_and_forward_.reports(); }
  std::vector<HospitalTrying> hospitals_trying() const { return shell_.ports.hospitals_trying(); }
  /// Proposed here, not yet applied here.
  std::size_t unreplicated() const { return proposals_.count(); }
  const std::string& members_wait() const { return orders_.waits(); }
  codec::SiteStatus own_status() const;
  /// False while exams that closed in this node's absence are being fetched.
  bool is_archive_complete() const { return archives_.is_complete(); }
  bool is_quarantined() const { return shell_.settings.is_quarantined(); }
  /// The others do not listen to this node: it has not found out by itself why.
  bool is_refused() const { return service_.is_refused(); }
  /// It applies nothing from halted_at() on: applying that ended the process three times (F33).
  bool is_halted() const { return halting_.is_halted(); }
  NodeMode mode() const;
  /// True while this centre's own proposals commit.
  bool is_in_service() const { return service_problem() == ServiceProblem::none; }
  /// The same for any centre. All centres that are in service give the same answer.
  bool is_in_service(SiteId site) const { return service_problem(site) == ServiceProblem::none; }
  ServiceProblem service_problem() const { return service_.problem(); }
  ServiceProblem service_problem(SiteId site) const { return service_.problem(site); }
  /// The centre that relays this node's frames to `site`; 0: they travel directly.
  SiteId relay_to(SiteId site) const { return shell_.links.relay_to(site); }
  /// The centre that relays between `site` and the leader; 0: none.
  SiteId relay_of(SiteId site) const { return service_.relay_of(site); }
  LogIndex halted_at() const { return halting_.at(); }
  const std::string& halted_hash() const { return halting_.hash(); }

  // For Rooms.
  const LocalRoomView& local_room() const { return shell_.local_room; }
  /// Clients are notified if its status differs from the last one.
  void show_local_room(const LocalRoomView& view);
  /// Sent by the next pump().
  void tell(Connection to, NodeMessage message) { shell_.outbox.tell(to, std::move(message)); }
  bool is_greeted(Connection connection) const { return presence_.is_greeted(connection); }
  auto connected_people() const { return presence_.connected_people(); }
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
  void tell_of_majority(Now now);
  void turn_keys(Now now);
  void leave_if_damaged();
  /// Why nothing is decided here, and will not be in a moment; ok: it is.
  Errc why_idle() const;

  // peer_input.cpp: frames and connections of peers
  void receive(Now now, codec::PeerFrame& frame, bool is_direct);
  void relay(Now now, codec::PeerFrame& envelope);
  void hear(Now now, PeerView& peer, codec::PeerFrame& frame);
  void hear_log(Now now, SiteId from, codec::PeerFrame& frame);
  void step(Now now, SiteId from, replica::Message& message);
  void take_archive(Now now, SiteId from, codec::ArchiveChunk chunk);
  void reject(Errc code);
  void resume_with(Now now, SiteId site);
  void report_link(Now now, SiteId site);
  void report_links(Now now);

  // What the disk did beside its writes.
  void handle(Now, std::monostate) {}
  void handle(Now now, SnapshotInstalled& done);
  void handle(Now now, OwnSnapshotFinished& done);
  void handle(Now now, FinishOwnSnapshot& again);
  void handle(Now now, SnapshotChunkRead& done);
  void handle(Now now, ArchivePromoted& done);
  void handle(Now now, ArchiveRead& done);
  void handle(Now now, ArchiveCheck& done);
  void handle(Now now, ArchiveRepair& done);
  void handle(Now now, Scrubbed& done);
  void handle(Now now, ErasureJob& done) { erasure_.stepped(now, std::move(done)); }
  void handle(Now now, ExpiryScan& done) { expiry_.scanned(now, std::move(done)); }

  // serving.cpp: what clients ask for
  void handle(Now now, ClientInput& in, Hello& hello);
  void handle(Now now, ClientInput& in, ClientRequest& request);
  void handle(Now now, ClientInput& in, Renew& renew);
  void handle(Now now, ClientInput& in, Subscribe& wish);
  void handle(Now now, ClientInput& in, Query& query);
  void handle(Now now, ClientInput& in, UploadPart& part);
  bool refuse_quarantined(const ClientInput& in);
  Errc refused_now(Now now, const Command& command) const;
  void join_texts(LinkOrder& link) const;
  void answered(Pending& pending, const Answer& answer);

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
  BackgroundQueries background_{shell_, archives_};
  ArchiveQueries archive_queries_{shell_, background_};
  ExamLists exam_lists_{shell_, background_};
  StatisticsQueries statistics_queries_{shell_, background_};
  WorkloadQueries workload_queries_{shell_, background_};
  PatientQueries patient_queries_{shell_, archives_, background_};
  ResearchQueries research_queries_{shell_, archives_, background_};
  Erasure erasure_{shell_, archives_};
  Expiry expiry_{shell_, peers_, archives_, local()};
  Auditing auditing_{shell_, background_, local()};
  Leadership leadership_;
  EventBatches batches_;
  Canary canary_;
  Uploads uploads_;
  mutable DirectoryQuery directory_query_;

  struct AfterWrite {
    std::uint64_t write_no = 0;
    std::vector<replica::Message> messages;
  };
  std::deque<AfterWrite> after_write_;
  BootTime housekeeping_at_;
  bool is_loss_told_ = false;  ///< the log's last word of the majority
  BootTime expected_deadline_;
};

}  // namespace vigie::actors
