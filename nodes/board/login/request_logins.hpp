// Finds the login that a request names by its cookie, header or token, and sends a new login's
// secret. Finding a login grants no access: LoginService::authenticate() decides that.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "nodes/board/json/refusal.hpp"
#include "nodes/board/login/login_context.hpp"

namespace vigie::board {

/// The token of `Authorization: Bearer`. A request that has one is never judged by its cookie.
std::optional<std::string> bearer_token(const WebRequest& request);
/// A key of Logins. The prefix keeps a cookie from naming a token's login.
inline std::string cookie_key(const std::string& secret) { return "cookie " + secret; }
/// Whether the route acts for the name or ticket in its body, whichever login the request has.
bool ignores_login(std::string_view path);

WebAnswer busy_refusal(const WebRequest& request);
WebAnswer log_in_refusal(const WebRequest& request, const std::string& cause);

class RequestLogins {
 public:
  RequestLogins(LoginContext& context, Logins& logins) : context_(context), logins_(logins) {}

  /// Locked or not. Null: there is none, or it is pending.
  Login* login(const WebRequest& request);
  /// Also a pending one.
  Login* any_login(const WebRequest& request);
  /// Such as "key_revoked"; empty: unknown.
  std::string cause_of_end(const WebRequest& request) const;
  /// True if the request names the person it acts for (X-Vigie-Person, or ?as=) and its cookie is
  /// another person's. All tabs of a browser share one cookie, so a stale tab sends the newest.
  bool is_for_other_person(const WebRequest& request);

  /// Empty: the request has none that this board accepts from its origin.
  std::string secret_in(const WebRequest& request) const;
  /// The request's key in Logins.
  std::string token_in(const WebRequest& request) const;
  /// As a cookie or, for another board's page, as `login` in the body. Empty: clears the cookie.
  void send_secret(WebAnswer& answer, const WebRequest& request, const std::string& secret) const;

 private:
  LoginContext& context_;
  Logins& logins_;
};

}  // namespace vigie::board
