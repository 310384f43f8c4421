// Equal index, equal digest (invariant I5): Checkpoint entries, and what follows when nodes differ.
//
// The leader states its digest; a node that has another one says so, by a Checkpoint of its own,
// and then everybody does, once per index. All of it is in the log, so each node counts the same
// opinions: one that finds a majority of the voters agreed on another digest than its own stops,
// leader or not. While no majority speaks against it, it goes on by the log, which is the
// authority.
#pragma once

#include <map>

#include "actors/host/base/halting.hpp"
#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class Checkpoints : Part {
 public:
  Checkpoints(Shell& shell, Halting& halting, Proposals& proposals)
      : Part(shell), halting_(halting), proposals_(proposals) {}

  /// Before the entry that brings it is applied. @param by The node that says so.
  void check(Now now, const LogEntry& entry, SiteId by, const Checkpoint& checkpoint);
  /// After each entry: some are remembered, and a leader states them.
  void applied(Now now, LogIndex index);
  /// By a leader, when nothing is under way.
  void propose(Now now);

 private:
  void keep(LogIndex index);
  void stop_if_outvoted(LogIndex index, const Bits128& ours);

  Halting& halting_;
  Proposals& proposals_;
  std::map<LogIndex, Bits128> recent_digests_;              ///< our digests, lately
  std::map<LogIndex, std::map<SiteId, Bits128>> opinions_;  ///< what nodes said in the log
  LogIndex spoken_at_;     ///< the last index where this node told that it differs
  LogIndex checkpointed_;  ///< room's index when the last Checkpoint was applied
};

/// Interval of Checkpoint entries.
inline constexpr std::uint64_t checkpoint_interval = 8000;

}  // namespace vigie::actors
