// A cancellation that arrives before its order. The hospital is answered that the order is unknown,
// because no exam was cancelled, and the cancellation is remembered under the order's number.
#pragma once

#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "nodes/hospital/memory/memo_set.hpp"

namespace vigie::hospital {

/// By placer number, then by filler number if the order has one.
std::vector<MemoKey> cancellation_keys(const hl7::Order& order);
void remember_cancellation(MemoSet& memos, const hl7::Order& cancellation);

enum class EarlyCancellation {
  none,      ///< also if it is another patient's, or its sender has ordered again since
  doubtful,  ///< a regulator must decide
  certain    ///< same sender, patient and procedure, and written after the order
};
EarlyCancellation early_cancellation_of(const MemoSet& memos, const hl7::Order& order,
                                        const hl7::TimeReference& time);

}  // namespace vigie::hospital
