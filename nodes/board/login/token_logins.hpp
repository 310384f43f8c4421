// Logs a program in at the first use of its API token, which holds the program's key.
#pragma once

#include <functional>

#include "nodes/board/login/request_logins.hpp"
#include "nodes/board/store/token_checks.hpp"

namespace vigie::board {

class TokenLogins {
 public:
  TokenLogins(LoginContext& context, Logins& logins, RequestLogins& requests)
      : context_(context), logins_(logins), requests_(requests) {}

  /// Calls `then` once the token has a login, or else `refuse`. @param request Has a bearer token.
  void admit(const WebRequest& request, const Reply& refuse, std::function<void()> then);

 private:
  void check_token(const WebRequest& request, const std::function<void(const Result<void>&)>& done);

  LoginContext& context_;
  Logins& logins_;
  RequestLogins& requests_;
  TokenChecks token_checks_;
};

}  // namespace vigie::board
