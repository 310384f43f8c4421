// Messages that refer to an order without restating it: a status, hold, release or cancellation.
// They often carry the order's original OBR, even if it has been changed since.
#pragma once

#include <string>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

/// `said`, of `notice`, describes another side or procedure than `known` has.
bool contradicts_order(const hl7::Order& notice, const Request& known, const Request& said);

/// `said` with any question that would replace one of `known` shown beside it instead.
std::string with_question_aside(const std::string& known, const std::string& said);

/// The bilateral exam that has already lost the side that `cancel` names; nullptr: none.
const Exam* exam_without_side(const hl7::Order& cancel, const std::vector<Exam>& exams);

}  // namespace vigie::hospital
