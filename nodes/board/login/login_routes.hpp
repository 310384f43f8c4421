// The routes that check or change a person's secrets. They are all POST, and find the login
// themselves, because most run without one or with a pending or locked one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/board/login/login_service.hpp"

namespace vigie::board {

struct OpenRoute {
  std::string_view path;
  std::function<void(const WebRequest&, const Json& body, const Reply&)> handle;
};
std::vector<OpenRoute> login_routes(LoginService& service);

// The rest is shared by login_routes.cpp, account_routes.cpp and second_factor_routes.cpp.

struct LoginRequest {
  LoginService& service;
  WebRequest request;
  Json body;
  Reply reply;

  /// Empty if the member is missing or no string.
  std::string text(const char* key) const;
  void refuse(int status, const char* code, const char* english, const char* french,
              const Json& more = Json::object()) const;
  /// Records the refusal too. @param known Null: the name has no account.
  void refuse_password(std::string_view event, const KnownAccount* known) const;
  /// Replies with `more` and `replicated`, or with the failure of a change that is stored nowhere.
  void reply_saved(const AccountSync::Saved& saved, Json more = Json::object()) const;
  /// The unlocked login of an account. Null: the request was refused.
  Login* account_login() const;
  /// Runs `check` in the turn of the subject, with fresh accounts; or refuses the request.
  void in_turn(const std::string& subject, std::function<void()> check) const;
  /// The subject under which passwords for `name` from this address are delayed.
  std::string password_subject(std::string_view name) const;
};
using LoginCall = std::shared_ptr<const LoginRequest>;

/// Checks the body's `password` against the login's account. `then` runs if it is right and the
/// login still exists; otherwise the request is refused.
void check_own_password(const LoginCall& call, const Login& login, std::string_view event,
                        std::function<void(Login&)> then);
/// The commands that confirm the candidate and revoke the keys that it replaces.
std::string confirm_command(const Accounts& accounts, const Account& candidate);
/// Completes the pending login if the body's `code` is right, and replies.
void check_login_code(const LoginCall& call, const Login& login);

void enrol_route(const LoginCall& call);
void reset_route(const LoginCall& call);
void password_route(const LoginCall& call);
void second_factor_route(const LoginCall& call);
void recovery_codes_route(const LoginCall& call);
void totp_route(const LoginCall& call);
void totp_confirm_route(const LoginCall& call);

}  // namespace vigie::board
