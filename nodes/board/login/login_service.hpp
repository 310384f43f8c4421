// Who is logged in: maps a request's cookie or token to a login and its user, and locks and ends
// logins. The routes that check passwords and codes are in login_routes.hpp, and use the parts that
// this class owns.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "config/settings/board_file.hpp"
#include "nodes/board/connection/users.hpp"
#include "nodes/board/http/timeouts.hpp"
#include "nodes/board/json/refusal.hpp"
#include "nodes/board/login/account_sync.hpp"
#include "nodes/board/login/login_audit.hpp"
#include "nodes/board/store/logins.hpp"
#include "nodes/board/store/secret_checks.hpp"
#include "nodes/board/store/tickets.hpp"
#include "nodes/board/store/token_checks.hpp"

namespace vigie::board {

/// A login whose password was right, and whose second factor is missing.
struct PendingLogin {
  std::string id;  ///< not the cookie
  PersonId person;
};

/// The token of `Authorization: Bearer`. A request that has one is never judged by its cookie.
std::optional<std::string> bearer_token(const WebRequest& request);
WebAnswer busy_refusal(const WebRequest& request);

class LoginService {
 public:
  /// @param own_key The board's, for accounts and the audit trail.
  LoginService(const settings::BoardSettings& settings, Accounts& accounts,
               const std::optional<link::KeyPair>& own_key, Loop& loop, const SchemaJson& schema,
               DirectoryCache& names);

  /// Null: the request has no access, and `why` is its refusal.
  User* authenticate(const WebRequest& request, WebAnswer& why);
  /// Locked or not. Null: there is none, or it is pending.
  Login* login(const WebRequest& request);
  /// Also a pending one.
  Login* any_login(const WebRequest& request);
  /// Such as "key_revoked"; empty: unknown.
  std::string cause_of_end(const WebRequest& request) const;
  /// True if the request names the person it acts for (X-Vigie-Person, or ?as=) and its cookie is
  /// another person's. All tabs of a browser share one cookie, so a stale tab sends the newest.
  bool is_for_other_person(const WebRequest& request);
  User* user_of(const Login& login) { return users_.find(login.person); }
  /// By User::account; null: unknown.
  User* user_named(const std::string& account) { return users_.find(account); }
  /// The directory's, narrowed to the key's.
  Set<Role> roles_of(const User& user) const;
  /// One of those, or a role that a local room lends the user.
  bool may_act_as(const User& user, Role role) const;

  /// Adds `login` as pending, in place of the request's login.
  Login& begin(const WebRequest& request, Login login);
  /// As a cookie or, for another board's page, as `login` in the body. Empty: clears the cookie.
  void send_secret(WebAnswer& answer, const WebRequest& request, const std::string& secret) const;
  /// Gives a pending login access. @param method For the audit trail.
  void complete(Login& login, const WebRequest& request, std::string_view method);
  /// Locks it when nobody has touched the screen for long.
  void lock_if_idle(Login& login);
  /// For every login of that browser. @param cause For the audit trail.
  void set_locked(const Login& login, bool is_locked, const std::string& address,
                  std::string_view cause);
  void log_out(const WebRequest& request);
  /// Stores new secrets of the login's account, and ends its logins in all other browsers.
  void change_credentials(const Login& login, const KnownAccount& known,
                          std::function<void(const AccountSync::Saved&)> then);
  /// One that is up, by preference the board's own; null: none.
  UserConnection* any_connection();
  /// Null: the board has no key.
  UserConnection* own_connection() { return own_connection_.get(); }
  /// Once a second.
  void sweep();
  /// A login has ended, locked or unlocked. Called from the event loop.
  std::function<void()> on_change;

  // The second factor (second_factor_routes.cpp).
  bool requires_second_factor() const;
  /// 401 with the methods that can complete this pending login.
  WebAnswer second_factor_refusal(const WebRequest& request, const Login& login);
  void offer_provider() { has_provider_ = true; }
  std::optional<PendingLogin> pending_login(const WebRequest& request);
  /// OpenID Connect has confirmed the person. @return false: the pending login has ended.
  bool pass_provider(const std::string& id, const WebRequest& request, std::string logout_url);
  void fail_provider(const std::string& id, const WebRequest& request, std::string_view why);

  // Logins without a password (key_logins.cpp).
  /// Logs a token in at its first use, or restores a login from before a restart. Then it calls
  /// `then`, or `refuse`. Any other request passes at once.
  void admit(const WebRequest& request, const Reply& refuse, std::function<void()> then);
  /// Demonstrations only: whoever opens the returned path is that person, without a password.
  std::string make_login_link(const std::string& name, const link::KeyPair& keys,
                              const std::string& post);
  bool has_login_links() const { return !login_links_.empty(); }
  /// @return false: no such path.
  bool enter(const WebRequest& request, const Reply& reply);

  // Logins from another board, or from before a restart (resumed_logins.cpp).
  /// Sets `ticket`, if the login has one.
  void add_ticket(Json& reply, const Login& login);
  void resume(const WebRequest& request, const std::string& ticket, const Reply& reply);
  /// The request's login as it is on disk. admit() decides whether it still holds.
  std::optional<Ticket> saved_login(const WebRequest& request) const;
  /// Delays a reply until logins and their marks are on disk and replicated, for two seconds at
  /// most.
  Reply once_stored(Reply reply);
  std::size_t login_count() const { return logins_.size(); }
  std::uint64_t resume_count() const { return resume_count_; }

  // For the routes.
  void record(const Login& login, const std::string& address, std::string_view event,
              std::string_view outcome, std::string_view detail = {});
  /// Null: the login has no account. Valid until accounts change.
  const KnownAccount* account_of(const Login& login);
  const settings::BoardSettings& settings() const { return settings_; }
  const Directory& directory() const { return *names_.directory(); }
  Accounts& accounts() { return accounts_; }
  AccountSync& sync() { return sync_; }
  LoginAudit& audit() { return audit_; }
  SecretChecks& checks() { return checks_; }
  Users& users() { return users_; }
  Worker& hashing() { return hashing_; }

 private:
  /// Gets a valid ticket, or the cause of the login's end, or neither if the board cannot tell.
  using OnVerdict = std::function<void(const Ticket*, const std::string& cause)>;

  /// A key of Logins. The prefix keeps a cookie from naming a token's login.
  static std::string cookie_key(const std::string& secret) { return "cookie " + secret; }
  std::string secret_in(const WebRequest& request) const;
  std::string token_in(const WebRequest& request) const;
  static WebAnswer log_in_refusal(const WebRequest& request, const std::string& cause);
  void unlock(Login& login);
  /// Why the login must end; empty: it holds.
  std::string cause_against(const Login& login, const PublicKey& user);
  /// Ends all logins of that browser, at every board.
  void end_browser(const Login& login, const std::string& cause);
  void end(const Logins::Choice& choice, const std::string& cause);
  void end_outdated_logins();
  void finish_logouts(const std::vector<Login>& ended, std::string_view cause);
  void take_key_refusal(User& user);
  void notify();
  void check_token(const WebRequest& request, const std::function<void(const Result<void>&)>& done);

  Ticket ticket_of(const Login& login);
  UtcTime locked_at(const Login& login);
  void add_mark(const Ticket& ticket, Mark mark);
  void save_logins();
  void expire_records();
  std::string cause_against(const Ticket& ticket);
  User& open_user(const Ticket& ticket);
  /// Reads the marks and board keys afresh, opens the ticket, and has a node accept the user's key.
  void check_ticket(const std::function<std::optional<Ticket>()>& open, const OnVerdict& then);
  Login& adopt(const Ticket& ticket, const std::string& secret, const WebRequest& request,
               std::string_view method);
  WebAnswer finish_resume(const WebRequest& request, const Ticket& ticket);
  void restore(const WebRequest& request, const Reply& refuse, const std::function<void()>& then);
  /// `then` also runs after the timeout.
  void wait_for(std::function<bool()> is_done, Millis timeout, std::function<void()> then);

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
  TokenChecks token_checks_;
  Logins logins_;
  std::optional<Tickets> tickets_;  ///< nothing: the board has no key
  RecordFolder saved_;              ///< by the hash of the login's secret
  Timeouts timeouts_{loop_};
  BootTime expiry_due_, refusal_record_due_;
  std::uint64_t resume_count_ = 0;
  std::map<std::string, Login> login_links_;  ///< by path
  bool has_provider_ = false;
};

}  // namespace vigie::board
