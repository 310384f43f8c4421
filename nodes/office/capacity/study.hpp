// One capacity study, from a question and the history to the answer that `vigie capacity` and the
// board show. ops/docs/capacity.md describes the method and its limits.
#pragma once

#include <optional>
#include <string>

#include "messages/replies/capacity.hpp"
#include "nodes/office/capacity/forecast.hpp"
#include "nodes/office/capacity/outlook.hpp"

namespace vigie::capacity {

/// A change to be tried. The default is none.
using Scenario = replies::CapacityScenario;

struct Question {
  static constexpr int days_default_max = 31, days_max = 62;

  int weeks = history_weeks_default;  ///< of history
  std::string zone;                   ///< see LocalClock::make()
  std::string from;                   ///< the first day, as 2027-01-04; empty: days_of_roster()
  int days = 0;                       ///< 0: days_of_roster()
  int tolerance_percent = 10;         ///< of each urgency's exams may be Score::delayed
  Scenario scenario;
  bool operator==(const Question&) const = default;
};

/// Needs no history, so a wrong question is refused before any is fetched.
/// @errors bad_value: names the parameter and what is allowed.
Result<void> check_question(const Directory& directory, const Question& question, UtcTime now);

struct Plan {
  ByHour<double> arrivals{};
  int posts = 0;  ///< of the centres that are open
  Needed needed;
  Outlook outlook;
};

struct Study {
  UtcTime now;
  std::string zone;
  Evidence evidence;
  std::optional<Plan> plan;  ///< nothing unless Evidence::is_enough()
};

/// Takes seconds to minutes, so it must not run on a thread that serves requests.
/// @errors As check_question() and replay(). too_large: the load is too large to be simulated.
Result<Study> run_study(const Directory& directory, const History& history,
                        const Question& question, const Effort& effort);

// Studies and forecasts as `vigie capacity` and the board show them, rounded to tenths.

replies::CapacityStudy study_reply(const Directory& directory, const Question& question,
                                   const Study& study);
replies::CapacityForecast forecast_reply(const Forecast& forecast);

}  // namespace vigie::capacity
