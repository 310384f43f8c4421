// An import's plan for a terminal.
#pragma once

#include <string>

#include "nodes/office/tables/import.hpp"

namespace vigie::cli {

/// A line for each warning, problem and change, then a summary. Safe to print.
std::string plan_text(const tables::ImportPlan& plan, Language language);

}  // namespace vigie::cli
