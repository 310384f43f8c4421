// An import's plan as the command line prints it with --json, and as the board's API returns it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>

#include "nodes/office/tables/import.hpp"

namespace vigie::tables {

/// Of problems, and of warnings; the rest are counted.
inline constexpr std::size_t problems_listed_max = 5000;

/// @param version Of the directory that the plan was made from.
nlohmann::ordered_json plan_json(const ImportPlan& plan, std::uint32_t version, Language language);

}  // namespace vigie::tables
