// How many exams become ready in each hour of the week, and how much that number varies.
//
// Four weeks give only four counts for each hour. An hour's own mean is therefore blended with the
// pattern of all weekdays, or of the weekend, as far as their difference can be explained by
// chance.
#pragma once

#include <array>
#include <span>

#include "nodes/office/capacity/history.hpp"
#include "nodes/office/capacity/local_clock.hpp"

namespace vigie::capacity {

template <class T>
using ByHour = std::array<T, hours_per_week>;

struct Demand {
  ByHour<double> rate{};            ///< exams an hour
  ByHour<double> relative_error{};  ///< the standard error of `rate`, divided by it
  /// The variance of an hour's count divided by its mean; 1 for Poisson arrivals.
  double dispersion = 1;
  double day_variation = 0;     ///< the standard deviation of a factor common to a whole day
  double volume_variation = 0;  ///< the relative standard error of the total

  double per_week() const;
};

/// @param from, until Whole hours. Exams outside them are ignored.
Demand fit_demand(std::span<const MeasuredExam> exams, UtcTime from, UtcTime until,
                  const LocalClock& clock);

}  // namespace vigie::capacity
