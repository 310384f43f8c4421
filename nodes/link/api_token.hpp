// API tokens: the text from which a program's key is derived. `vigie token create` generates one,
// and a board derives the key from each request, so no token is stored anywhere.
//
// The derivation is one-way. A key that was generated otherwise, such as a person's, has no token.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "nodes/link/curve.hpp"

namespace vigie::link {

/// "vigie_" and 64 random hexadecimal digits.
std::string make_api_token();
/// Nothing: `token` does not have that form.
std::optional<KeyPair> keys_of_api_token(std::string_view token);

}  // namespace vigie::link
