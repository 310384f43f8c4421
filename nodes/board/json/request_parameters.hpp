// Parsers for the untrusted values in a request.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// `otherwise` where it is no number.
std::size_t number_in(const std::string& text, std::size_t otherwise);
/// 0 unless `value` is a whole number of 32 bits.
std::uint32_t id_in(const Json& value);
/// Empty if the member is missing or not a string.
std::string string_member(const Json& object, const char* name);
/// Discarded unless it is JSON within the limits of replies::parse_untrusted().
Json json_in(std::string_view text);

}  // namespace vigie::board
