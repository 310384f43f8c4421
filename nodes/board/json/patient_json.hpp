// Decodes an order's patient payload into JSON.
#pragma once

#include <string>
#include <string_view>

#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// Signs that are none become U+FFFD: JSON has no others.
std::string clean(const std::string& text);
/// Opened. Of what cannot be opened an empty object.
Json payload_json(std::string_view sealed);
/// Replaces each string under the key `sealed`, at any depth, with its payload_json().
void open_payloads(Json& reply);

}  // namespace vigie::board
