#include "nodes/board/store/vault.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "messages/support/text.hpp"

namespace vigie::board {
namespace {

using SymmetricKey = std::array<unsigned char, crypto_secretbox_KEYBYTES>;
constexpr std::uint64_t operations = 3, memory = 64ull * 1024 * 1024;

const unsigned char* raw(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}
unsigned char* writable(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

std::string random(std::size_t size) {
  std::string out(size, '\0');
  randombytes_buf(out.data(), out.size());
  return out;
}

std::string close_box(std::string_view text, std::string_view nonce, const SymmetricKey& key) {
  std::string out(text.size() + crypto_secretbox_MACBYTES, '\0');
  crypto_secretbox_easy(writable(out), raw(text), text.size(), raw(nonce), key.data());
  return out;
}

std::optional<std::string> open_box(std::string_view box, std::string_view nonce,
                                    const SymmetricKey& key) {
  if (box.size() < crypto_secretbox_MACBYTES || nonce.size() != crypto_secretbox_NONCEBYTES) {
    return std::nullopt;
  }
  std::string out(box.size() - crypto_secretbox_MACBYTES, '\0');
  if (crypto_secretbox_open_easy(writable(out), raw(box), box.size(), raw(nonce), key.data()) !=
      0) {
    return std::nullopt;
  }
  return out;
}

std::optional<SymmetricKey> key_of(std::string_view password, const EncryptedKey& ciphertext) {
  SymmetricKey key{};
  if (ciphertext.salt.size() != crypto_pwhash_SALTBYTES) return std::nullopt;
  const bool is_made =
      crypto_pwhash(key.data(), key.size(), password.data(), password.size(), raw(ciphertext.salt),
                    ciphertext.operations, static_cast<std::size_t>(ciphertext.memory),
                    crypto_pwhash_ALG_ARGON2ID13) == 0;
  if (!is_made) return std::nullopt;
  return key;
}

SymmetricKey totp_key(const link::SecretKey& secret) { return derived_key(secret, "vigie totp"); }

std::string encrypt_with(const SymmetricKey& key, std::string_view text) {
  const std::string nonce = random(crypto_secretbox_NONCEBYTES);
  return nonce + close_box(text, nonce, key);
}

std::optional<std::string> open_with(const SymmetricKey& key, std::string_view ciphertext) {
  if (ciphertext.size() < crypto_secretbox_NONCEBYTES) return std::nullopt;
  return open_box(ciphertext.substr(crypto_secretbox_NONCEBYTES),
                  ciphertext.substr(0, crypto_secretbox_NONCEBYTES), key);
}

/// The secret must belong to the public key: another board could have paired them wrongly.
std::optional<link::KeyPair> open_pair(const EncryptedKey& ciphertext, const SymmetricKey& key) {
  const auto secret = open_box(ciphertext.secret, ciphertext.nonce, key);
  link::KeyPair keys;
  if (!secret || secret->size() != keys.secret_key.size()) return std::nullopt;
  std::copy(secret->begin(), secret->end(), keys.secret_key.begin());
  keys.public_key = link::public_key_of(keys.secret_key);
  if (keys.public_key != ciphertext.public_key) return std::nullopt;
  return keys;
}

}  // namespace

EncryptedKey encrypt_key(const link::KeyPair& keys, std::string_view password, std::string salt) {
  EncryptedKey out;
  out.public_key = keys.public_key;
  out.salt =
      salt.size() == crypto_pwhash_SALTBYTES ? std::move(salt) : random(crypto_pwhash_SALTBYTES);
  out.nonce = random(crypto_secretbox_NONCEBYTES);
  out.operations = operations;
  out.memory = memory;
  const auto key = key_of(password, out);
  VIGIE_ASSERT(key.has_value());  // 64 MiB are there, or nothing is
  const auto* secret = reinterpret_cast<const char*>(keys.secret_key.data());
  out.secret = close_box({secret, keys.secret_key.size()}, out.nonce, *key);
  return out;
}

std::optional<link::KeyPair> open_key(const EncryptedKey& ciphertext, std::string_view password) {
  const auto key = key_of(password, ciphertext);
  return key ? open_pair(ciphertext, *key) : std::nullopt;
}

std::vector<link::KeyPair> open_keys(const std::vector<EncryptedKey>& ciphertext,
                                     std::string_view password) {
  if (ciphertext.empty()) (void)encrypt_key({}, password);
  std::map<std::tuple<std::string, std::uint64_t, std::uint64_t>, std::optional<SymmetricKey>> made;
  std::vector<link::KeyPair> opened;
  for (const EncryptedKey& one : ciphertext) {
    const std::tuple cost{one.salt, one.operations, one.memory};
    if (!made.contains(cost) && made.size() == salts_tried_max) continue;
    if (!made.contains(cost)) made[cost] = key_of(password, one);
    const auto keys = made[cost] ? open_pair(one, *made[cost]) : std::nullopt;
    if (keys) opened.push_back(*keys);
  }
  return opened;
}

std::string encrypt_totp(const link::SecretKey& key, std::string_view secret) {
  return encrypt_with(totp_key(key), secret);
}

std::optional<std::string> open_totp(const link::SecretKey& key, std::string_view ciphertext) {
  return open_with(totp_key(key), ciphertext);
}

link::SecretKey derived_key(const link::SecretKey& secret, std::string_view what) {
  link::SecretKey key{};
  crypto_generichash(key.data(), key.size(), raw(what), what.size(), secret.data(), secret.size());
  return key;
}

std::string encrypt_text(const link::SecretKey& key, std::string_view text,
                         std::string_view purpose) {
  return encrypt_with(derived_key(key, purpose), text);
}

std::optional<std::string> open_text(const link::SecretKey& key, std::string_view ciphertext,
                                     std::string_view purpose) {
  return open_with(derived_key(key, purpose), ciphertext);
}

std::string browser_key(const link::SecretKey& key) {
  const SymmetricKey derived = derived_key(key, "vigie browser storage");
  return support::to_hex(derived);
}

std::string generate_token(std::size_t count) { return support::to_hex(random(count)); }

std::string hash_name(std::string_view text) {
  std::string out(16, '\0');
  crypto_generichash(writable(out), out.size(), raw(text), text.size(), nullptr, 0);
  return support::to_hex(out);
}

}  // namespace vigie::board
