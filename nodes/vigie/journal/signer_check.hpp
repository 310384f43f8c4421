// Decides whether `vigie restore` accepts a backup, given who signed it. A forged backup can
// contain any keys, so its own content is never a source of trust.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "nodes/vigie/journal/centre_keys.hpp"

namespace vigie::cli {

struct SignerPolicy {
  std::vector<CentreKey> trusted;  ///< empty: the operator named no key
  std::string source;              ///< where `trusted` comes from, for messages
  bool is_required = false;
};

struct SignerVerdict {
  bool is_verified = false;
  std::string text;  ///< one sentence; a warning unless `is_verified`
};

/// @param signer Nothing for an unsigned backup.
/// @errors Errc::unauthorised: signed by a key that is not trusted, or not verifiable although the
/// policy requires it. The message gives the remedy.
Result<SignerVerdict> check_signer(const std::optional<PublicKey>& signer,
                                   const SignerPolicy& policy);

}  // namespace vigie::cli
