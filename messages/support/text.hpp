// Text helpers that know nothing of the domain. They work on bytes and leave all but ASCII as it
// is.
//
// The module also provides fmt (<fmt/core.h>).
#pragma once

#include <charconv>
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

/// RFC 4648 §4, with padding.
std::string to_base64(std::string_view bytes);
/// Skips spaces and line ends. Returns nothing if the rest is not Base64.
std::optional<std::string> from_base64(std::string_view text);

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_upper(char c) { return c >= 'A' && c <= 'Z'; }
constexpr bool is_lower(char c) { return c >= 'a' && c <= 'z'; }
constexpr bool is_alphanumeric(char c) { return is_digit(c) || is_upper(c) || is_lower(c); }
/// True for an empty text too.
constexpr bool all_digits(std::string_view text) {
  return text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// Returns nothing unless the whole text is a decimal number that fits the type.
template <class Number>
std::optional<Number> parse_number(std::string_view text) {
  Number number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

std::string lower_case(std::string_view text);
std::string upper_case(std::string_view text);
std::string_view trim(std::string_view text, std::string_view blanks = " \t\r\n");

/// The non-empty parts between any of the `separators`.
std::vector<std::string> split(std::string_view text, std::string_view separators);
std::string join(const std::vector<std::string>& parts, std::string_view separator);
/// As join(), without the empty parts.
std::string join_filled(std::vector<std::string> parts, std::string_view separator);

}  // namespace vigie::support
