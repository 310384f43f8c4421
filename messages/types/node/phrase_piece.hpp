// From level 10, the table of board accounts also holds readers' phrases and templates. A board
// cuts one encrypted version of them into pieces of limits::account_bytes, and sends each with
// StoreAccount under the key that this file defines. Pieces are stored in order and never change.
// An empty blob for the last piece, with that piece's revision, deletes the whole version.
#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "messages/types/base/ids.hpp"

namespace vigie {

/// No version has more pieces, and an owner who has as many cannot begin another version.
inline constexpr std::size_t phrase_pieces_max = 2048;

struct PhrasePiece {
  using Owner = std::array<std::uint8_t, 16>;   ///< the first half of the account's key
  using Version = std::array<std::uint8_t, 8>;  ///< a hash of all its pieces

  Owner owner{};
  Version version{};
  std::uint8_t number_high = 0, number_low = 0;
  /// No Curve25519 public key has the top bit of its last byte set.
  std::array<std::uint8_t, 6> mark{'p', 'i', 'e', 'c', 'e', 0xff};

  static Owner owner_of(const PublicKey& key) { return std::bit_cast<PhrasePiece>(key).owner; }
  /// Nothing: the key is an account's.
  static std::optional<PhrasePiece> from(const PublicKey& key) {
    const auto piece = std::bit_cast<PhrasePiece>(key);
    return piece.mark == PhrasePiece{}.mark ? std::optional(piece) : std::nullopt;
  }
  std::size_t number() const { return std::size_t{number_high} * 256 + number_low; }
  /// Of any piece of the same version.
  PublicKey key(std::size_t index) const {
    return std::bit_cast<PublicKey>(PhrasePiece{
        owner, version, static_cast<std::uint8_t>(index / 256), static_cast<std::uint8_t>(index)});
  }
};

}  // namespace vigie
