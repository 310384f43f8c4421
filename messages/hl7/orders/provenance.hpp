// Remembers which of a hospital's systems has said what about an exam.
//
// Each system has its own clock and its own copy of the order. So a message is only older than the
// earlier messages of its own sender, and a system that has not heard of a correction goes on
// repeating the former value: an echo.
#pragma once

#include <string_view>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

Digest digest_of(std::string_view text);
Digest sender_of(const Order& order);

/// For a payload that has none stored, all its times are those of the system that ordered.
Provenance provenance_of(const Sealed& known);

Lateness lateness_of(const Order& order, const Sealed& known, const TimeReference& time);
/// The order's sender is the one that last stated or cancelled the order.
bool is_last_sender(const Order& order, const Sealed& known);
/// The order is not newer than its sender's last version, and another version has followed it.
bool is_superseded_version(const Order& order, const Sealed& known, const TimeReference& time);
/// This very message has been merged before.
bool is_merged_message(const Order& order, const Sealed& known);

/// `said` has a side, modality, body part or injection that another system has corrected, or it is
/// a new order that another system's change has overtaken.
bool echoes_procedure(const Order& order, const Sealed& known, const Sealed& incoming);
/// A side that was replaced without the order's sender having agreed since.
Side overruled_side(const Order& order, const Sealed& known);
/// Removes the echoes of a question, a phone number, a creatinine and a pregnancy status. The list
/// of changes shows them already. One that brings a hazard back stays.
void drop_echoes(const Order& order, const Sealed& known, Sealed& incoming);

/// Records in `merged` that `said`, of `order`, has been merged into `known`.
void record_message(const Order& order, const Sealed& known, const Sealed& incoming, Lateness late,
                    Sealed& merged);

}  // namespace vigie::hl7
