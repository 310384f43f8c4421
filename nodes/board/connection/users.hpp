// The people and programs whose keys the board holds, each with one connection to the federation.
//
// A key is in memory only from login until its last login ends, so an intruder on the board's
// machine gets the keys of logged-in users and no others.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "config/settings/board_file.hpp"
#include "nodes/board/connection/directory_cache.hpp"
#include "nodes/board/connection/user_connection.hpp"
#include "nodes/board/exams/recent_exams.hpp"

namespace vigie::board {

struct User {
  std::string account;  ///< identifies the user; not for display
  std::string name;     ///< for display while the directory is unknown
  link::KeyPair keys;
  PersonId person;
  KeyId key_id;
  Role only_role = Role::none;  ///< of a key that is limited to one role
  std::unique_ptr<UserConnection> connection;
  BootTime used;  ///< last asked for something
  RecentExams recent;
  bool has_login_link = false;  ///< kept without a login
  bool is_resting = false;      ///< its sessions were closed since it was last used
};

class Users {
 public:
  Users(const settings::BoardSettings& settings, Loop& loop, const SchemaJson& schema,
        DirectoryCache& names)
      : settings_(settings), loop_(loop), schema_(schema), names_(names) {}

  /// Finds or adds the user.
  User& open(const std::string& account, const std::string& name, const link::KeyPair& keys);
  /// Null: unknown.
  User* find(const std::string& account);
  /// Waits until a node accepts the user's key and the directory is fetched. `then` runs once, from
  /// the event loop. @errors unreachable; Why::key_revoked.
  void connect(User& user, Millis timeout, std::function<void(Result<User*>)> then);
  /// The connected user who was active last; null: none.
  User* most_recent();
  /// The directory's, narrowed to the key's.
  Set<Role> roles_of(const User& user) const;
  /// One of those, or a role that a local room lends the user.
  bool may_act_as(const User& user, Role role) const;
  /// True only at a demonstration's board.
  bool has_login_links() const;
  /// @param only_centre Empty: any. Otherwise the result is null if the settings do not list it.
  std::unique_ptr<UserConnection> make_connection(const link::KeyPair& keys,
                                                  const std::string& only_centre = {}) const;

  /// Once a second. Closes the sessions of idle users, and forgets those without a login. A user
  /// with a login stays connected without a session, so that a node can report a revocation.
  void sweep(const std::function<bool(const User&)>& has_login);

  /// A node has turned the user's key away. Called from within the user's connection.
  std::function<void(User&)> on_key_refused;

 private:
  const settings::BoardSettings& settings_;
  Loop& loop_;
  const SchemaJson& schema_;
  DirectoryCache& names_;
  std::shared_ptr<client::Carrier> carrier_ = std::make_shared<client::Carrier>();
  std::map<std::string, User> users_;  ///< by account
};

}  // namespace vigie::board
