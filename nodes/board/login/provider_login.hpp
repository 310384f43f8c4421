// The routes under oidc/, which complete a pending login through the OpenID Connect provider.
//
// The provider sends the browser back to the board's page, whose script calls oidc/finish. That
// request is same-site and has the login's cookie, so a response is accepted only from the browser
// in which the password was typed.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "config/settings/board_file.hpp"
#include "nodes/board/connection/directory_cache.hpp"
#include "nodes/board/login/second_factor.hpp"
#include "nodes/board/oidc/provider.hpp"

namespace vigie::board {

class ProviderLogin {
 public:
  ProviderLogin(const settings::BoardSettings& settings, Loop& loop, SecondFactor& second_factor,
                const DirectoryCache& names);

  /// Replies with the `url` to which the browser must go.
  void begin(const WebRequest& request, const Json& body, const Reply& reply);
  /// @param body The provider's `code`, `state` and `iss`.
  void finish(const WebRequest& request, const Json& body, const Reply& reply);

 private:
  /// The request's pending login, now marked as busy. Nothing: the refusal was sent.
  std::optional<PendingLogin> admit(const WebRequest& request, const Reply& reply);
  WebAnswer failure(const std::string& id, const WebRequest& request, const Error& error);

  SecondFactor& second_factor_;
  const DirectoryCache& names_;
  std::map<std::string, OidcAttempt> attempts_;  ///< the latest of each pending login, by its id
  std::set<std::string> busy_;                   ///< the logins that wait for the provider
  std::optional<OidcProvider> provider_;
};

}  // namespace vigie::board
