#include "nodes/board/login/login_context.hpp"

namespace vigie::board {
namespace {

constexpr Millis check_interval{10};

}  // namespace

LoginContext::LoginContext(const settings::BoardSettings& settings, Accounts& accounts,
                           const std::optional<link::KeyPair>& own_key, Loop& loop,
                           const SchemaJson& schema, DirectoryCache& names)
    : settings_(settings),
      accounts_(accounts),
      loop_(loop),
      names_(names),
      users_(settings, loop, schema, names),
      own_connection_(own_key ? users_.make_connection(*own_key) : nullptr),
      hashing_(loop),
      disk_(loop),
      sync_(accounts, loop, disk_, own_connection_.get(), settings.data / "marks"),
      audit_(settings, disk_, own_connection_.get()),
      checks_(loop, client::boot_now) {}

const KnownAccount* LoginContext::account_of(const Login& login) {
  const User* user = login.kind == LoginKind::password ? user_of(login) : nullptr;
  return user ? accounts_.find(user->keys.public_key) : nullptr;
}

void LoginContext::record(const Login& login, const std::string& address, std::string_view event,
                          std::string_view outcome, std::string_view detail) {
  const User* user = user_of(login);
  audit_.record({std::string(event), std::string(outcome), address,
                 user ? user->person : PersonId{}, user ? user->key_id : KeyId{},
                 std::string(detail)});
}

UserConnection* LoginContext::any_connection() {
  if (own_connection_ && own_connection_->is_up()) return own_connection_.get();
  User* user = users_.most_recent();
  return user ? user->connection.get() : nullptr;
}

void LoginContext::wait_for(std::function<bool()> is_done, Millis timeout,
                            std::function<void()> then) {
  if (timeout <= 0_ms || is_done()) return then();
  timeouts_.start(check_interval, [this, is_done, then, end = client::boot_now() + timeout] {
    wait_for(is_done, end - client::boot_now(), then);
  });
}

}  // namespace vigie::board
