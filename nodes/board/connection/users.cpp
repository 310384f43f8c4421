#include "nodes/board/connection/users.hpp"

#include <sodium.h>

#include <algorithm>
#include <utility>

namespace vigie::board {
namespace {

constexpr Millis rest_after{15'000};  ///< without a browser and without a question

/// In a local room, a reader may also regulate and steer.
/// @param own The user's roles in the directory.
bool may_borrow(const User& user, Set<Role> own, Role role) {
  return (role == Role::regulator || role == Role::duty_head) && own.contains(Role::reader) &&
         user.only_role == Role::none && user.connection->has_local_room();
}

}  // namespace

std::unique_ptr<UserConnection> Users::make_connection(const link::KeyPair& keys,
                                                       const std::string& only_centre) const {
  client::ClientOptions options;
  options.name = "board " + settings_.site;
  options.federation = settings_.federation;
  options.keys = keys;
  options.carrier = carrier_;
  options.home = settings_.site;
  for (const settings::Centre& centre : settings_.centres) {
    if (!only_centre.empty() && centre.site != only_centre) continue;
    options.endpoints.push_back(
        {centre.site, "tcp://" + settings::text_of(centre.address), centre.key});
  }
  if (options.endpoints.empty() && !only_centre.empty()) return nullptr;
  return std::make_unique<UserConnection>(loop_, schema_, std::move(options));
}

User& Users::open(const std::string& account, const std::string& name, const link::KeyPair& keys) {
  User& user = users_[account];
  user.used = client::boot_now();
  if (user.connection) return user;
  user.account = account;
  user.name = name;
  user.keys = keys;
  user.connection = make_connection(keys);
  user.connection->on_key_refused = [this, &user] { on_key_refused(user); };
  user.connection->is_local_role = [this, &user](Role role) {
    const Set<Role> own = names_.roles_of(user.person);
    return !own.contains(role) && may_borrow(user, own, role);
  };
  return user;
}

User* Users::find(const std::string& account) {
  const auto at = users_.find(account);
  return at == users_.end() ? nullptr : &at->second;
}

void Users::connect(User& user, Millis timeout, std::function<void(Result<User*>)> then) {
  // Posted, so that `then` may close the connection that calls back.
  const auto finish = [this, account = user.account, then = std::move(then)](Result<void> outcome) {
    loop_.post([this, account, then, outcome] {
      if (!outcome) return then(outcome.error());
      User* found = find(account);
      if (!found) return then(Error{Errc::stopping, ""});
      then(found);
    });
  };
  user.used = client::boot_now();
  user.connection->connect(timeout, [this, &user, finish](Result<PersonId> person) {
    if (!person) return finish(person.error());
    const Welcome& welcome = user.connection->client()->welcome();
    user.person = *person;
    user.key_id = welcome.key;
    user.only_role = welcome.key_role;
    user.used = client::boot_now();
    names_.fetch(*user.connection, [finish] { finish({}); });
  });
}

User* Users::most_recent() {
  User* found = nullptr;
  for (auto& [account, user] : users_) {
    if (user.connection->is_up() && (!found || user.used > found->used)) found = &user;
  }
  return found;
}

Set<Role> Users::roles_of(const User& user) const {
  const Set<Role> all = names_.roles_of(user.person);
  if (user.only_role == Role::none) return all;
  const bool is_held = all.contains(user.only_role) || !names_.directory()->version;
  return is_held ? Set<Role>::of(user.only_role) : Set<Role>{};
}

bool Users::may_act_as(const User& user, Role role) const {
  const Set<Role> own = roles_of(user);
  return own.contains(role) || may_borrow(user, own, role);
}

bool Users::has_login_links() const {
  return std::ranges::any_of(users_, [](const auto& entry) { return entry.second.has_login_link; });
}

void Users::sweep(const std::function<bool(const User&)>& has_login) {
  const BootTime now = client::boot_now();
  for (auto at = users_.begin(); at != users_.end();) {
    User& user = at->second;
    const bool is_logged_in = has_login(user);
    if (user.connection->is_attended() || now - user.used < rest_after) {
      user.is_resting = false;
    } else if (!user.is_resting || !is_logged_in) {
      user.is_resting = user.connection->rest();
    }
    if (is_logged_in && !user.connection->client()) {
      user.connection->connect(1_s, [](const Result<PersonId>&) {});
    }
    if (!user.is_resting || is_logged_in || user.has_login_link) {
      ++at;
      continue;
    }
    sodium_memzero(user.keys.secret_key.data(), user.keys.secret_key.size());
    at = users_.erase(at);
  }
}

}  // namespace vigie::board
