// The result of `vigie capacity` for a terminal.
#pragma once

#include <iosfwd>
#include <string>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// @param study From capacity::study_json(), with `baseline` if it has a scenario.
/// @param urgency Show the readers needed for this urgency alone; empty: for all.
void write_study(std::ostream& out, const Json& study, const std::string& urgency);
/// @param forecast From capacity::forecast_json().
void write_forecast(std::ostream& out, const Json& forecast);

/// Whether `urgency` is given, and the history of the study has no such exam.
bool lacks_urgency(const Json& study, const std::string& urgency);

}  // namespace vigie::cli
