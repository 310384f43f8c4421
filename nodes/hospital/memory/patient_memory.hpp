// The last stage of planning. It makes the way and the order in which facts arrive irrelevant,
// for feeds and clients alike:
//
//   1. What the message says of its patients is added to their records.
//   2. A new request inherits what is known, and meets a cancellation that has overtaken it.
//   3. The patient's open exams get what has become known through this message.
//
// What is known is the patient's record, laid over the facts of their exams in the room. An exam
// from below level 10 has left no record, and a patient without a number has only one by name.
#pragma once

#include <variant>

#include "nodes/hospital/memory/order_lookups.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

/// Completes the plan's requests in place, and appends optional steps.
void apply_memory(const OrderMatches& orders, const OrderLookups& lookups, Plan& plan);

/// plan(), then apply_memory(). A message that is refused because it cancels an unknown order
/// gives a plan that remembers this, and ends in that refusal.
std::variant<Plan, hl7::Refusal> plan_with_memory(const OrderLookups& lookups,
                                                  const Surroundings& around);

}  // namespace vigie::hospital
