// The result of `vigie capacity` for a terminal.
#pragma once

#include <iosfwd>
#include <string>

#include "messages/replies/capacity.hpp"

namespace vigie::cli {

/// @param urgency Show the readers needed for this urgency alone; empty: for all.
void write_study(std::ostream& out, const replies::CapacityStudy& study,
                 const std::string& urgency);
void write_forecast(std::ostream& out, const replies::CapacityForecast& forecast);

/// Whether `urgency` is given, and the history of the study has no such exam.
bool lacks_urgency(const replies::CapacityStudy& study, const std::string& urgency);

}  // namespace vigie::cli
