// Runs the whole workflow, from request to delivery, with the default rules and attentive staff,
// and counts the alerts that they get. README.md has the method.
#pragma once

#include "tests/sim/night/alert_counts.hpp"
#include "tests/sim/night/staffing.hpp"

namespace vigie::night {

/// What the reader of a P0 does if the report will not be signed by its target.
enum class VitalHabit : std::uint8_t { sign, first_result, defer };

/// Starts on a Monday, whatever `load.day` is. The ordinary exams do not depend on `load.bursts`.
/// @errors The room has refused a command, or an exam was left unfinished.
Result<AlertCounts> run_week(const LoadOptions& load, const StaffingRule& rule, VitalHabit habit);

}  // namespace vigie::night
