// Time-based one-time passwords (RFC 6238, liboath) with the parameters that every authenticator
// application supports: HMAC-SHA1, six digits, steps of 30 seconds.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "messages/types/base/time.hpp"

namespace vigie::board {

/// 20 random bytes.
std::string make_totp_secret();
/// Base32, as typed into an authenticator.
std::string totp_secret_text(std::string_view secret);
/// The otpauth:// URI that an authenticator reads from a QR code.
std::string totp_uri(std::string_view secret, std::string_view issuer, std::string_view name);

/// The step whose code is `code`, allowing one step of clock drift each way. Spaces in `code` are
/// ignored. Nothing: the code is wrong.
std::optional<std::int64_t> totp_step_of(std::string_view secret, std::string code, UtcTime now);

}  // namespace vigie::board
