#include "messages/hl7/reports/oid.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

#include "messages/hl7/orders/context.hpp"
#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {

bool is_oid(std::string_view text) {
  const auto arcs = split(text, '.', 64);
  return arcs.size() > 1 && text.size() <= 64 &&
         std::all_of(arcs.begin(), arcs.end(), [](std::string_view arc) {
           return arc.find_first_not_of("0123456789") == std::string_view::npos && !arc.empty() &&
                  (arc.size() == 1 || arc[0] != '0');
         });
}

std::string oid_of(std::string_view name) {
  const std::string hash = sha256({name});
  std::array<std::uint32_t, 4> words{};
  for (std::size_t i = 0; i < 16; ++i) {
    words[i / 4] = words[i / 4] << 8 | static_cast<unsigned char>(hash[i]);
  }
  words[1] = (words[1] & 0xFFFF0FFF) | 0x8000;      // version 8: made by a rule of one's own
  words[2] = (words[2] & 0x3FFFFFFF) | 0x80000000;  // variant of RFC 9562
  std::string digits;
  while (std::any_of(words.begin(), words.end(), [](std::uint32_t word) { return word != 0; })) {
    std::uint64_t rest = 0;
    for (std::uint32_t& word : words) {
      rest = rest << 32 | word;
      word = static_cast<std::uint32_t>(rest / 10);
      rest %= 10;
    }
    digits.push_back(static_cast<char>('0' + rest));
  }
  std::reverse(digits.begin(), digits.end());
  return "2.25." + digits;
}

}  // namespace vigie::hl7
