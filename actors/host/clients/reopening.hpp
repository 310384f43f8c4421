// A closed exam is only in the archives. To reopen it (T29), the entry node adds the record from
// its own disk to the command.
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

  /// @return true: the command waits for the disk. false: it needs no record, or the room will
  /// refuse it.
  bool brings_record(Proposal& proposal, Pending& pending);
  /// Without a record the command is still proposed, and the room refuses it with the reason.
  void read(Now now, const codec::ArchiveChunk& chunk);

 private:
  Archives& archives_;
  Proposals& proposals_;
  std::multimap<ExamId, std::pair<Proposal, Pending>> waiting_;
};

}  // namespace vigie::actors
