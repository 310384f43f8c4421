// The resources that all parts of the login service share: accounts, users, the board's own
// connection, the audit trail and two worker threads.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "config/settings/board_file.hpp"
#include "nodes/board/connection/users.hpp"
#include "nodes/board/http/timeouts.hpp"
#include "nodes/board/login/account_sync.hpp"
#include "nodes/board/login/login_audit.hpp"
#include "nodes/board/store/logins.hpp"
#include "nodes/board/store/secret_checks.hpp"

namespace vigie::board {

class LoginContext {
 public:
  /// @param own_key The board's, for accounts and the audit trail.
  LoginContext(const settings::BoardSettings& settings, Accounts& accounts,
               const std::optional<link::KeyPair>& own_key, Loop& loop, const SchemaJson& schema,
               DirectoryCache& names);

  User* user_of(const Login& login) { return users_.find(login.person); }
  /// Null: the login has no account. Valid until accounts change.
  const KnownAccount* account_of(const Login& login);
  void record(const Login& login, const std::string& address, std::string_view event,
              std::string_view outcome, std::string_view detail = {});
  /// One that is up, by preference the board's own; null: none.
  UserConnection* any_connection();
  /// Null: the board has no key.
  UserConnection* own_connection() { return own_connection_.get(); }
  bool has_key() const { return own_connection_ != nullptr; }
  /// `then` also runs after the timeout.
  void wait_for(std::function<bool()> is_done, Millis timeout, std::function<void()> then);

  const settings::BoardSettings& settings() const { return settings_; }
  const Directory& directory() const { return *names_.directory(); }
  Accounts& accounts() { return accounts_; }
  AccountSync& sync() { return sync_; }
  LoginAudit& audit() { return audit_; }
  SecretChecks& checks() { return checks_; }
  Users& users() { return users_; }
  Worker& hashing() { return hashing_; }
  Worker& disk() { return disk_; }
  Loop& loop() { return loop_; }

 private:
  const settings::BoardSettings& settings_;
  Accounts& accounts_;
  Loop& loop_;
  DirectoryCache& names_;
  Users users_;
  std::unique_ptr<UserConnection> own_connection_;
  Worker hashing_, disk_;
  AccountSync sync_;
  LoginAudit audit_;
  SecretChecks checks_;
  Timeouts timeouts_{loop_};
};

}  // namespace vigie::board
