// A message about a known exam as the request that the room is to hold afterwards.
#pragma once

#include <string>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

/// How `order` stands to the messages that `known` holds already.
hl7::Lateness lateness_of(const hl7::Order& order, const Request& known,
                          const hl7::TimeReference& time);

/// `said` laid over `known`. Side, procedure, modality and region differ from `known` only where
/// the hospital has changed them: after the protocol, each difference must be acknowledged.
Request revised(const Request& known, Request said, hl7::Lateness late);

/// `known` as a change that changes nothing, to be edited.
Request restated(const Exam& exam, Request known);

}  // namespace vigie::hospital
