// What the parts of the room's shell have in common: the two cores, the clock, the way out. Host
// owns it and the parts; each part has one job and a header of its own.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>

#include "actors/core/replica/replica.hpp"
#include "actors/core/replica/sync_watch.hpp"
#include "actors/core/room/room.hpp"
#include "actors/host/base/federation_clock.hpp"
#include "actors/host/base/outbox.hpp"
#include "actors/host/base/ports.hpp"
#include "actors/host/base/slowed_senders.hpp"
#include "messages/types/protocol/audit.hpp"
#include "messages/types/protocol/wire.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::codec {
struct LocalSummary;
}

namespace vigie::actors {

// Why a centre that is cut off could not open its local room. The texts are stable.
inline constexpr std::string_view local_level_too_low = "level_too_low";
inline constexpr std::string_view local_out_of_federation = "out_of_federation";
inline constexpr std::string_view local_journal_unusable = "journal_unusable";
inline constexpr std::string_view local_disk_stalled = "disk_stalled";

/// What a node shows of its local room: to its clients, in its status and in its metrics.
struct LocalRoomView {
  LocalStatus status;
  std::string_view unavailable;     ///< one of the above, or empty
  std::size_t exams = 0;            ///< that are not handed over yet
  std::size_t stored_messages = 0;  ///< acknowledged HL7 messages that are not replayed yet
  PersonId confirmed_by;
  bool is_frozen = false;    ///< by a quarantine: it only hands over, and is closed until it can
  bool may_deliver = false;  ///< the local room sends its reports
  Millis steady_in = {};     ///< LocalMode::steady_in()
  bool operator==(const LocalRoomView&) const = default;
};

struct Shell {
  Shell(HostSettings wished, const replica::Start& start, room::Room begun, std::uint64_t seed,
        Now now, Ports& out, telemetry::NodeMetrics& counts, AuditRecorder& trail = no_audit());
  Shell(const Shell&) = delete;
  Shell& operator=(const Shell&) = delete;

  /// The replicated one, or before there is any the founding one.
  const Directory& directory() const;
  /// Federation time as this node counts it: it goes on when nothing happens, and without a leader.
  FedTime now(Now now) const { return std::max(room.now(), clock.at(now)); }
  UtcTime utc(Now now) const { return room.state().utc(this->now(now)); }
  /// The time at which a key's dates are judged: `usual`, unless it is an administrator's key that
  /// only a wrong federation time makes invalid. That key must still be able to correct the time.
  UtcTime key_time(const Key* key, UtcTime usual) const;
  /// Whose key it is, good at key_time(). @errors unknown_key: with the reason, if it is its dates.
  Result<const Key*> good_key(const PublicKey& bytes) const;
  /// Of numbers that must never be mistaken for one of an earlier start: replayed entries carry
  /// them. In a folder made anew the starts are counted anew, hence the part that is drawn.
  std::uint64_t first_number() const {
    return (static_cast<std::uint64_t>(settings.boot.value) << 40) + settings.run / 4;
  }
  /// This node's key, as the directory has it.
  void learn_own_key();
  /// Added to timeouts: a commit may wait for the write under way, and then for its own.
  Millis slow_disk_allowance() const { return std::min(syncs.latest(), 10_s) * 2; }
  /// The key has exceeded its budget.
  void note_slowed(Now now, const PublicKey& bytes);
  /// For free text in logs.
  std::string centre_name(SiteId site) const;

  HostSettings settings;
  Ports& ports;
  telemetry::NodeMetrics& metrics;
  AuditRecorder& audit;
  replica::Replica replica;
  room::Room room;
  FederationClock clock;
  KeyId own_key;
  /// UTC for which this node's doors judge keys: of this second, so that all of them say the same.
  UtcTime keys_at;
  UtcTime majority_time;  ///< like `keys_at`, unless most clocks contradict that; see Timekeeping
  replica::LogPosition held;            ///< end of the log at our start
  bool has_served = false;              ///< it has been in service since its start
  bool has_scrubbed = false;            ///< it has checked all stored data since its start
  bool is_snapshot_unreadable = false;  ///< its last snapshot did not load, and was discarded
  bool leads = false;                   ///< and the room has caught up
  replica::SyncWatch syncs;             ///< fed with each write that is posted and confirmed
  LocalRoomView local_room;             ///< the centre's, in both Hosts
  std::function<void(codec::LocalSummary&)> list_local_exams;  ///< empty: there are none
  SlowedSenders slowed{metrics.door};
  PeerLinks links;
  Outbox outbox;
};

/// Names for what a part works on.
class Part {
 public:
  Part(const Part&) = delete;
  Part& operator=(const Part&) = delete;

 protected:
  explicit Part(Shell& shell)
      : shell_(shell),
        settings_(shell.settings),
        ports_(shell.ports),
        metrics_(shell.metrics),
        replica_(shell.replica),
        room_(shell.room),
        outbox_(shell.outbox) {}
  ~Part() = default;

  const Directory& directory() const { return shell_.directory(); }

  Shell& shell_;
  const HostSettings& settings_;
  Ports& ports_;
  telemetry::NodeMetrics& metrics_;
  replica::Replica& replica_;
  room::Room& room_;
  Outbox& outbox_;
};

/// Proposes a command as this node, or refuses it at once: what a feed asks for, or a part.
using Local = std::function<void(Now now, Command command, std::function<void(const Answer&)>)>;

/// Queries and subscriptions that may wait for this node to catch up.
inline constexpr std::size_t deferred_max = 4096;

}  // namespace vigie::actors
