// Converts federation time to UTC. A correction of the clock changes this conversion and no stored
// timestamp, so it leaves every duration as it is (decision 17).
#pragma once

#include <algorithm>
#include <vector>

#include "messages/types/base/time.hpp"

namespace vigie {

/// A correction: the dates of the timestamps from `since` on were moved by `change`.
struct ClockStep {
  FedTime since;
  Millis change;
  bool operator==(const ClockStep&) const = default;
};

/// @param offset UTC minus federation time, after all `steps`.
inline UtcTime date_of(FedTime at, Millis offset, const std::vector<ClockStep>& steps) {
  for (const ClockStep& step : steps) {
    if (at < step.since) offset = offset - step.change;
  }
  return {(at + offset).value};
}

struct TimeScale {
  Millis offset;
  std::vector<ClockStep> steps = {};

  /// An unset time stays unset.
  UtcTime utc(FedTime at) const { return at ? date_of(at, offset, steps) : UtcTime{}; }

  /// The first timestamp that is dated `when` or later.
  FedTime first_at(UtcTime when) const {
    FedTime at{(when - offset).value};
    for (const ClockStep& step : steps) at = at + std::min(step.change, 0_ms);
    while (date_of(at, offset, steps) < when) {
      FedTime next = at + (when - date_of(at, offset, steps));
      for (const ClockStep& step : steps) {
        if (step.since > at) next = std::min(next, step.since);
      }
      at = next;
    }
    return at;
  }
  bool operator==(const TimeScale&) const = default;
};

}  // namespace vigie
