// Tracks the other nodes, and decides whose frames are accepted. A site must have one instance, a
// boot count that never falls, and a compatible version and level (D12). Each peer's progress is
// stored, so that its loss of data is detected even after this node restarts (D16).
#pragma once

#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "actors/host/base/peer_memory.hpp"
#include "actors/host/base/shell.hpp"

namespace vigie::actors {

struct PeerView {
  BootTime last_contact;
  std::optional<codec::SiteStatus> status;
  BootTime status_at;
  BootTime status_elapsed;  ///< Now::elapsed() at status_at
  Millis clock_ahead;       ///< of this node's wall clock, at its last status
  NodeMode mode = NodeMode::starting;
  Level level = level_max;
  BootTime level_received_at;  ///< 0: not since this process began, and its level is a guess
  bool foreign = false;        ///< a second process claims this site, and is ignored
  bool is_copied = false;      ///< of the same data folder: both processes are ignored
  BootTime foreign_seen_at;
  std::string_view logged_as;  ///< quarantine_of() when the foreign process was last logged
  /// It restarted without data that it had stored, and is ignored until it rejoins.
  bool forgot = false;
  bool has_joined = false;  ///< it was heard in the generation that `memory` has
  /// When it was last heard after a rejoin that this node has not applied; 0: there is none.
  BootTime rejoin_seen_at;
  PeerMemory memory;
  BootTime boot_seen_at;  ///< when memory.boot was first heard
  Bits128 before;         ///< its instance before that generation
  BootTime life_began;    ///< when this node learnt of that generation
  InstanceId stranger;    ///< an instance of another generation, already logged
  BootCount older_boot;   ///< a start with a release that is too old, already logged
  /// The memory before the latest start, until the new process shows that it receives frames.
  std::optional<PeerMemory> displaced;
  std::uint64_t newest_run = 0;  ///< of that start
  std::uint64_t clone_run = 0;   ///< a process that started while the known one kept running
};

/// Why `peer` is quarantined: "duplicate", "forgot" or "itself"; empty: it is not.
std::string_view quarantine_of(const PeerView& peer);
/// A node whose duplicate has another data folder is still heard, so it must stay in service: as a
/// leader, it would otherwise keep its followers and serve nobody.
bool is_refused(const PeerView& peer);

class Peers : Part {
 public:
  explicit Peers(Shell& shell)
      : Part(shell), federation_hash_(codec::federation_hash(settings_.federation)) {}

  const std::map<SiteId, PeerView>& all() const { return all_; }
  /// nullptr: that site is not a peer.
  PeerView* find(SiteId site);
  /// After `site`, in turn; nullptr: there is no other.
  const SiteId* next_after(SiteId site) const;

  /// The federation was recovered without this node, which must exit and restart quarantined.
  bool is_superseded(Now now) const {
    return superseded_at_ && now.boot - superseded_at_ >= 1_s;  // the disk has noted it by then
  }
  /// Once a second.
  void watch_leader(Now now);

  /// This node leads, or has applied what its leader last reported as committed.
  bool is_caught_up() const;
  /// Updates the set of peers from the members and the directory.
  void follow(Now now);
  /// The members have changed since follow().
  bool is_outdated() const { return replica_.members_since() != members_since_; }
  /// At the start, after follow(): loads the stored state of each peer.
  void recall();

  /// Checks and records which process sent the frame. Anything but ok: the frame must be dropped.
  Errc admit(Now now, PeerView& peer, const codec::PeerHeader& header);
  /// After admit(), whatever it returned.
  static void note_reception(PeerView& peer, const codec::PeerFrame& frame);
  /// Sends the replica's messages to the peers that may receive them.
  void send_raft(std::vector<replica::Message>& messages);
  /// Restarts every peer's timeout, after a time in which this node could not receive.
  void excuse_all(Now now);
  bool is_silent(Now now, const PeerView& peer) const {
    return now.boot - peer.last_contact >= settings_.site_unreachable;
  }
  static void take_status(Now now, PeerView& peer, codec::SiteStatus status);
  /// Sends each peer this node's status, with its verdict on that peer.
  void send_status(Now now, const codec::SiteStatus& status);
  void send_status(Now now, SiteId site, codec::SiteStatus status);
  /// The leader, or most of the peers that are heard, refuse this node. Its users are then cut off.
  bool refuse_us(Now now) const;
  /// The highest level that all peers are known to support. A peer that has been silent for a
  /// minute does not count, and must be upgraded before it returns.
  Level common_level(Now now) const;

  /// Once a second: records the peers' durable progress, which is stored with the next write. A
  /// peer's restart is stored at once.
  void remember();
  /// Adds the peers' state to this write, if it has changed.
  void add_to(storage::WriteBatch& batch);

 private:
  std::map<SiteId, PeerMemory> memories() const;
  void keep_memories();
  void begin_life(Now now, PeerView& peer, std::uint16_t generation);
  Errc meet(Now now, PeerView& peer, const codec::PeerHeader& header, Generation theirs);
  Errc refuse_for_good(PeerView& peer, const codec::PeerHeader& header);
  static Errc refuse_older(PeerView& peer, const codec::PeerHeader& header);
  void reinstate(Now now, PeerView& peer, const codec::PeerHeader& header);
  Errc recognise(Now now, PeerView& peer, const codec::PeerHeader& header);
  Errc two_speak(Now now, PeerView& peer, const codec::PeerHeader& header);

  const std::uint64_t federation_hash_;
  std::map<SiteId, PeerView> all_;
  std::map<SiteId, PeerMemory> gone_;  ///< of sites that are no peers now, should they come back
  bool memory_due_ = false;
  bool has_caught_up_ = false;  ///< since this start; until then the members may be old ones
  BootTime led_at_;             ///< when there was a leader last, or this process began
  BootTime superseded_at_;
  LogIndex members_since_;  ///< of the members whom all_ follows
};

/// How long a site shows as quarantined after another instance spoke for it.
inline constexpr Millis foreign_shown = 5_s;

}  // namespace vigie::actors
