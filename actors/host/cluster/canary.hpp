// Each centre submits a synthetic exam every five minutes, so that monitoring notices a failure
// before a hospital does. It passes the entry node, a quorum's disks and the room like any order.
// The room opens and closes it in one entry, so no screen shows it and no archive has it.
#pragma once

#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class Canary : Part {
 public:
  Canary(Shell& shell, Local local) : Part(shell), local_(std::move(local)) {}

  /// Once a second.
  void work(Now now);

 private:
  const Establishment* hospital() const;
  void send(Now now, const Establishment& from);

  Local local_;
  BootTime due_;  ///< 0: not known yet
};

}  // namespace vigie::actors
