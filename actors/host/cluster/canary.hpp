// An order of this centre's own every five minutes, so that somebody notices before a hospital does
// that orders do not come through: by the door, the majority's disks and the room, as any other.
// The room opens and closes it in one entry: nobody is shown it, and it is kept and counted nowhere
// but here.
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
