// Clinical context that goes from one order of a patient to another.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

/// A payload with only the allergies, implants and precautions of `sealed`; empty if it has none.
std::string patient_hazards(const std::string& sealed);

/// The other open exams of the order's patient at its hospital.
/// @param own The exam that the order is about; may be null.
std::vector<const Exam*> other_open_exams(const Looked& looked, const Exam* own);

/// `sealed`, of a new request, with the hazards that the patient's open exams and the other orders
/// of the message have.
std::string with_known_hazards(std::string sealed, const Looked& looked, const Exam* own,
                               const std::vector<Looked>& message);

/// `newer` with all that the order before it said of the patient: safety items as they are, the
/// others under a label that ends in `origin`.
std::string with_context_of(const std::string& before, const std::string& newer,
                            std::string_view origin);

}  // namespace vigie::hospital
