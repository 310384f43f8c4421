// The service that a schedule is expected to give: overall, by urgency and night by night.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "nodes/office/capacity/needed.hpp"
#include "nodes/office/capacity/schedule.hpp"

namespace vigie::capacity {

using Night = replies::CapacityNight;
using replies::NightVerdict;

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
