// How a directory changes when a key is confirmed, rotated or revoked.
#pragma once

#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie {

/// Gives a person a key under the next free id, changes the dates of a key that they have, or
/// revokes one. If anything changes, the directory is normalised and its version grows by one.
/// @param sender For a revocation: see keep_administrator().
/// @return The key's id.
/// @errors not_found, unknown_person, limit_reached, bad_value: discard `directory`.
Result<KeyId> change_key(Directory& directory, const ChangeKey& change, UtcTime now,
                         KeyId sender = {});

/// If a revocation has left only administrators' keys that expire, the key that sent it loses its
/// expiry date (D20). Pass no `sender` below level 11.
void keep_administrator(Directory& directory, KeyId sender, UtcTime now);

/// Adds the next key beside the old one. A person's old key expires as `change` says; a node's
/// stays valid until it is revoked. A node therefore always has one or two keys.
/// @return The new key, or the old one if none was added. Repeating a rotation changes nothing.
/// @errors not_found, bad_value: nothing is changed.
Result<KeyId> rotate_key(Directory& directory, const RotateKey& change, UtcTime now);

/// @errors limit_reached: the directory has more than limits::keys_count keys.
Result<void> check_key_count(const Directory& directory);

/// True if some administrator has a valid key now and at every later time. Without one, the
/// directory could never be changed again. The directory need not be normalised.
/// @param now 0: dates are ignored.
bool has_administrator(const Directory& directory, UtcTime now);

}  // namespace vigie
