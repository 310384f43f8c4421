#include "actors/core/room/packed.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>

namespace vigie::room {
namespace {

constexpr std::size_t word = 8, line = 8 * word;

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

char* squeeze_line(const char* from, char* to) {
  char* const mask_at = to++;
  unsigned mask = 0;
  for (std::size_t i = 0; i < line / word; ++i, from += word) {
    std::uint64_t bits = 0;
    std::memcpy(&bits, from, word);
    if (bits == 0) continue;
    mask |= 1U << i;
    to = squeeze_word(from, to);
  }
  *mask_at = static_cast<char>(mask);
  return to;
}

/// Calls `take` with the number of each bit of `mask`, the lowest first.
template <class Take>
void each_bit(char mask, const Take& take) {
  for (unsigned bits = static_cast<std::uint8_t>(mask); bits != 0; bits &= bits - 1) {
    take(static_cast<std::size_t>(std::countr_zero(bits)));
  }
}

/// @param to Zeros. @return The end of what it read.
const char* unsqueeze_word(const char* from, char* to) {
  const char mask = *from++;
  if (mask == '\xff') {
    std::memcpy(to, from, word);
    return from + word;
  }
  each_bit(mask, [&](std::size_t i) { to[i] = *from++; });
  return from;
}

}  // namespace

// u32 size, then for each line a mask of its words that are not 0, and for each of these a mask of
// its bytes that are not 0, and these.
Squeezed squeezed(std::string_view bytes) {
  thread_local std::string out;  // the result has no room to grow
  const auto size = static_cast<std::uint32_t>(bytes.size());
  constexpr std::size_t line_max = 1 + line / word + line;
  out.resize(std::max(out.size(), sizeof size + (size / line + 1) * line_max));
  std::memcpy(out.data(), &size, sizeof size);
  char* to = out.data() + sizeof size;
  for (; bytes.size() >= line; bytes.remove_prefix(line)) to = squeeze_line(bytes.data(), to);
  std::array<char, line> rest{};
  if (bytes.copy(rest.data(), line) > 0) to = squeeze_line(rest.data(), to);
  auto kept = std::make_unique_for_overwrite<char[]>(static_cast<std::size_t>(to - out.data()));
  std::copy(out.data(), to, kept.get());
  return kept;
}

std::string unsqueezed(const Squeezed& squeezed) {
  std::uint32_t size = 0;
  std::memcpy(&size, squeezed.get(), sizeof size);
  std::string bytes(size, '\0');
  const char* from = squeezed.get() + sizeof size;
  for (std::size_t at = 0; at < size; at += line) {
    const char mask = *from++;
    each_bit(mask, [&](std::size_t i) { from = unsqueeze_word(from, &bytes[at + i * word]); });
  }
  return bytes;
}

}  // namespace vigie::room
