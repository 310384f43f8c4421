// Which peers there are, and which are listened to: one site, one instance, growing boots, a
// version and a level that go together with ours (design D12). What is remembered of them outlives
// this process (design D16).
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
  Millis clock_ahead;       ///< its wall clock before ours, when it last told
  NodeMode mode = NodeMode::starting;
  Level level = level_max;
  BootTime level_received_at;  ///< 0: not since this process began, and its level is a guess
  bool foreign = false;        ///< another process speaks for this site too: it is not listened to
  bool is_copied = false;      ///< of the same data folder: neither process is listened to
  BootTime foreign_seen_at;
  std::string_view logged_as;  ///< quarantine_of() when the foreign process was last logged
  /// It came back with less than it had kept: it is not listened to, until it is taken in anew.
  bool forgot = false;
  bool has_joined = false;  ///< it was heard to be in the life that is remembered of it
  /// When it was last heard after a rejoin that this node has not applied; 0: there is none.
  BootTime rejoin_seen_at;
  PeerMemory memory;
  BootTime boot_seen_at;  ///< when memory.boot was first heard
  Bits128 before;         ///< who spoke for it when the life began that is remembered of it
  BootTime life_began;    ///< here
  InstanceId stranger;    ///< who speaks for it from another generation: the log has said so
  /// The memory before the latest start, until the new process shows that it receives frames.
  std::optional<PeerMemory> displaced;
  std::uint64_t newest_run = 0;  ///< of that start
  std::uint64_t clone_run = 0;   ///< a process that started while the known one kept running
};

/// Why `peer` is not listened to: "duplicate", "forgot", "itself"; empty: it is.
std::string_view quarantine_of(const PeerView& peer);
/// A node whose duplicate has another data folder is still heard, so it must stay in service: as a
/// leader, it would otherwise keep its followers and serve nobody.
bool is_refused(const PeerView& peer);

class Peers : Part {
 public:
  explicit Peers(Shell& shell)
      : Part(shell), federation_hash_(codec::federation_hash(settings_.federation)) {}

  const std::map<SiteId, PeerView>& all() const { return all_; }
  /// nullptr: nobody speaks with that site.
  PeerView* find(SiteId site);
  /// After `site`, in turn; nullptr: there is no other.
  const SiteId* next_after(SiteId site) const;

  /// The federation was recovered without this node, which is to end: it comes back quarantined.
  bool is_superseded(Now now) const {
    return superseded_at_ && now.boot - superseded_at_ >= 1_s;  // the disk has noted it by then
  }
  /// Once a second.
  void watch_leader(Now now);

  /// Who is spoken with follows the members and the directory.
  void follow(Now now);
  /// The members have changed since.
  bool is_outdated() const { return replica_.members_since() != members_since_; }
  /// At the start, after follow(): what was remembered of them.
  void recall();

  /// Notes who speaks for `peer`'s site. Anything but ok: the frame is not listened to.
  Errc admit(Now now, PeerView& peer, const codec::PeerHeader& header);
  /// After admit(), whatever it returned.
  static void note_reception(PeerView& peer, const codec::PeerFrame& frame);
  /// What the replica says, to whoever may hear it.
  void send_raft(std::vector<replica::Message>& messages);
  /// Nobody could be heard: nobody is late.
  void excuse_all(Now now);
  bool is_silent(Now now, const PeerView& peer) const {
    return now.boot - peer.last_contact >= settings_.site_unreachable;
  }
  /// Notes what a peer says of itself.
  static void take_status(Now now, PeerView& peer, codec::SiteStatus status);
  /// What this node says of itself to each, with what it thinks of them.
  void send_status(Now now, const codec::SiteStatus& status);
  void send_status(Now now, SiteId site, codec::SiteStatus status);
  /// The leader refuses this node, or more of the centres that are heard than listen to it: whoever
  /// works here is as cut off as if it had lost them.
  bool refuse_us(Now now) const;
  /// What every member can apply, as far as this node has heard; who has been away for long is
  /// upgraded before it comes back.
  Level common_level(Now now) const;

  /// Once a second: what the peers have on their disks for good. It goes to ours with what is
  /// written anyway; a new start of a peer does not wait for that.
  void remember();
  /// What there is to remember goes with this write.
  void add_to(storage::WriteBatch& batch);

 private:
  bool is_level_with_leader() const;
  std::map<SiteId, PeerMemory> memories() const;
  void keep_memories();
  void begin_life(Now now, PeerView& peer, std::uint16_t generation);
  Errc meet(Now now, PeerView& peer, const codec::PeerHeader& header, Generation theirs);
  Errc refuse_for_good(PeerView& peer, const codec::PeerHeader& header);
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
