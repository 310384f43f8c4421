// Signs a backup with a node's key, and tells which key signed one.
//
// A node's key is an X25519 key, which libsodium cannot sign with. Its secret scalar is equally
// valid on the Edwards form of the same curve, so it is used there to make an Ed25519 signature
// (the idea of Signal's XEdDSA). The signature carries the Ed25519 public key. libsodium verifies
// it and converts it back to the X25519 key that the settings files list, so operators have no
// second key to distribute.
#pragma once

#include <sodium.h>

#include <optional>
#include <string>
#include <string_view>

#include "nodes/link/curve.hpp"

namespace vigie::cli {

/// The hash of a backup's records, fed in pieces of any size.
class BackupDigest {
 public:
  BackupDigest();

  void add(std::string_view bytes);
  /// @return 96 bytes: the Ed25519 form of the public key, and the signature of what was added.
  std::string sign(const link::KeyPair& node) const;
  /// @return The X25519 key that made `signature` for what was added; nothing if it is invalid.
  std::optional<PublicKey> signer_of(std::string_view signature) const;

 private:
  std::string message() const;

  crypto_generichash_state state_{};
};

}  // namespace vigie::cli
