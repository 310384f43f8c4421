// Is this node's disk too slow to lead with (faults F6)? Fed with every write that is posted and
// confirmed; says yes once writes have taken too long for ten seconds on end, and no again only
// after a minute without one that did, so that leadership does not go to and fro.
//
// Pure: it looks at no clock. One second is judged after the other: by the writes that ended in it
// (the 99th percentile) and by the oldest that has not. A second in which nothing was written says
// nothing.
#pragma once

#include <cstdint>
#include <deque>

#include "messages/types/base/time.hpp"

namespace vigie::replica {

class SyncWatch {
 public:
  /// A write waits for the disk from now on. Numbers grow.
  void posted(BootTime now, std::uint64_t write_no);
  /// All writes up to `write_no` are synced.
  void done(BootTime now, std::uint64_t write_no);
  /// Closes the seconds that are over; call it about once a second. @return true: it should not
  /// lead.
  bool is_slow(BootTime now);
  /// As of the last is_slow(): the disk has remained slow, so its centre should not serve from it.
  /// This begins later and ends sooner than is_slow(). When all disks slow down and recover
  /// together, each node therefore knows of the others for as long as its own is stalled.
  bool is_stalled() const;
  /// Likewise: a write has waited longer than any on a merely slow disk would.
  bool is_hung() const;
  /// How long the last completed write took, including its wait for earlier ones.
  Millis latest() const { return latest_; }

 private:
  struct Waiting {
    std::uint64_t write_no = 0;
    BootTime since;
  };
  void judge(BootTime now);

  std::deque<Waiting> waiting_;
  std::uint64_t ended_ = 0;  ///< since the last judgement
  std::uint64_t late_ = 0;   ///< of them, those that took too long
  Millis latest_;
  BootTime judged_at_;
  BootTime slow_since_;   ///< 0: it is not, at the moment
  BootTime slow_at_;      ///< last seen so
  BootTime declared_at_;  ///< when is_slow() became true; 0: it is false
  BootTime stalled_at_;   ///< when it was last seen stalled
};

/// A write takes too long beyond this.
inline constexpr Millis sync_max = 1_s;
/// So long on end.
inline constexpr Millis slow_span = 10_s;
/// And for so long it is not to lead, after the last that took too long.
inline constexpr Millis slow_shown = 60_s;
/// A disk has stalled if it is still slow this long after it was declared so.
inline constexpr Millis stall_after = 5_s;
/// A stall ends this long after the last slow write.
inline constexpr Millis stall_shown = 20_s;
/// Twice the slowest write for which timeouts allow: a write also waits for the one before it.
inline constexpr Millis hung_after = 20_s;

}  // namespace vigie::replica
