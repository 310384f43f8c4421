// Accounts, passwords and cookies, and one connection to the federation per logged-in user.
//
// A user's key is in memory only from login until their last login ends, so an intruder on the
// board's machine gets the keys of logged-in users and no others.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "config/settings/board_file.hpp"
#include "nodes/board/exams/recent_exams.hpp"
#include "nodes/board/http/web.hpp"
#include "nodes/board/http/worker.hpp"
#include "nodes/board/store/accounts.hpp"
#include "nodes/board/store/logins.hpp"
#include "nodes/board/user_connection.hpp"

namespace vigie::board {

struct User {
  std::string account;  ///< name of it
  link::KeyPair keys;
  PersonId person;
  std::unique_ptr<UserConnection> connection;
  BootTime used;  ///< last asked for something
  RecentExams recent;
};

/// `text` in the language of whoever asked, with its code.
WebAnswer refusal(const WebRequest& request, const Error& error);
WebAnswer refusal(const WebRequest& request, int status, const char* code, const char* english,
                  const char* french);
Language language_of(const WebRequest& request);

class LoginService {
 public:
  /// Hears of whom a centre has let in; they are told by `answer`.
  using Welcome = std::function<void(User&, std::function<void()> answer)>;
  LoginService(const settings::BoardSettings& settings, const Accounts& people, Loop& loop,
               const SchemaJson& words, std::function<SiteId()> site, Welcome welcome);

  /// Nothing: nobody, or they have to type their password again; `why` says which.
  User* authenticate(const WebRequest& request, WebAnswer& why);
  /// Their login, locked or not. Nothing: nobody.
  Login* login(const WebRequest& request);
  /// True if the request names the person it acts for (X-Vigie-Person, or ?as=) and its cookie is
  /// another person's. All tabs of a browser share one cookie, so a stale tab sends the newest.
  bool is_for_other_person(const WebRequest& request);
  User* user_of(const Login& login);
  /// By their account; null: nobody of that name is there.
  User* user_named(const std::string& account);
  /// Locks it when nobody has touched the screen for long.
  void look(Login& login) const;

  // Each answers by itself.
  void log_in(const WebRequest& request, const Json& body, const Reply& reply);
  void enrol(const WebRequest& request, const Json& body, const Reply& reply);
  void lock(const WebRequest& request, const Reply& reply);
  void unlock(const WebRequest& request, const Json& body, const Reply& reply);
  void log_out(const WebRequest& request, const Reply& reply);

  /// Demonstrations only: whoever opens the returned path is that person, without a password.
  std::string make_login_link(const std::string& name, const link::KeyPair& keys,
                              const std::string& post);
  /// @return false: no such path.
  bool enter(const WebRequest& request, const Reply& reply);

  /// Once a second: ends what nobody uses.
  void sweep();
  /// Any who has a connection; null: nobody.
  User* any_connected_user();

 private:
  std::shared_ptr<void> reserve_password_slot(const WebRequest& request, const Reply& reply);
  void check_password(const WebRequest& request, const Json& body, const Reply& reply,
                      std::function<void(const Account&, const link::KeyPair&)> then);
  void open(const WebRequest& request, const Account& account, const link::KeyPair& keys,
            const std::string& post, const Reply& reply);
  void welcome(const WebRequest& request, User& user, WebAnswer answer, const Reply& reply);
  User& user_for(const std::string& name, const link::KeyPair& keys, const std::string& post);
  bool has_login_link(const std::string& account) const;
  std::string token_in(const WebRequest& request) const;
  std::pair<std::string, std::string> cookie(const std::string& token) const;

  const settings::BoardSettings& settings_;
  const Accounts& accounts_;
  Loop& loop_;
  const SchemaJson& schema_;
  std::function<SiteId()> site_;
  Welcome welcome_;
  std::map<std::string, int> turns_;  ///< passwords that wait, by address
  Worker passwords_;
  Logins logins_;
  LoginThrottle throttle_;
  std::shared_ptr<client::Carrier> carrier_ = std::make_shared<client::Carrier>();
  std::map<std::string, User> users_;               ///< by account
  std::map<std::string, std::string> login_links_;  ///< account by path
  std::map<std::uint64_t, Waiting> pauses_;         ///< of passwords that wait for their turn
  std::uint64_t next_pause_ = 1;
};

}  // namespace vigie::board
