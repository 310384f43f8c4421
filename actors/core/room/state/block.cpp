// Layout: hash, size, then each line of 64 bytes as two masks of its words (which have no zero
// byte, which have some) and those words. A word with some zeros is a mask of its other bytes, and
// these bytes. The layout exists only in memory.
#include "actors/core/room/state/block.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>

namespace vigie::room {
namespace {

constexpr std::size_t word_bytes = 8, line_words = 8, line_bytes = line_words * word_bytes;
constexpr std::size_t hash_bytes = sizeof(Bits128), head_bytes = hash_bytes + sizeof(std::uint32_t);

/// Bit i is set if byte i of `word` is not zero.
unsigned nonzero_bytes(std::uint64_t word) {
  constexpr std::uint64_t low_bits = 0x7f7f7f7f7f7f7f7f, gather = 0x0102040810204080;
  const std::uint64_t flags = ((((word & low_bits) + low_bits) | word) & ~low_bits) >> 7;
  return static_cast<unsigned>((flags * gather) >> 56);
}

/// Calls `take` with the number of each set bit, the lowest first.
template <class Take>
void each_bit(unsigned mask, const Take& take) {
  for (; mask != 0; mask &= mask - 1) take(static_cast<std::size_t>(std::countr_zero(mask)));
}

/// @return The end of what it wrote.
char* encode_line(const char* from, char* to) {
  char* const masks = to;
  to += 2;
  unsigned whole = 0, partial = 0;
  for (std::size_t i = 0; i < line_words; ++i, from += word_bytes) {
    std::uint64_t word = 0;
    std::memcpy(&word, from, word_bytes);
    const unsigned present = nonzero_bytes(word);
    if (present == 0xff) {
      whole |= 1U << i;
      to = std::copy_n(from, word_bytes, to);
    } else if (present != 0) {
      partial |= 1U << i;
      *to++ = static_cast<char>(present);
      each_bit(present, [&](std::size_t at) { *to++ = from[at]; });
    }
  }
  masks[0] = static_cast<char>(whole);
  masks[1] = static_cast<char>(partial);
  return to;
}

/// @param to Zeros. @return The end of what it read.
const char* decode_line(const char* from, char* to) {
  const unsigned whole = static_cast<std::uint8_t>(*from++);
  const unsigned partial = static_cast<std::uint8_t>(*from++);
  each_bit(whole | partial, [&](std::size_t i) {
    char* const word = to + i * word_bytes;
    if ((whole >> i & 1U) != 0) {
      std::memcpy(word, from, word_bytes);
      from += word_bytes;
    } else {
      const unsigned present = static_cast<std::uint8_t>(*from++);
      each_bit(present, [&](std::size_t at) { word[at] = *from++; });
    }
  });
  return from;
}

}  // namespace

Block::Block(std::string_view bytes, const Bits128& hash) {
  thread_local std::string buffer;  // so that the block's own allocation has the exact size
  const auto size = static_cast<std::uint32_t>(bytes.size());
  constexpr std::size_t encoded_line_max = 2 + line_bytes;
  buffer.resize(std::max(buffer.size(), head_bytes + (size / line_bytes + 1) * encoded_line_max));
  char* const begin = buffer.data();
  std::memcpy(begin, &hash, hash_bytes);
  std::memcpy(begin + hash_bytes, &size, sizeof size);
  char* end = begin + head_bytes;
  for (; bytes.size() >= line_bytes; bytes.remove_prefix(line_bytes)) {
    end = encode_line(bytes.data(), end);
  }
  std::array<char, line_bytes> rest{};
  if (bytes.copy(rest.data(), line_bytes) > 0) end = encode_line(rest.data(), end);
  data_ = std::make_shared<char[]>(static_cast<std::size_t>(end - begin));
  std::copy(begin, end, data_.get());
}

Bits128 Block::hash() const {
  std::array<char, hash_bytes> raw{};
  std::memcpy(raw.data(), data_.get(), hash_bytes);
  return std::bit_cast<Bits128>(raw);
}

void Block::append_to(std::string& out) const {
  std::uint32_t size = 0;
  std::memcpy(&size, data_.get() + hash_bytes, sizeof size);
  std::size_t at = out.size();
  out.resize(at + size);
  for (const char* from = data_.get() + head_bytes; at < out.size(); at += line_bytes) {
    from = decode_line(from, &out[at]);
  }
}

std::string Block::bytes() const {
  std::string bytes;
  append_to(bytes);
  return bytes;
}

}  // namespace vigie::room
