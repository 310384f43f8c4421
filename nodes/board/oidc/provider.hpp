// The board as a client of an OpenID Connect provider: the authorization code flow with PKCE. It
// proves that the person at the browser holds a given RPPS number, and grants nothing by itself.
//
// Nothing is cached. Reading the discovery document for each login detects an outage before the
// browser leaves the board, and reading the signing keys for each follows their rotation at once.
#pragma once

#include <functional>
#include <string>

#include "config/settings/board_file.hpp"
#include "messages/types/base/result.hpp"
#include "nodes/board/http/worker.hpp"

namespace vigie::board {

/// One login at the provider. The caller binds it to one browser, and passes it to finish() once.
struct OidcAttempt {
  std::string url;  ///< where the browser goes; the only member that may be sent to it
  std::string state, nonce, verifier;
  std::string token_endpoint, jwks_uri;
  std::string userinfo_endpoint, end_session_endpoint;  ///< empty: the provider has none
  bool uses_basic_auth = false;  ///< the provider does not take the client secret in the body
  UtcTime begun;
};

/// The parameters with which the provider sent the browser back.
struct OidcResponse {
  std::string code, state;
  std::string issuer;  ///< `iss` (RFC 9207); empty if the provider sent none
};

/// Call it on the loop's thread. Callbacks run there too, within the configured timeout; the
/// requests run on a thread of its own. An error's `what` is for the log and holds no secret.
class OidcProvider {
 public:
  OidcProvider(settings::OidcSettings settings, Loop& loop);

  /// @errors unreachable: the provider is down, or its certificate or reply is not acceptable.
  void begin(std::function<void(Result<OidcAttempt>)> done);

  /// Redeems the code and checks the ID token. The result is the address at which the browser later
  /// ends the provider's session, or empty.
  /// @param rpps The person's 11 digits in the directory.
  /// @errors unknown_person: the token is valid, but not for `rpps`. not_eligible: its assurance
  ///   level is too low. unauthorised: any other refusal. unreachable: as for begin(), or the
  ///   client secret cannot be read.
  void finish(OidcAttempt attempt, OidcResponse response, std::string rpps,
              std::function<void(Result<std::string>)> done);

 private:
  const settings::OidcSettings settings_;
  Worker worker_;
};

}  // namespace vigie::board
