// The parser for JSON from clients and other systems. Json::parse() takes quadratic time for a wide
// or deep object, and accepts a depth at which copying the value overflows the stack.
#pragma once

#include <cstddef>
#include <string_view>

#include "messages/replies/reply.hpp"

namespace vigie::replies {

/// Takes linear time. The result is discarded if `text` is not JSON, exceeds a limit or has more
/// than a million values at under 8 bytes each. Of a repeated key, the last value counts.
/// @param keys_max Of one object. Each lookup or insertion in the result scans them all.
Json parse_untrusted(std::string_view text, std::size_t keys_max = 256, std::size_t depth_max = 32);

}  // namespace vigie::replies
