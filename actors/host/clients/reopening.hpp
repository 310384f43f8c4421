// A closed exam that is to be opened once more (T29) is in no room, only in the archives: the node
// whose client asks adds the record to the command, from its own disk.
#pragma once

#include <map>
#include <utility>

#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

class Reopening : Part {
 public:
  Reopening(Shell& shell, Archives& archives, Proposals& proposals)
      : Part(shell), archives_(archives), proposals_(proposals) {}

  /// @return true: the command waits for the disk. False: there is nothing to bring, or nobody who
  /// might ask for it: the room says so.
  bool brings_record(Proposal& proposal, Pending& pending);
  /// One that cannot be had is asked for all the same: the room says so to whoever asks.
  void read(Now now, const codec::ArchiveChunk& chunk);

 private:
  Archives& archives_;
  Proposals& proposals_;
  std::multimap<ExamId, std::pair<Proposal, Pending>> waiting_;
};

}  // namespace vigie::actors
