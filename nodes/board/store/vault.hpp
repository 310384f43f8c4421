// Encryption at rest (libsodium): a user's key under their password, and their drafts and TOTP
// secret under that key. The board's disk alone reveals none of them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/link/curve.hpp"

namespace vigie::board {

/// Argon2id takes half a second and 64 MiB: for a worker's thread.
struct EncryptedKey {
  PublicKey public_key{};
  std::string salt, nonce, secret;  ///< bytes
  std::uint64_t operations = 0, memory = 0;
  bool operator==(const EncryptedKey&) const = default;
};
/// @param salt Of another key, so that open_keys() tries both for the cost of one. Default: random.
EncryptedKey encrypt_key(const link::KeyPair& keys, std::string_view password,
                         std::string salt = {});
/// Nothing: another password.
std::optional<link::KeyPair> open_key(const EncryptedKey& ciphertext, std::string_view password);

inline constexpr std::size_t salts_tried_max = 6;
/// Every key that `password` opens, in order. It runs Argon2id once for each of the first
/// salts_tried_max salts, and once if `sealed` is empty, so an unknown name takes as long.
std::vector<link::KeyPair> open_keys(const std::vector<EncryptedKey>& ciphertext,
                                     std::string_view password);

std::string encrypt_totp(const link::SecretKey& key, std::string_view secret);
/// Nothing: it is not of that key, or damaged.
std::optional<std::string> open_totp(const link::SecretKey& key, std::string_view ciphertext);

/// BLAKE2b of `what`, keyed with `secret`.
link::SecretKey derived_key(const link::SecretKey& secret, std::string_view what);
/// @param purpose Each has its own derived key.
std::string encrypt_text(const link::SecretKey& key, std::string_view text,
                         std::string_view purpose = "vigie draft");
/// Nothing: it is not of that key, or damaged.
std::optional<std::string> open_text(const link::SecretKey& key, std::string_view ciphertext,
                                     std::string_view purpose = "vigie draft");

/// 64 hexadecimal digits with which a page encrypts text that it could not save yet. It is derived
/// from `key`, and opens nothing that the board stores.
std::string browser_key(const link::SecretKey& key);

/// `count` random bytes as text that may stand in a URL.
std::string generate_token(std::size_t count = 32);
/// Names a file by what it is of, so that the name tells nothing.
std::string hash_name(std::string_view text);

}  // namespace vigie::board
