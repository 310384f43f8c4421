#include "nodes/vigie/journal/backup_signature.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>

#include "messages/types/base/assert.hpp"

namespace vigie::cli {
namespace {

/// Keeps these signatures apart from any other use of the key.
constexpr std::string_view signature_context = "vigie-backup signature 1\n";

using Scalar = std::array<unsigned char, crypto_core_ed25519_SCALARBYTES>;
using Point = std::array<unsigned char, crypto_core_ed25519_BYTES>;
using WideScalar = std::array<unsigned char, crypto_core_ed25519_NONREDUCEDSCALARBYTES>;

std::string_view view_of(const Scalar& bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}
const unsigned char* unsigned_data(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

/// Wipes `wide`.
Scalar reduced(WideScalar& wide) {
  Scalar scalar{};
  ::crypto_core_ed25519_scalar_reduce(scalar.data(), wide.data());
  ::sodium_memzero(wide.data(), wide.size());
  return scalar;
}

Scalar hash_to_scalar(std::initializer_list<std::string_view> parts) {
  crypto_hash_sha512_state state;
  ::crypto_hash_sha512_init(&state);
  for (const std::string_view part : parts) {
    ::crypto_hash_sha512_update(&state, unsigned_data(part), part.size());
  }
  WideScalar wide{};
  ::crypto_hash_sha512_final(&state, wide.data());
  return reduced(wide);
}

/// The scalar that X25519 derives from a secret key (RFC 7748, section 5).
Scalar secret_scalar(const link::SecretKey& secret) {
  WideScalar wide{};
  std::ranges::copy(secret, wide.begin());
  wide[0] &= 248;
  wide[31] &= 127;
  wide[31] |= 64;
  return reduced(wide);
}

Point times_base(const Scalar& scalar) {
  Point point{};
  const int failed = ::crypto_scalarmult_ed25519_base_noclamp(point.data(), scalar.data());
  VIGIE_ASSERT(failed == 0);  // only for the scalar 0
  return point;
}

}  // namespace

BackupDigest::BackupDigest() {
  VIGIE_ASSERT(::sodium_init() >= 0);
  ::crypto_generichash_init(&state_, nullptr, 0, crypto_generichash_BYTES_MAX);
}

void BackupDigest::add(std::string_view bytes) {
  ::crypto_generichash_update(&state_, unsigned_data(bytes), bytes.size());
}

std::string BackupDigest::message() const {
  crypto_generichash_state copy = state_;
  std::array<unsigned char, crypto_generichash_BYTES_MAX> hash{};
  ::crypto_generichash_final(&copy, hash.data(), hash.size());
  return std::string(signature_context) + std::string(hash.begin(), hash.end());
}

// RFC 8032, section 5.1.6. The nonce depends on the secret, the message and fresh randomness, so it
// stays secret and unique even if the random source fails.
std::string BackupDigest::sign(const link::KeyPair& node) const {
  const std::string signed_text = message();
  Scalar secret = secret_scalar(node.secret_key), salt{};
  ::randombytes_buf(salt.data(), salt.size());
  Scalar nonce =
      hash_to_scalar({"vigie-backup nonce", view_of(secret), view_of(salt), signed_text});
  const Point public_point = times_base(secret), nonce_point = times_base(nonce);
  const Scalar challenge =
      hash_to_scalar({view_of(nonce_point), view_of(public_point), signed_text});
  Scalar product{}, proof{};
  ::crypto_core_ed25519_scalar_mul(product.data(), challenge.data(), secret.data());
  ::crypto_core_ed25519_scalar_add(proof.data(), nonce.data(), product.data());
  for (Scalar* used : {&secret, &nonce, &product}) ::sodium_memzero(used->data(), used->size());
  return std::string(view_of(public_point)).append(view_of(nonce_point)).append(view_of(proof));
}

std::optional<PublicKey> BackupDigest::signer_of(std::string_view signature) const {
  if (signature.size() != crypto_sign_PUBLICKEYBYTES + crypto_sign_BYTES) return std::nullopt;
  const unsigned char* public_point = unsigned_data(signature);
  const std::string signed_text = message();
  PublicKey signer{};
  const bool is_valid = ::crypto_sign_verify_detached(public_point + crypto_sign_PUBLICKEYBYTES,
                                                      unsigned_data(signed_text),
                                                      signed_text.size(), public_point) == 0 &&
                        ::crypto_sign_ed25519_pk_to_curve25519(signer.data(), public_point) == 0;
  return is_valid ? std::optional(signer) : std::nullopt;
}

}  // namespace vigie::cli
