// What an ADT message does to one exam of its patient: corrects the identity, moves the exam with
// its stay to another patient, or only adds clinical context.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

/// The request that `exam` is to have; nullopt: the message is not about it. Flag other_patient
/// asks a regulator to decide whose exam it is.
/// @param theirs All exams that the message's numbers found.
std::optional<Request> patient_update(const hl7::Order& order, const Exam& exam,
                                      const std::vector<Exam>& theirs, const Surroundings& around);

/// Likewise of an exam that only had the message's number before a merge: its identity stays.
std::optional<Request> context_update(const hl7::Order& order, const Exam& exam,
                                      const Surroundings& around);

/// The request that `exam` is to have once a person has confirmed its Sealed::proposed.
Request confirmed_identity(const Exam& exam, const Surroundings& around);

/// The number by which the exam is found stays its own while the patient's record has it.
PatientKey key_in_record(const hl7::Order& order, const Exam& exam, std::string_view federation);

}  // namespace vigie::hospital
