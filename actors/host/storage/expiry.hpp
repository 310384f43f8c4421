// The retention period (the rule `keep_closed`). Once a day the leader finds the index up to which
// every archived exam has outlived it, and proposes to forget those. Without a period, it
// does nothing.
#pragma once

#include <cstdint>

#include "actors/host/base/retention_jobs.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/timekeeping.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

class Expiry : Part {
 public:
  Expiry(Shell& shell, const Timekeeping& timekeeping, Archives& archives, Local local)
      : Part(shell), timekeeping_(timekeeping), archives_(archives), local_(std::move(local)) {}

  /// Once a second.
  void work(Now now);
  /// The disk thread has read a slice.
  void scanned(Now now, ExpiryScan scan);

 private:
  const Timekeeping& timekeeping_;
  Archives& archives_;
  Local local_;
  bool is_scanning_ = false;
  std::uint32_t keep_days_ = 0;  ///< of the last scan; another period starts one at once
  BootTime next_at_;
};

}  // namespace vigie::actors
