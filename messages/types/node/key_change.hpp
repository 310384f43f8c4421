// What becomes of a directory when a key is confirmed, changed for another, or taken back.
#pragma once

#include <optional>

#include "messages/types/command.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/result.hpp"

namespace vigie {

struct KeyWish {
  PublicKey key{};
  PersonId person;
  std::optional<UtcTime> from;  ///< nothing: as it is, or from the beginning
  UtcTime until;
  bool concentrator = false;
};

/// Gives the person this key, under the next free id. If they have it, only its dates change.
/// @errors bad_value: it is revoked, or somebody else's, or no such concentrator's.
Result<KeyId> confirm_key(Directory& directory, const KeyWish& wish);

/// It stays listed, revoked. @errors not_found; bad_value: a centre's, which rotate_key() ends.
Result<void> revoke_key(Directory& directory, KeyId id);

/// Lets the next key in beside the old one, which ends as `change` says; a centre's goes on until
/// it is said to be over. So a centre has two keys at most, and one always.
/// @return The key that came, or the old one where none did. What was done already changes nothing.
/// @errors not_found; bad_value, in words: nothing is changed.
Result<KeyId> rotate_key(Directory& directory, const RotateKey& change, UtcTime now);

}  // namespace vigie
