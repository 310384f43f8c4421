#include "messages/support/text.hpp"

#include <sodium.h>

#include <algorithm>

namespace vigie::support {

// libsodium converts in constant time, so secrets may pass through these functions.
std::string to_hex(std::span<const unsigned char> bytes) {
  std::string text(2 * bytes.size(), '0');
  sodium_bin2hex(text.data(), text.size() + 1, bytes.data(), bytes.size());
  return text;
}

std::string to_hex(std::string_view bytes) {
  return to_hex(std::span(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size()));
}

bool from_hex(std::string_view digits, std::span<unsigned char> bytes) {
  if (digits.size() != 2 * bytes.size()) return false;
  return bytes.empty() || sodium_hex2bin(bytes.data(), bytes.size(), digits.data(), digits.size(),
                                         nullptr, nullptr, nullptr) == 0;
}

std::optional<std::string> from_hex(std::string_view digits) {
  std::string bytes(digits.size() / 2, '\0');
  const std::span target(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size());
  if (!from_hex(digits, target)) return std::nullopt;
  return bytes;
}

std::string to_base64(std::string_view bytes) {
  constexpr int variant = sodium_base64_VARIANT_ORIGINAL;
  std::string text(sodium_base64_encoded_len(bytes.size(), variant) - 1, '\0');
  sodium_bin2base64(text.data(), text.size() + 1,
                    reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), variant);
  return text;
}

std::optional<std::string> from_base64(std::string_view text) {
  // libsodium 1.0.18 reads a byte beyond ASCII as "/".
  if (std::ranges::any_of(text, [](unsigned char c) { return c > '~'; })) return std::nullopt;
  std::string digits(text);
  std::erase_if(digits, [](char c) { return c == ' ' || c == '\r' || c == '\n'; });
  if (digits.size() % 4 != 0) return std::nullopt;
  // Hospitals may send stray bits or surplus padding, which libsodium refuses. Zero digits in
  // place of the padding avoid both.
  const std::size_t count = digits.find_last_not_of('=') + 1;
  std::ranges::fill(std::span(digits).subspan(count), 'A');
  std::string bytes(digits.size(), '\0');
  if (sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), digits.data(),
                        digits.size(), nullptr, nullptr, nullptr,
                        sodium_base64_VARIANT_ORIGINAL) != 0) {
    return std::nullopt;
  }
  bytes.resize(count * 3 / 4);
  return bytes;
}

std::string lower_case(std::string_view text) {
  std::string result(text);
  for (char& c : result) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return result;
}

std::string upper_case(std::string_view text) {
  std::string result(text);
  for (char& c : result) {
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  }
  return result;
}

std::string_view trim(std::string_view text, std::string_view blanks) {
  const std::size_t first = text.find_first_not_of(blanks);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

std::vector<std::string> split(std::string_view text, std::string_view separators) {
  std::vector<std::string> parts;
  for (std::size_t start = 0; start < text.size();) {
    const std::size_t end = std::min(text.find_first_of(separators, start), text.size());
    if (end > start) parts.emplace_back(text.substr(start, end - start));
    start = end + 1;
  }
  return parts;
}

std::string join(const std::vector<std::string>& parts, std::string_view separator) {
  std::string text;
  for (const std::string& part : parts) {
    if (&part != parts.data()) text += separator;
    text += part;
  }
  return text;
}

std::string join_filled(std::vector<std::string> parts, std::string_view separator) {
  std::erase(parts, "");
  return join(parts, separator);
}

}  // namespace vigie::support
