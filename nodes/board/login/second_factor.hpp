// Which second factors can complete a pending login, and the result of OpenID Connect. Codes are
// checked in second_factor_routes.cpp.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "nodes/board/login/login_lifecycle.hpp"

namespace vigie::board {

/// A login whose password was right, and whose second factor is missing.
struct PendingLogin {
  std::string id;  ///< not the cookie
  PersonId person;
};

class SecondFactor {
 public:
  SecondFactor(LoginContext& context, Logins& logins, RequestLogins& requests,
               LoginLifecycle& lifecycle)
      : context_(context), logins_(logins), requests_(requests), lifecycle_(lifecycle) {}

  bool is_required() const;
  /// 401 with the methods that can complete this pending login.
  WebAnswer challenge(const WebRequest& request, const Login& login);
  void offer_provider() { has_provider_ = true; }
  std::optional<PendingLogin> pending_login(const WebRequest& request);
  /// OpenID Connect has confirmed the person. @return false: the pending login has ended.
  bool pass_provider(const std::string& id, const WebRequest& request, std::string logout_url);
  void fail_provider(const std::string& id, const WebRequest& request, std::string_view why);

 private:
  LoginContext& context_;
  Logins& logins_;
  RequestLogins& requests_;
  LoginLifecycle& lifecycle_;
  bool has_provider_ = false;
};

}  // namespace vigie::board
