// The board's event loop: descriptors, timers and work posted by other threads. Slow computations
// and disk access run elsewhere (worker.hpp).
#pragma once

#include <functional>
#include <memory>

#include "messages/types/base/time.hpp"

namespace vigie::board {

/// Dropped: it is no longer waited for.
using Waiting = std::shared_ptr<void>;

class Loop {
 public:
  virtual ~Loop() = default;
  /// Any thread. In order.
  virtual void post(std::function<void()> work) = 0;
  /// Once, after `delay`.
  [[nodiscard]] virtual Waiting after(Millis delay, std::function<void()> work) = 0;
  /// Each time that `descriptor` has become readable. It stays its owner's, who may close it.
  [[nodiscard]] virtual Waiting watch(int descriptor, std::function<void()> work) = 0;
};

}  // namespace vigie::board
