// An order that is not applied to the exam with its number goes to a person, if it would have
// stopped someone. A part of plan().
#pragma once

#include <cstddef>
#include <variant>

#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_matches.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

/// The refusal, after a note on each exam that the message would have stopped.
std::variant<Plan, hl7::Refusal> plan_refusal(const OrderMatches& orders, hl7::Refusal refusal);

/// False for the status of a plain film or an ultrasound: a prescription often includes these, and
/// the hospital reads them itself.
bool may_mean_candidates(const hl7::Order& order);
/// A change or a status that names another patient or modality, or fits several procedures, becomes
/// an exam of its own. This stops the exams that it may have meant.
void warn_bypassed_exams(const OrderMatches& orders, std::size_t i, ExamChanges& changes);

/// Cancelled at its hospital's request, or refused by a regulator.
bool was_not_to_be_done(const Exam& exam);
/// Adds a note to `request`, which `order` creates in the place of an exam that is over.
void warn_of_ended_exam(const hl7::Order& order, const Exam& ended, Request& request);

}  // namespace vigie::hospital
