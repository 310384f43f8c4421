// Text helpers that know nothing of the domain. They work on bytes and leave all but ASCII as it
// is.
//
// The module also provides fmt (<fmt/core.h>). The SDK's modules must not call it, because programs
// that use the SDK do not link it.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace vigie::support {

/// Two lower-case digits for each byte.
std::string to_hex(std::string_view bytes);
std::string to_hex(std::span<const unsigned char> bytes);
/// Accepts both letter cases. Returns nothing for an odd length or any other character.
std::optional<std::string> from_hex(std::string_view digits);
/// Fills `bytes`. Returns false unless the digits are valid and have exactly that size.
bool from_hex(std::string_view digits, std::span<unsigned char> bytes);

std::string lower_case(std::string_view text);
std::string upper_case(std::string_view text);
std::string_view trim(std::string_view text, std::string_view blanks = " \t\r\n");

/// The non-empty parts between any of the `separators`.
std::vector<std::string> split(std::string_view text, std::string_view separators);
std::string join(const std::vector<std::string>& parts, std::string_view separator);
/// As join(), without the empty parts.
std::string join_filled(std::vector<std::string> parts, std::string_view separator);

}  // namespace vigie::support
