// Message to orders, by tables 1.1 and 1.2 of the interface: ORC-1 and ORC-5 decide, then OBR-4.1,
// never MSH-9 alone; each field is the first non-empty of its places, left to right.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/syntax/feed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/syntax/refusal.hpp"

namespace vigie::hl7 {

/// All orders of a message, or none. Groups with the same key and action are one order with several
/// studies. `today` is only used for the age. At most limits::orders_per_message.
/// @errors a Refusal to be answered AE (build_ack); nothing may be stored.
Checked<std::vector<Order>> map_message(const Message& message, const Feed& feed, Day today);

/// MSH-10, MSH-11 and MSH-12, which any message must have right. nullopt: they are.
std::optional<Refusal> check_header(const Message& message, const Feed& feed);

/// What one field of a request became, and from where ("ORC-2.1"); for `vigie submit --explain`.
/// Values are the hospital's own text: for the operator who holds the file, never for a log.
struct Described {
  std::string field;
  std::string source;  ///< "ORC-2.1", "feed", "-" (nowhere)
  std::string value;
};
std::vector<Described> describe(const Message& message, const Feed& feed, Day today);

/// The name or FINESS number by which the message's first order or patient names its hospital; may
/// be empty. A feed none of whose hospitals answers_to() it maps the message as another hospital's.
std::string hospital_named_in(const Message& message);

}  // namespace vigie::hl7
