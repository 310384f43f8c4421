#include "storage/journal/range_checksums.hpp"

#include <array>

#include "storage/journal/crc32c.hpp"

// A sum is a polynomial's remainder, with x^0 in its highest bit. Where a sum is continued over n
// bytes, what it was before ends up in the result multiplied by x^(8n), whatever the bytes are.
namespace vigie::storage {
namespace {

constexpr std::size_t mark_stride = 256;
constexpr std::uint32_t x_to_the_0 = 0x80000000;

constexpr std::uint32_t product(std::uint32_t a, std::uint32_t b) {
  std::uint32_t result = 0;
  for (; a != 0; a <<= 1) {
    result ^= b * (a >> 31);
    b = b >> 1 ^ crc32c_polynomial * (b & 1);
  }
  return result;
}

/// What becomes of `sum` over `length` bytes.
std::uint32_t carried(std::uint32_t sum, std::size_t length) {
  static constexpr auto over_powers_of_two = [] {
    std::array<std::uint32_t, 64> factors{x_to_the_0 >> 8};
    for (std::size_t i = 1; i < factors.size(); ++i) {
      factors[i] = product(factors[i - 1], factors[i - 1]);
    }
    return factors;
  }();
  for (std::size_t bit = 0; length != 0; length >>= 1, ++bit) {
    if ((length & 1) != 0) sum = product(sum, over_powers_of_two[bit]);
  }
  return sum;
}

}  // namespace

RangeChecksums::RangeChecksums(std::string_view bytes) : bytes_(bytes), marks_{0} {
  for (std::size_t at = 0; at + mark_stride <= bytes.size(); at += mark_stride) {
    marks_.push_back(crc32c(bytes.substr(at, mark_stride), marks_.back()));
  }
}

std::uint32_t RangeChecksums::up_to(std::size_t end) const {
  const std::size_t beyond = end % mark_stride;
  return crc32c(bytes_.substr(end - beyond, beyond), marks_[end / mark_stride]);
}

std::uint32_t RangeChecksums::of(std::size_t from, std::size_t length, std::uint32_t before) const {
  return up_to(from + length) ^ carried(up_to(from) ^ before, length);
}

}  // namespace vigie::storage
