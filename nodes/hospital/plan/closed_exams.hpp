// Messages about an exam that has left the room. A change or status that contradicts it becomes an
// announced exam with a regulator's task. A merge or move of its patient reopens it.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "nodes/hospital/archive_reader.hpp"
#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_matches.hpp"
#include "nodes/hospital/plan/order_requests.hpp"

namespace vigie::hospital {

/// Plans order `i` if it contradicts a closed exam, or only repeats it.
/// @return false: it does neither, and nothing was planned.
bool plan_closed_exam(const OrderMatches& orders, std::size_t i, const OrderRequests& requests,
                      ExamChanges& changes);

/// Adds what finds the closed exams that `order` may take: nothing, unless it is a merge or a move.
void add_former_patients(const hl7::Order& order, std::string_view federation, FormerPatients& out);
/// nullopt: the exam stays with its patient.
std::optional<AmendClosed> plan_refiling(hl7::Order order, const room::ClosedExams::One& closed,
                                         const Surroundings& around);

}  // namespace vigie::hospital
