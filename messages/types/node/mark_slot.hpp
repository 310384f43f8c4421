// From level 11, the table of board accounts also holds each user's marks: what they have seen, and
// which of their logins are locked or have ended. A board spreads them over fixed slots,
// and replaces a slot like an account, with StoreAccount under the key that this file defines.
#pragma once

#include "messages/types/node/phrase_piece.hpp"

namespace vigie {

struct MarkSlot {
  static constexpr std::uint8_t count = 32;

  PhrasePiece::Owner owner{};
  std::uint8_t number = 0;
  /// No Curve25519 public key has the top bit of its last byte set.
  std::array<std::uint8_t, 15> tag{0, 0, 0, 0, 0, 0, 0, 0, 0, 'm', 'a', 'r', 'k', 's', 0xff};

  /// Nothing: the key is not a slot's.
  static std::optional<MarkSlot> from(const PublicKey& key) {
    const auto slot = std::bit_cast<MarkSlot>(key);
    return slot.tag == MarkSlot{}.tag && slot.number < count ? std::optional(slot) : std::nullopt;
  }
  PublicKey key() const { return std::bit_cast<PublicKey>(*this); }
};

}  // namespace vigie
