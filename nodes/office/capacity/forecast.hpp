// The next hour, from the present queue and readers, with and without one more reader.
#pragma once

#include <optional>

#include "nodes/office/capacity/model.hpp"
#include "nodes/office/capacity/runs.hpp"

namespace vigie::capacity {

struct Forecast {
  static constexpr Millis span = 1_h;
  static constexpr Millis call_in_time = 15_min;  ///< until the extra reader begins
  static constexpr std::size_t readings_min = 30;

  UtcTime now;
  Evidence evidence;
  std::size_t readers = 0, waiting = 0;
  /// Exams at the end of a long queue that were not replayed. They count only in `waiting`.
  std::size_t omitted = 0;
  /// Nothing with fewer than readings_min in the history.
  std::optional<replies::CapacityOutcomes> outcomes;
};

/// Readers leave at the end of their shift, and those whose shift begins within the hour arrive on
/// time. The extra reader may read every exam. Both outcomes come from the same exams.
/// @errors As replay().
Result<Forecast> forecast_of(const Directory& directory, const Model& model, const Present& present,
                             const Effort& effort);

}  // namespace vigie::capacity
