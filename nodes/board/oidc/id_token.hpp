// Validation of an ID token (OpenID Connect Core 1.0, section 3.1.3.7). No I/O: the provider's keys
// and the time are arguments.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "config/settings/board_file.hpp"
#include "messages/types/base/result.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// How far the provider's clock may differ from the board's.
inline constexpr Millis oidc_clock_skew{60'000};

/// True if the member is `value`, or an array that contains it.
bool has_value(const Json& object, const char* name, const std::string& value);

/// The claims of a token that is signed with RS256 by a key of at least 2,048 bits in `key_set`.
/// @param key_set The provider's JWKS document.
/// @errors unauthorised: `what` begins with the part at fault.
Result<Json> verified_claims(std::string_view token, const Json& key_set);

struct ExpectedClaims {
  std::string nonce;
  UtcTime begun;  ///< the person must have authenticated since
};

/// @errors not_eligible: the assurance level is too low. unauthorised: any other refusal. `what`
///   begins with the claim at fault.
Result<void> check_claims(const Json& claims, const settings::OidcSettings& settings,
                          const ExpectedClaims& expected, UtcTime now);

/// True if the scope and the claim are those that only Pro Santé Connect has.
bool is_pro_sante_connect(const settings::OidcSettings& settings);

/// The RPPS number in the claims of an ID token or of a UserInfo reply.
std::optional<std::string> rpps_in(const Json& claims, const settings::OidcSettings& settings);

}  // namespace vigie::board
