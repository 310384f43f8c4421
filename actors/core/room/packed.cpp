#include "actors/core/room/packed.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>

namespace vigie::room {
namespace {

constexpr std::size_t word = 8;

/// Without a branch: where the zeros are, no processor foresees. @return The end of what it wrote.
char* squeeze_word(const char* from, char* to) {
  char* const mask_at = to++;
  unsigned mask = 0;
#pragma GCC unroll 8
  for (std::size_t i = 0; i < word; ++i) {
    const char byte = from[i];
    const unsigned is_there = byte != 0;
    *to = byte;
    to += is_there;
    mask |= is_there << i;
  }
  *mask_at = static_cast<char>(mask);
  return to;
}

}  // namespace

// u32 size, then for each word its mask and what is not 0 of it.
Squeezed squeezed(std::string_view bytes) {
  thread_local std::string out;  // the result has no room to grow
  const auto size = static_cast<std::uint32_t>(bytes.size());
  out.resize(std::max(out.size(), sizeof size + (size / word + 1) * (word + 1)));
  std::memcpy(out.data(), &size, sizeof size);
  char* to = out.data() + sizeof size;
  for (; bytes.size() >= word; bytes.remove_prefix(word)) to = squeeze_word(bytes.data(), to);
  std::array<char, word> rest{};
  if (bytes.copy(rest.data(), word) > 0) to = squeeze_word(rest.data(), to);
  auto kept = std::make_unique_for_overwrite<char[]>(static_cast<std::size_t>(to - out.data()));
  std::copy(out.data(), to, kept.get());
  return kept;
}

std::string unsqueezed(const Squeezed& squeezed) {
  std::uint32_t size = 0;
  std::memcpy(&size, squeezed.get(), sizeof size);
  std::string bytes(size, '\0');
  const char* from = squeezed.get() + sizeof size;
  for (std::size_t at = 0; at < size; at += word) {
    auto mask = static_cast<std::uint8_t>(*from++);
    if (mask == 0xff) {
      std::memcpy(bytes.data() + at, from, word);
      from += word;
      continue;
    }
    for (; mask != 0; mask = static_cast<std::uint8_t>(mask & (mask - 1))) {
      bytes[at + static_cast<std::size_t>(std::countr_zero(mask))] = *from++;
    }
  }
  return bytes;
}

}  // namespace vigie::room
