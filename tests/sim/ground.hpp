// What a simulated process needs of its centre.
#pragma once

#include <functional>

#include "actors/host/host.hpp"
#include "tests/sim/world.hpp"

namespace vigie::sim {

class Ground {
 public:
  virtual ~Ground() = default;
  virtual actors::Now clocks() const = 0;
  virtual void arm(BootTime due) = 0;
  /// Runs `step` at `when`, or at the end of a pause, and then lets the actors act. Does nothing if
  /// the process has ended by then.
  virtual void later(Time when, std::function<void()> step) = 0;
};

}  // namespace vigie::sim
