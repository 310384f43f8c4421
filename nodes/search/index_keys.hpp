// The keys of the search index. Numbers are big-endian and inverted, so the newest exam sorts
// first.
//
//   m                     IndexMark
//   e EXAM                search::Entry
//   r DAY GROUP           a block: the rows of that day's exams among 64 consecutive ids, by
//                         descending id. A scan reads blocks far faster than a key for each row.
//   s TIME EXAM           kpi::Outcome
//   t TERM 0 TIME EXAM    nothing; a posting
//   o TERM 0 TIME EXAM    the hospital; TERM is the order number. Erasure leaves these keys, as it
//                         leaves the order number in the archive.
//   x HOSPITAL TIME EXAM  nothing; an erased exam. Its blank in the archive has the same facts.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "actors/core/search/index.hpp"

namespace vigie::storage::index_key {

inline constexpr std::string_view mark = "m", entries = "e", blocks = "r", outcomes = "s";
inline constexpr std::size_t position_bytes = 16;
inline constexpr std::uint64_t rows_per_block = 64;
inline constexpr std::uint64_t sign_bit = std::uint64_t{1} << 63;

/// Where a row is. A scan visits the greatest first.
struct RowPlace {
  std::uint64_t day = 0;
  ExamId exam;
  auto operator<=>(const RowPlace&) const = default;
};

inline RowPlace place_of(const search::Position& at) {
  const std::int64_t day =
      std::max(at.received_at, FedTime{}).value / search::scan_disorder_max.value;
  return {static_cast<std::uint64_t>(day), at.exam};
}

inline std::string descending(std::uint64_t number) {
  std::string bytes;
  for (int shift = 56; shift >= 0; shift -= 8) bytes += static_cast<char>(~number >> shift);
  return bytes;
}

/// The reverse, of the first 8 bytes.
inline std::uint64_t number_in(std::string_view bytes) {
  std::uint64_t inverted = 0;
  for (const char byte : bytes.substr(0, 8)) {
    inverted = inverted << 8 | static_cast<std::uint8_t>(byte);
  }
  return ~inverted;
}

inline std::string entry(ExamId exam) { return std::string(entries) + descending(exam.value); }

inline std::string position(const search::Position& at) {
  return descending(static_cast<std::uint64_t>(at.received_at.value) ^ sign_bit) +
         descending(at.exam.value);
}

/// Of a key that ends with a position.
inline search::Position position_in(std::string_view key) {
  const std::string_view bytes = key.substr(key.size() - position_bytes);
  return {{static_cast<std::int64_t>(number_in(bytes) ^ sign_bit)}, {number_in(bytes.substr(8))}};
}

inline std::string block(const RowPlace& place) {
  return std::string(blocks) + descending(place.day) +
         descending(place.exam.value / rows_per_block);
}
inline std::uint64_t day_of_block(std::string_view key) { return number_in(key.substr(1)); }

inline std::string outcome(const search::Position& at) {
  return std::string(outcomes) + position(at);
}

/// What the keys of a hospital's erased exams start with.
inline std::string erased(EstablishmentId hospital) { return 'x' + descending(hospital.value); }

/// What the postings of all terms that start with `prefix` start with.
inline std::string postings_starting(const search::Term& prefix) { return 't' + prefix; }
/// What the postings of `term` start with.
inline std::string postings(const search::Term& term) { return postings_starting(term) + '\0'; }
inline std::string orders(std::string_view number) {
  return 'o' + search::order_term(number) + '\0';
}

}  // namespace vigie::storage::index_key
