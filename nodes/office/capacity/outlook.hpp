// The service that a schedule is expected to give: overall, by urgency and night by night.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "nodes/office/capacity/needed.hpp"
#include "nodes/office/capacity/schedule.hpp"

namespace vigie::capacity {

struct Night {
  using Verdict = replies::NightVerdict;

  std::int64_t day = 0;  ///< on whose evening it begins
  Verdict verdict = Verdict::sufficient;
  Service service;
  /// With the largest share of delayed exams; nothing if each has too few exams to tell.
  std::optional<Urgency> worst_urgency;
  Range worst_delayed_percent;
  int readers_min = 0, readers_max = 0;
  double missing_reader_hours = 0;  ///< against Needed
  /// The local hour that lacks most readers; nothing if none lacks any.
  std::optional<int> shortest_hour;
};

struct Outlook {
  Days days;
  bool follows_roster = false;
  /// The roster's last night, if that is after `days`.
  std::optional<std::int64_t> roster_continues_to;
  std::size_t runs = 0;
  Service all;
  std::array<Service, urgency_count> by_urgency;
  std::vector<Night> nights;
  ByHour<std::optional<double>> staffed;  ///< the mean number of readers; nothing: not simulated
};

/// A night is understaffed if more than `tolerance` of one urgency's exams are delayed, beyond the
/// simulation's own error; if most P0 and P1 exams of one hour are; or if it has no reader while
/// exams are expected. It is borderline if the tolerance is within that error. Nights are
/// not judged if none of them has a shift, since the simulated readers are then only assumed.
/// @errors As replay().
Result<Outlook> outlook_of(const Directory& directory, const Model& model, const Schedule& schedule,
                           const Needed& needed, double tolerance, const Effort& effort);

}  // namespace vigie::capacity
