// The result of `vigie capacity` in French or English, for a terminal or a workbook.
#pragma once

#include <string>

#include "messages/replies/capacity.hpp"
#include "nodes/office/sheets/table.hpp"

namespace vigie::cli {

/// @param urgency Show the readers needed for this urgency alone; empty: for all.
sheets::Table study_document(const replies::CapacityStudy& study, const std::string& urgency,
                             Language language);
sheets::Table forecast_document(const replies::CapacityForecast& forecast, Language language);
/// @param name hours, nights or urgencies.
sheets::Table plan_table(const replies::CapacityPlan& plan, const std::string& name,
                         Language language);

std::string urgency_code(Urgency urgency);
std::string verdict_text(replies::NightVerdict verdict, Language language);

/// Whether `urgency` is given, and the history of the study has no such exam.
bool lacks_urgency(const replies::CapacityStudy& study, const std::string& urgency);

}  // namespace vigie::cli
