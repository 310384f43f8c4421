// Begins, completes, locks and ends logins. The caller has checked the password, code or ticket.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/board/login/login_records.hpp"

namespace vigie::board {

class LoginLifecycle {
 public:
  LoginLifecycle(LoginContext& context, Logins& logins, RequestLogins& requests,
                 LoginRecords& records)
      : context_(context), logins_(logins), requests_(requests), records_(records) {}

  /// Adds `login` as pending, in place of the request's login.
  Login& begin(const WebRequest& request, Login login);
  /// Gives a pending login access. @param method For the audit trail.
  void complete(Login& login, const WebRequest& request, std::string_view method);
  /// Locks it when nobody has touched the screen for long.
  void lock_if_idle(Login& login);
  /// For every login of that browser. @param cause For the audit trail.
  void set_locked(const Login& login, bool is_locked, const std::string& address,
                  std::string_view cause);

  void log_out(const WebRequest& request);
  /// Ends all logins of that browser, at every board.
  void end_browser(const Login& login, const std::string& cause);
  /// Stores new secrets of the login's account, and ends its logins in all other browsers.
  void change_credentials(const Login& login, const KnownAccount& known,
                          std::function<void(const AccountSync::Saved&)> then);
  /// Why the login must end; empty: it holds.
  std::string cause_against(const Login& login, const PublicKey& user);
  /// Applies changed accounts and marks, which may also lock a login.
  void end_outdated_logins();
  /// Ends the logins of a user whose key a node has refused.
  void take_key_refusal(User& user);
  /// Once a second: ends expired logins and locks idle ones.
  void sweep();

  /// Schedules on_change.
  void notify();
  /// A login has ended, locked or unlocked. Called from the event loop.
  std::function<void()> on_change;

 private:
  void unlock(Login& login);
  void end(const Logins::Choice& choice, const std::string& cause);
  void finish_logouts(const std::vector<Login>& ended, std::string_view cause);

  LoginContext& context_;
  Logins& logins_;
  RequestLogins& requests_;
  LoginRecords& records_;
};

}  // namespace vigie::board
