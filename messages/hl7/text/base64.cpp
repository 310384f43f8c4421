#include "messages/hl7/text/base64.hpp"

#include <cstdint>

namespace vigie::hl7 {
namespace {

constexpr std::string_view base64_signs =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

}  // namespace

std::string to_base64(std::string_view bytes) {
  std::string out;
  for (std::size_t i = 0; i < bytes.size(); i += 3) {
    const auto byte = [&](std::size_t at) -> std::uint32_t {
      return at < bytes.size() ? static_cast<unsigned char>(bytes[at]) : 0u;
    };
    const std::uint32_t bits = (byte(i) << 16) | (byte(i + 1) << 8) | byte(i + 2);
    out.push_back(base64_signs[bits >> 18]);
    out.push_back(base64_signs[(bits >> 12) & 63]);
    out.push_back(i + 1 < bytes.size() ? base64_signs[(bits >> 6) & 63] : '=');
    out.push_back(i + 2 < bytes.size() ? base64_signs[bits & 63] : '=');
  }
  return out;
}

std::optional<std::string> from_base64(std::string_view text) {
  std::string out;
  out.reserve(text.size() / 4 * 3);
  std::uint32_t bits = 0;
  int count = 0;
  std::size_t signs = 0;
  bool padded = false;
  for (const char c : text) {
    if (c == '\r' || c == '\n' || c == ' ') {
      continue;
    }
    ++signs;
    if (c == '=') {
      padded = true;
      continue;
    }
    const std::size_t value = base64_signs.find(c);
    if (value == std::string_view::npos || padded) {
      return std::nullopt;
    }
    bits = (bits << 6) | static_cast<std::uint32_t>(value);
    count += 6;
    if (count >= 8) {
      count -= 8;
      out.push_back(static_cast<char>((bits >> count) & 0xFF));
    }
  }
  return signs % 4 == 0 ? std::optional(std::move(out)) : std::nullopt;
}

}  // namespace vigie::hl7
