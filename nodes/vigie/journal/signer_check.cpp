#include "nodes/vigie/journal/signer_check.hpp"

#include <algorithm>

#include "nodes/link/curve.hpp"

namespace vigie::cli {

Result<SignerVerdict> check_signer(const std::optional<PublicKey>& signer,
                                   const SignerPolicy& policy) {
  const auto unverified = [&](const std::string& why) -> Result<SignerVerdict> {
    if (policy.is_required) return Error{Errc::unauthorised, why + ". Nothing was restored"};
    return SignerVerdict{false, why};
  };
  if (!signer) {
    return unverified(
        "the backup is not signed, so anyone who knows the backup public key could have made it");
  }
  const std::string key = "'" + link::to_z85(*signer) + "'";
  if (policy.trusted.empty()) {
    return unverified("the backup is signed by " + key +
                      ", but that key was not checked: pass --for, --signer or -C");
  }
  const auto known = std::ranges::find(policy.trusted, *signer, &CentreKey::key);
  if (known == policy.trusted.end()) {
    return Error{Errc::unauthorised,
                 "the backup is signed by an unknown key, " + key + ", which is not in " +
                     policy.source +
                     ". Nothing was restored. If your own records show that a centre had this key, "
                     "pass it with --signer. Otherwise the file is not your backup"};
  }
  const std::string who = known->site.empty() ? key : known->site;
  return SignerVerdict{true, "Signed by " + who + " (key from " + policy.source + ")."};
}

}  // namespace vigie::cli
