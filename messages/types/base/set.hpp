// A set of enumerators: one value, the same bits on the wire and in records.
#pragma once

#include <cstdint>

namespace vigie {

/// A set of small enumerators, as bits.
template <class Enum, class Bits = std::uint16_t>
struct Set {
  Bits bits = 0;
  constexpr bool contains(Enum e) const { return (bits >> static_cast<unsigned>(e)) & 1u; }
  constexpr void add(Enum e) {
    bits = static_cast<Bits>(bits | (std::uint64_t{1} << static_cast<unsigned>(e)));
  }
  template <class... Enums>
  static constexpr Set of(Enums... es) {
    Set set;
    (set.add(es), ...);
    return set;
  }
  constexpr bool empty() const { return bits == 0; }
  constexpr Set operator|(Set other) const { return {static_cast<Bits>(bits | other.bits)}; }
  constexpr Set operator&(Set other) const { return {static_cast<Bits>(bits & other.bits)}; }
  constexpr Set without(Set other) const { return {static_cast<Bits>(bits & ~other.bits)}; }
  constexpr bool operator==(const Set&) const = default;
};

}  // namespace vigie
