// How many readers each hour of the week needs, if every reader may read every exam.
//
// Searching 168 numbers by simulation would mostly fit noise. The candidates are therefore whole
// weeks, each with the same Erlang C probability of waiting in every hour. They are replayed from
// the leanest on, and each urgency's need is interpolated between the last that fails and the next.
#pragma once

#include <array>
#include <vector>

#include "nodes/office/capacity/model.hpp"
#include "nodes/office/capacity/runs.hpp"

namespace vigie::capacity {

struct Needed {
  struct Hour {
    int readers = 0;        ///< for all urgencies
    int low = 0, high = 0;  ///< at the bounds of the 80 % interval of the hour's arrival rate
    std::array<int, urgency_count> by_urgency{};
  };
  ByHour<Hour> hours;
  bool is_met = true;  ///< false: even the most generous candidate did not suffice
  std::vector<replies::CapacityMiss> missed_hours = {};
};

/// @param week The start of the simulated week, for the agreements and calendars; a whole hour.
/// @param tolerance The share of each urgency's exams that may be Score::delayed.
/// @errors As replay().
Result<Needed> readers_needed(const Directory& directory, const Model& model, UtcTime week,
                              double tolerance, const Effort& effort);

}  // namespace vigie::capacity
