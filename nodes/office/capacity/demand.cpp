#include "nodes/office/capacity/demand.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <vector>

namespace vigie::capacity {
namespace {

struct ObservedHour {
  std::size_t of_week = 0;
  std::int64_t service_day = 0;
  double count = 0;
};

/// A ratio of two sums.
struct Ratio {
  double sum = 0, weight = 0;

  void add(double value, double its_weight = 1) {
    sum += value;
    weight += its_weight;
  }
  double value_or(double fallback) const { return weight > 0 ? sum / weight : fallback; }
};

std::vector<ObservedHour> observed_hours(std::span<const MeasuredExam> exams, UtcTime from,
                                         UtcTime until, const LocalClock& clock) {
  std::vector<ObservedHour> hours;
  for (UtcTime at = from; at < until; at = at + 1_h) {
    hours.push_back({clock.hour_of_week(at), clock.service_day(at)});
  }
  for (const MeasuredExam& exam : exams) {
    if (exam.ready_at < from || exam.ready_at >= until) continue;
    ++hours[static_cast<std::size_t>((exam.ready_at - from).value / (1_h).value)].count;
  }
  return hours;
}

/// Each weekday's level, times the hourly shape of its kind of day.
ByHour<double> pattern_of(const ByHour<Ratio>& own) {
  Ratio overall;
  std::array<Ratio, 24> any_day;
  std::array<std::array<Ratio, 24>, 2> by_kind;
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    for (Ratio* ratio : {&overall, &any_day[hour % 24], &by_kind[is_weekend(hour)][hour % 24]}) {
      ratio->add(own[hour].sum, own[hour].weight);
    }
  }
  ByHour<double> pattern{};
  std::array<Ratio, 7> level;
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    pattern[hour] = by_kind[is_weekend(hour)][hour % 24].value_or(
        any_day[hour % 24].value_or(overall.value_or(0)));
    level[hour / 24].add(own[hour].sum, own[hour].weight * pattern[hour]);
  }
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    pattern[hour] *= level[hour / 24].value_or(1);
  }
  return pattern;
}

/// Pearson's estimate, from the differences between the weeks.
double dispersion_of(const std::vector<ObservedHour>& hours, const ByHour<Ratio>& own) {
  constexpr double degrees_min = 50;
  Ratio pearson;
  for (const ObservedHour& hour : hours) {
    const Ratio& cell = own[hour.of_week];
    const double mean = cell.value_or(0);
    if (mean > 0) pearson.add(std::pow(hour.count - mean, 2) / mean, 1 - 1 / cell.weight);
  }
  return pearson.weight < degrees_min ? 1 : pearson.value_or(1);
}

/// The variance of the daily totals that the hours' own dispersion does not explain.
double day_variance_of(const std::vector<ObservedHour>& hours, const ByHour<double>& pattern,
                       double dispersion, double mean_rate) {
  std::map<std::int64_t, Ratio> days;  // observed and expected
  for (const ObservedHour& hour : hours) {
    days[hour.service_day].add(hour.count, pattern[hour.of_week]);
  }
  if (days.size() < 14) return 0;
  double residuals = 0, expected = 0, squares = 0;
  for (const auto& [day, total] : days) {
    residuals += std::pow(total.sum - total.weight, 2);
    expected += total.weight;
    squares += total.weight * total.weight;
  }
  const auto count = static_cast<double>(days.size());
  residuals *= count / (count - 7);  // seven levels were fitted
  const double scale = squares - mean_rate * expected;
  return scale > 0 ? std::max(0.0, (residuals - dispersion * expected) / scale) : 0;
}

/// The James-Stein weight of each hour's own mean against the pattern.
double own_weight_of(const ByHour<Ratio>& own, const ByHour<double>& pattern, double dispersion) {
  constexpr double free_share = (168.0 - 53) / 168;  // the pattern has 53 parameters
  Ratio misfit;
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    if (own[hour].weight == 0 || pattern[hour] == 0) continue;
    const double difference = own[hour].value_or(0) - pattern[hour];
    misfit.add(own[hour].weight * difference * difference / pattern[hour], free_share);
  }
  return 1 - dispersion / std::max(misfit.value_or(0), dispersion);
}

}  // namespace

double Demand::per_week() const { return std::accumulate(rate.begin(), rate.end(), 0.0); }

Demand fit_demand(std::span<const MeasuredExam> exams, UtcTime from, UtcTime until,
                  const LocalClock& clock) {
  const std::vector<ObservedHour> hours = observed_hours(exams, from, until, clock);
  ByHour<Ratio> own;
  for (const ObservedHour& hour : hours) own[hour.of_week].add(hour.count);
  const ByHour<double> pattern = pattern_of(own);
  Ratio in_service;
  for (const ObservedHour& hour : hours) {
    if (pattern[hour.of_week] > 0) in_service.add(hour.count);
  }
  Demand demand;
  if (in_service.sum == 0) return demand;
  const double mean_rate = in_service.value_or(0), total_dispersion = dispersion_of(hours, own);
  const double day_variance = day_variance_of(hours, pattern, total_dispersion, mean_rate);
  demand.day_variation = std::sqrt(day_variance);
  demand.dispersion = std::max(1.0, total_dispersion - day_variance * mean_rate);
  demand.volume_variation = std::sqrt(demand.dispersion / in_service.sum +
                                      day_variance * 24 / static_cast<double>(hours.size()));
  const double own_weight = own_weight_of(own, pattern, demand.dispersion);
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    const double rate =
        own_weight * own[hour].value_or(pattern[hour]) + (1 - own_weight) * pattern[hour];
    const double share = own_weight + (1 - own_weight) / (is_weekend(hour) ? 2 : 5);
    const double weeks = std::max(own[hour].weight, 1.0);
    demand.rate[hour] = rate;
    if (rate == 0) continue;
    demand.relative_error[hour] =
        std::sqrt((share * demand.dispersion / rate + day_variance) / weeks);
  }
  return demand;
}

}  // namespace vigie::capacity
