// The present queue and readers, from which the next hour is forecast. The reply has only tracking
// data, and names no exam and no reader. ops/docs/capacity.md describes it.
#pragma once

#include <string>

#include "actors/core/room/state.hpp"

namespace vigie::workload {

/// More than a federation reads in an hour. The reply only counts the less urgent ones beyond it.
inline constexpr std::size_t waiting_rows_max = 500;

/// Cost: one pass over the briefs; at most waiting_rows_max exams and the readers' are read.
std::string present_json(const room::State& state, FedTime now);

}  // namespace vigie::workload
