// What an ADT message says beyond its PID: which event it is, the patient's prior numbers, the stay
// that moves, and its clinical context. Internal to the mapping.
#pragma once

#include <string_view>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/group.hpp"

namespace vigie::hl7 {

/// Sets action, numbers and moved stay of `order`, whose patient number and time are set, and the
/// context and times of `sealed`, whose PID is set.
void read_patient_event(const Group& group, std::string_view trigger, Sealed& sealed, Order& order);

}  // namespace vigie::hl7
