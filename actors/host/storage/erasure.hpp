// Removes from this node's files what the room says is forgotten
// (actors/core/room/state/forgotten.hpp):
//
//   snapshot -> blank the archive's records -> purge the files -> search index -> note completion
//
// The snapshot comes first, so that no replay recreates a record and the state on disk covers every
// blank. Each step can be repeated: after a crash the node starts over.
#pragma once

#include <optional>

#include "actors/host/base/retention_jobs.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

class Erasure : Part {
 public:
  Erasure(Shell& shell, const Archives& archives) : Part(shell), archives_(archives) {}

  /// Once a second.
  void work(Now now);
  /// The disk thread has done a step.
  void stepped(Now now, ErasureJob job);
  /// The last Forgotten::changed for which no file of this node holds covered data; 0: none.
  LogIndex completed() const { return completed_; }

 private:
  void begin();
  void post(ErasureJob job);
  void complete(const ErasureJob& job);

  const Archives& archives_;
  LogIndex completed_;
  bool is_with_disk_ = false;
  std::optional<ErasureJob> waiting_;  ///< for the purge, or for the search index
  LogIndex failed_;                    ///< the erasure that is tried again at `retry_at_`
  BootTime retry_at_;
};

}  // namespace vigie::actors
