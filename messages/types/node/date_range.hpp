// Selects timestamps by their dates. After the clock was corrected backwards, two separate spans of
// timestamps can have the same dates, so bounds alone are not enough.
#pragma once

#include <algorithm>

#include "messages/types/node/time_scale.hpp"

namespace vigie {

/// The first timestamp from which on all are dated `when` or later.
inline FedTime end_before(const TimeScale& dates, UtcTime when) {
  const auto date = [&](FedTime at) { return date_of(at, dates.offset, dates.steps); };
  FedTime end = dates.first_at(when);
  for (const ClockStep& step : dates.steps) {
    if (date(step.since) >= when) continue;
    FedTime reached = step.since + (when - date(step.since));
    for (const ClockStep& later : dates.steps) {
      if (later.since > step.since) reached = std::min(reached, later.since);
    }
    end = std::max(end, reached);
  }
  return end;
}

struct DateRange {
  TimeScale dates = {};
  UtcTime from = {}, until = {};  ///< 0: no limit; `until` is excluded

  bool contains(FedTime at) const {
    return (!from || dates.utc(at) >= from) && (!until || dates.utc(at) < until);
  }
};

}  // namespace vigie
