// The keys of the search index. Numbers are big-endian and inverted, so the newest exam sorts
// first.
//
//   m                     IndexMark
//   e EXAM                search::Entry
//   t TERM 0 TIME EXAM    nothing; a posting. Every exam also has one under the empty term.
//   o TERM 0 TIME EXAM    the hospital; TERM is the order number. Erasure leaves these keys, as it
//                         leaves the order number in the archive.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "actors/core/search/entry.hpp"

namespace vigie::storage::index_key {

inline constexpr std::string_view mark = "m", entries = "e";
inline constexpr std::size_t position_bytes = 16;

inline std::string descending(std::uint64_t number) {
  std::string bytes;
  for (int shift = 56; shift >= 0; shift -= 8) bytes += static_cast<char>(~number >> shift);
  return bytes;
}

inline std::string entry(ExamId exam) { return std::string(entries) + descending(exam.value); }

inline std::string position(const search::Position& at) {
  constexpr std::uint64_t sign = std::uint64_t{1} << 63;
  return descending(static_cast<std::uint64_t>(at.received_at.value) ^ sign) +
         descending(at.exam.value);
}

/// Of a key that ends with a position.
inline ExamId exam_in(std::string_view key) {
  std::uint64_t inverted = 0;
  for (const char byte : key.substr(key.size() - 8)) {
    inverted = inverted << 8 | static_cast<std::uint8_t>(byte);
  }
  return {~inverted};
}

/// What the postings of `term` start with.
inline std::string postings(const search::Term& term) { return 't' + term + '\0'; }
inline std::string orders(std::string_view number) {
  return 'o' + search::order_term(number) + '\0';
}

}  // namespace vigie::storage::index_key
