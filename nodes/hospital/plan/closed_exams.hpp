// Compares a change or a status with an exam that has left the room. The archived exam cannot be
// changed, so a contradiction becomes an announced exam with a regulator's task. A part of plan().
#pragma once

#include <cstddef>

#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_matches.hpp"
#include "nodes/hospital/plan/order_requests.hpp"

namespace vigie::hospital {

/// Plans order `i` if it contradicts a closed exam, or only repeats it.
/// @return false: it does neither, and nothing was planned.
bool plan_closed_exam(const OrderMatches& orders, std::size_t i, const OrderRequests& requests,
                      ExamChanges& changes);

}  // namespace vigie::hospital
