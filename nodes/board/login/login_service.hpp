// Connects the parts that handle logins, and decides whether a request has access. The routes that
// check passwords and codes are in login_routes.hpp.
#pragma once

#include <functional>
#include <optional>

#include "nodes/board/login/login_links.hpp"
#include "nodes/board/login/second_factor.hpp"
#include "nodes/board/login/token_logins.hpp"

namespace vigie::board {

class LoginService : public LoginContext {
  Logins logins_;

 public:
  /// @param own_key The board's, for accounts and the audit trail.
  LoginService(const settings::BoardSettings& settings, Accounts& accounts,
               const std::optional<link::KeyPair>& own_key, Loop& loop, const SchemaJson& schema,
               DirectoryCache& names);

  /// Logs a token in at its first use, or restores a login from before a restart. Then it calls
  /// `then`, or `refuse`. Any other request passes at once.
  void admit(const WebRequest& request, const Reply& refuse, std::function<void()> then);
  /// Null: the request has no access, and `why` is its refusal.
  User* authenticate(const WebRequest& request, WebAnswer& why);
  /// Once a second.
  void sweep();
  std::size_t login_count() const { return logins_.size(); }

  // Each part uses only those above it.
  RequestLogins requests{*this, logins_};
  LoginRecords records;
  LoginLifecycle lifecycle{*this, logins_, requests, records};
  SecondFactor second_factor{*this, logins_, requests, lifecycle};
  ResumedLogins resumed{*this, logins_, requests, records, lifecycle};
  TokenLogins tokens{*this, logins_, requests};
  LoginLinks links{*this, requests, records, lifecycle, resumed};
};

}  // namespace vigie::board
