// Internal. The module does not use the HL7 parser, which may change between releases.
#pragma once

#include <algorithm>

#include "messages/identity/identity.hpp"

namespace vigie::identity {

inline std::string_view take_piece(std::string_view& text, char separator) {
  const std::string_view first = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(text.size(), first.size() + 1));
  return first;
}

/// @param position From 1.
inline std::string_view piece_of(std::string_view text, char separator, int position) {
  while (--position > 0) take_piece(text, separator);
  return take_piece(text, separator);
}

inline std::vector<std::string_view> pieces_of(std::string_view text, char separator,
                                               std::size_t count_max = 64) {
  std::vector<std::string_view> all;
  while (!text.empty() && all.size() < count_max) all.push_back(take_piece(text, separator));
  return all;
}

inline bool differ(std::string_view one, std::string_view other) {
  return !one.empty() && !other.empty() && one != other;
}

/// A family name, a given name and a full birth date, and no word that stands in for a name.
bool has_full_identity(const Identity& who);
bool shares_given(const Identity& one, const Identity& other);
/// Their given names are similar, but not two spellings of one name.
bool may_be_twins(const Identity& one, const Identity& other);
std::size_t edit_distance(std::string_view one, std::string_view other);
/// One patient number has no issuer, so it may have been typed, and is close to the other.
bool may_be_mistyped(const Patient& one, const Patient& other);

}  // namespace vigie::identity
