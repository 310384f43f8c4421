// What the room's shell is told at its start, and what it asks for: of the disk, the links, the
// desks.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/replica/replica.hpp"
#include "actors/core/room/state/state.hpp"
#include "actors/host/base/black_box.hpp"
#include "actors/host/base/disk_job.hpp"
#include "actors/host/base/query_job.hpp"
#include "messages/codec/peer_codec.hpp"
#include "messages/types/node/applied.hpp"
#include "messages/types/node/hospital_trying.hpp"
#include "messages/types/protocol/access.hpp"
#include "messages/types/protocol/wire.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::room {
struct Forgotten;
}

namespace vigie::actors {

struct HostSettings {
  SiteId self;
  std::string site_name;
  std::string federation;
  std::string version;
  Generation generation;  ///< of the federation; one that is new here takes its peers'
  InstanceId instance;
  BootCount boot;
  std::string machine_boot;  ///< identity of this run of the machine; empty: unknown
  std::uint64_t run = 0;     ///< drawn at this start
  std::string peers_mark;    ///< value peers_value of the journal; empty: none
  /// Why this node must not vote, acknowledge nor serve (design D16), in words; empty: it may.
  std::string quarantine;
  std::string clock_mark;  ///< value clock_value of the journal; empty: none
  std::string kept_mark;   ///< value codec::stored_reports_key of the journal; empty: none
  replica::Config raft;
  Directory founding;                ///< proposed when the federation has no directory yet
  Bits128 patient_secret;            ///< random; the federation's, if this node founds it
  Level founding_level = level_max;  ///< lower only in simulations of an upgrade
  /// Makes a directory's calendars know the year from then on; null: they are left as they are. By
  /// the zones of this machine, so that only what is proposed may go through it.
  std::function<Result<void>(Directory&, UtcTime)> expand_calendars;
  /// Completes a client's order from its patient payload, which the host cannot read: see
  /// hospital::complete_order(). Null: orders are proposed as they are.
  std::function<void(const room::State&, const room::State* shared, UtcTime, Proposal&)>
      complete_order;
  /// See hospital::compare_with_twins(). Null: the room compares orders without their payloads.
  std::function<void(const room::State&, const room::State* shared, Command&)> compare_with_twins;
  /// See hospital::missing_facts(). Null: a local room and the shared one share no hazards.
  std::function<std::vector<Amend>(const room::State&, const room::State& other, EstablishmentId,
                                   const std::vector<std::string>& patients)>
      missing_facts;
  Millis site_unreachable = 2_s;
  std::size_t snapshot_log_bytes = 8 * 1024 * 1024;  ///< log that makes a snapshot due, at least
  std::uint64_t snapshot_log_entries = UINT64_MAX;   ///< so many do too, however small they are
  std::size_t trailing_bytes = 4 * 1024 * 1024;      ///< log kept behind a snapshot for slow peers
  Millis pending_max = 10_s;      ///< then the sender is told that the outcome is unknown
  Millis scrub_pause = 3'600_s;   ///< between two readings of all that is stored
  BlackBox* black_box = nullptr;  ///< outlives the host, and its process; null: nothing is counted
  std::uint64_t build = 0;        ///< another program has another number
  std::uint64_t local_room = 0;   ///< its id; 0: this Host has the shared room
  FedTime first_stamp;            ///< of an empty log; 0: the machine's UTC

  bool is_quarantined() const { return !quarantine.empty(); }
};

/// Name of the journal's value that keeps federation time over a restart of the process.
inline constexpr const char* clock_value = "clock";

/// Name of the journal's value that keeps what this node remembers of the others.
inline constexpr const char* peers_value = "peers";

/// Name of the journal's value that says which generation of the federation goes on without this
/// folder, in decimal digits; empty or none: it is not left behind.
inline constexpr const char* superseded_value = "superseded";

/// It begins anew, as what it has found out to be: EX_TEMPFAIL.
inline constexpr int exit_begin_anew = 75;

/// What is stored here, this node cannot serve with: EX_DATAERR.
inline constexpr int exit_unusable_data = 65;

/// Logged when an entry or a proposal does not match its checksum.
inline constexpr const char* checksum_advice =
    "data changed in a node's memory; see ops/docs/runbook-damage.md";

/// Of the last command among `entries`; 0: none.
FedTime newest_stamp(const std::vector<LogEntry>& entries);

class Ports {
 public:
  virtual ~Ports() = default;
  virtual void send_peers(std::vector<std::pair<SiteId, std::string>> frames) = 0;
  virtual void send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) = 0;
  virtual void write(DiskJob job) = 0;
  /// Does anything wait for the write that is under way? Else word of it is in no hurry.
  virtual void await_write(bool) {}
  /// The processor time that the calling thread has used; any thread. 0: work counts as free.
  virtual std::int64_t thread_time_us() const { return 0; }
  virtual bool has_query_thread() const { return false; }
  /// Runs `job` on the query thread once the archive has the records of all earlier write() calls,
  /// then its completion on the room's thread.
  virtual void run_query(QueryJob) {}
  /// True once no file of the search index has an exam that `erased` covers. The index follows the
  /// room by itself, so this only asks.
  virtual bool is_index_erased(const room::Forgotten& /*erased*/) { return true; }
  virtual void publish(AppliedBatchPtr batch) = 0;
  /// Desk::none ends the subscription of that number.
  virtual void subscribe(Connection connection, Subscribe wish, const Viewer& viewer) = 0;
  virtual void directory_changed(std::shared_ptr<const Directory> directory) = 0;
  /// Host::peers() has other sites than before, or reaches them elsewhere.
  virtual void members_changed() {}
  /// Time has come for a key of the directory to begin, or to end: Host::keys_at() says when it is.
  virtual void keys_turned() {}
  /// False when the disk has only its reserve left: no new requests then (design D17).
  virtual bool intake_open() = 0;
  /// Hospitals whose messages this node's MLLP listener could not accept lately.
  virtual std::vector<HospitalTrying> hospitals_trying() const { return {}; }
  /// Hospitals whose messages that listener has been slowing for several seconds.
  virtual std::vector<EstablishmentId> backlogged_hospitals() const { return {}; }
  /// The link records that this room lacks. The flag says whether its Host is in service.
  virtual NoteLinks link_changes(const room::State&, FedTime, bool) { return {}; }
  /// Once a second.
  virtual void second_passed() = 0;
  /// Ends the process at once: no destructor may touch anything any more. @param code sysexits.h.
  [[noreturn]] virtual void leave(int code) = 0;
};

}  // namespace vigie::actors
