// Bytes that only the owner of one key can read (ops/docs/format-journal.md, "Backups"):
// libsodium's secretstream under a key that is drawn for each stream and sealed to the recipient.
// Knows streams, no files, and nothing of what is in them.
#pragma once

#include <sodium.h>

#include <functional>
#include <istream>
#include <ostream>
#include <string>
#include <string_view>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/result.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::cli {

/// Writes to a stream what `recipient` alone can read. Whether it could be written, the stream
/// says.
class StreamEncryptor {
 public:
  StreamEncryptor(std::ostream& out, const PublicKey& recipient);

  void add(std::string_view bytes);
  /// Without it the reader knows that the end is missing.
  void finish();

 private:
  void put(std::size_t size, unsigned char tag);

  std::ostream& out_;
  crypto_secretstream_xchacha20poly1305_state state_{};
  std::string waiting_;
};

/// Hands what a StreamEncryptor was given to `take`, in pieces, until that refuses.
/// @errors Errc::unauthorised: sealed to another key. Errc::corrupt: no such stream, changed, or
/// cut short; what was handed over before may only be used if this succeeds. As `take`.
Result<void> decrypt_stream(std::istream& in, const link::KeyPair& keys,
                            const std::function<Result<void>(std::string_view)>& take);

}  // namespace vigie::cli
