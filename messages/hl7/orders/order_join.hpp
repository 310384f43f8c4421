// How the ORC groups of one message become orders. Internal to the mapping.
#pragma once

#include <vector>

#include "messages/hl7/orders/order.hpp"

namespace vigie::hl7 {

/// Groups with one order number are one order with several studies, or several procedures (two
/// sides are two): then each is an order, and all but the first have a key of their own.
void add_order(std::vector<Order>& orders, Order next);

/// ORC-1 RP ends an order and RO asks for its replacement. Under one number they are a change;
/// otherwise each names the other.
void pair_replacements(std::vector<Order>& orders);

}  // namespace vigie::hl7
