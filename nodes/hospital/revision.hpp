// Merges a later version of an order into the request that the waiting room holds. The room
// replaces an exam's whole payload, so every sender of a change must merge first.
#pragma once

#include <string>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

/// In which respects `order` is older than the messages that `known` already holds.
hl7::Lateness lateness_of(const hl7::Order& order, const Request& known,
                          const hl7::TimeReference& time);

/// `said` merged into `known`. Side, procedure, modality and region differ from `known` only where
/// the hospital has changed them: after the protocol, each difference must be acknowledged.
Request revised(const Request& known, Request said, hl7::Lateness late);

/// `known` as an amendment that changes nothing, for the caller to edit.
Request restated(const Exam& exam, Request known);

}  // namespace vigie::hospital
