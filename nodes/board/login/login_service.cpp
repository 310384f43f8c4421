#include "nodes/board/login/login_service.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/terms/codes.hpp"
#include "nodes/board/http/proxy.hpp"

namespace vigie::board {
namespace {

// Keys of Logins. The prefixes keep a cookie from naming a token's login.
std::string cookie_key(std::string_view cookie) { return "cookie " + std::string(cookie); }
std::string bearer_key(std::string_view token) { return "bearer " + hash_name(token); }

}  // namespace

std::optional<std::string> bearer_token(const WebRequest& request) {
  constexpr std::string_view scheme = "Bearer";
  const std::string header = request.header("authorization");
  if (!hl7::same_text(header.substr(0, header.find(' ')), scheme)) return std::nullopt;
  return header.substr(std::min(header.find_first_not_of(' ', scheme.size()), header.size()));
}

WebAnswer busy_refusal(const WebRequest& request) {
  return refusal(request, 503, "busy", "too many logins at once: try again",
                 "trop de connexions simultanées : réessayez");
}

LoginService::LoginService(const settings::BoardSettings& settings, Accounts& accounts,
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
      sync_(accounts, loop, disk_, own_connection_.get()),
      audit_(settings, disk_, own_connection_.get()),
      checks_(loop, client::boot_now),
      logins_(settings.lock_after, settings.login_lasts) {
  users_.on_key_refused = [this](User& user) { take_key_refusal(user); };
  sync_.on_change = [this] { end_outdated_logins(); };
}

// Cookies. Another port is another board: browsers send it both cookies.

std::pair<std::string, std::string> LoginService::cookie(const std::string& token) const {
  // Without Max-Age, the browser drops the cookie when it closes.
  return {"Set-Cookie", "vigie-" + std::to_string(settings_.listen.port) + '=' + token +
                            "; Path=/; HttpOnly; SameSite=Strict" +
                            (token.empty() ? "; Max-Age=0" : "") +
                            (is_https(settings_) ? "; Secure" : "")};
}

std::string LoginService::token_in(const WebRequest& request) const {
  if (const auto token = bearer_token(request)) return bearer_key(*token);
  const std::string all = request.header("cookie");
  const std::string name = "vigie-" + std::to_string(settings_.listen.port) + '=';
  for (std::size_t at = 0; at < all.size();) {
    const std::size_t end = std::min(all.find(';', at), all.size());
    if (all.compare(at, name.size(), name) == 0) {
      return cookie_key(all.substr(at + name.size(), end - at - name.size()));
    }
    at = all.find_first_not_of("; ", end);
  }
  return {};
}

// From a request to its user.

Login* LoginService::any_login(const WebRequest& request) {
  const BootTime now = client::boot_now();
  Login* found = logins_.find(token_in(request), now);
  if (found && found->kind == LoginKind::token) found->active = now;
  return found;
}

Login* LoginService::login(const WebRequest& request) {
  Login* found = any_login(request);
  return found && !found->is_pending ? found : nullptr;
}

std::string LoginService::cause_of_end(const WebRequest& request) const {
  return logins_.cause_of_end(token_in(request));
}

bool LoginService::is_for_other_person(const WebRequest& request) {
  const Login* mine = any_login(request);
  const User* user = mine ? user_of(*mine) : nullptr;
  if (!user) return false;
  const auto differs = [person = std::to_string(user->person.value)](const std::string& named) {
    return !named.empty() && named != person;
  };
  return differs(request.header("x-vigie-person")) || differs(request.value("as"));
}

Set<Role> LoginService::roles_of(const User& user) const {
  const Set<Role> all = names_.roles_of(user.person);
  if (user.only_role == Role::none) return all;
  const bool is_held = all.contains(user.only_role) || !directory().version;
  return is_held ? Set<Role>::of(user.only_role) : Set<Role>{};
}

bool LoginService::may_act_as(const User& user, Role role) const {
  const Set<Role> own = roles_of(user);
  return own.contains(role) || may_borrow(user, own, role);
}

const KnownAccount* LoginService::account_of(const Login& login) {
  const User* user = login.kind == LoginKind::password ? user_of(login) : nullptr;
  return user ? accounts_.find(user->keys.public_key) : nullptr;
}

WebAnswer LoginService::log_in_refusal(const WebRequest& request) const {
  Json more = Json::object();
  if (const std::string cause = cause_of_end(request); !cause.empty()) more["why"] = cause;
  return refusal(request, 401, "log_in", "log in first: POST /api/v1/login",
                 "connectez-vous d'abord", more);
}

User* LoginService::authenticate(const WebRequest& request, WebAnswer& why) {
  Login* mine = any_login(request);
  User* user = mine ? user_of(*mine) : nullptr;
  if (!user || mine->is_pending) {
    why = user ? second_factor_refusal(request, *mine) : log_in_refusal(request);
    return nullptr;
  }
  look(*mine);
  // A wall screen outlasts the idle lock. This reply has no patient data (federation_status.cpp).
  const bool is_wall = request.method == "GET" && request.path == "/api/v1/federation";
  if (mine->is_locked && !is_wall) {
    why = refusal(request, 423, "locked", "locked: POST /api/v1/unlock", "écran verrouillé");
    return nullptr;
  }
  user->used = client::boot_now();
  if (request.method != "GET") mine->active = user->used;  // somebody types, or presses
  return user;
}

// A login's life.

void LoginService::record(const Login& login, const std::string& address, std::string_view event,
                          std::string_view outcome, std::string_view detail) {
  const User* user = user_of(login);
  audit_.record({std::string(event), std::string(outcome), address,
                 user ? user->person : PersonId{}, user ? user->key_id : KeyId{},
                 std::string(detail)});
}

void LoginService::notify() {
  loop_.post([this] { on_change(); });
}

std::pair<std::string, std::string> LoginService::begin(const WebRequest& request, Login login,
                                                        Login*& added) {
  login.id = login.browser = draw_token(16);
  login.address = request.from;
  login.is_pending = true;
  const Login* previous = any_login(request);
  if (previous && previous->person == login.person) {
    login.browser = previous->browser;
    login.provider_logout_url = previous->provider_logout_url;
  } else if (previous) {  // the previous person's open sockets must not go on receiving
    end([browser = previous->browser](const Login& one) { return one.browser == browser; },
        "other_person");
  }
  const std::string token = draw_token();
  added = &logins_.add(cookie_key(token), std::move(login), client::boot_now());
  return cookie(token);
}

void LoginService::complete(Login& login, const WebRequest& request, std::string_view method) {
  login.is_pending = false;
  logins_.for_each([&](Login& one) {
    if (one.browser != login.browser) return;
    one.is_locked = false;
    one.active = client::boot_now();
  });
  if (User* user = user_of(login)) user->connection->set_post(login.post);
  record(login, request.from, "login", "ok", method);
  notify();
}

void LoginService::look(Login& login) {
  if (!logins_.look(login, client::boot_now())) return;
  record(login, login.address, "lock", "ok", "idle");
  notify();
}

void LoginService::set_locked(const Login& login, bool is_locked, const std::string& address,
                              std::string_view cause) {
  logins_.for_each([&](Login& one) {
    if (one.browser != login.browser || one.kind != LoginKind::password) return;
    one.is_locked = is_locked;
    one.active = client::boot_now();
  });
  record(login, address, is_locked ? "lock" : "unlock", "ok", cause);
  notify();
}

void LoginService::end(const Logins::Choice& choice, const std::string& cause) {
  const std::vector<Login> ended = logins_.end(choice, cause);
  for (const Login& login : ended) record(login, login.address, "logout", "ok", cause);
  if (!ended.empty()) notify();
}

std::pair<std::string, std::string> LoginService::log_out(const WebRequest& request) {
  if (Login* mine = any_login(request)) {
    mine->address = request.from;
    end([browser = mine->browser](const Login& one) { return one.browser == browser; }, "logout");
  }
  return cookie({});
}

void LoginService::change_credentials(const Login& login, const KnownAccount& known,
                                      std::function<void(const AccountSync::Saved&)> then) {
  logins_.for_each([&](Login& one) {
    const bool is_spared = &one == &login || (one.browser == login.browser && !one.is_pending);
    if (is_spared) one.credentials = known.account.editions;
  });
  sync_.save(known, std::move(then));
  end_outdated_logins();
}

void LoginService::end_outdated_logins() {
  end(
      [this](const Login& login) {
        const KnownAccount* known = account_of(login);
        return known && known->state == KeyState::revoked;
      },
      "key_revoked");
  end(
      [this](const Login& login) {
        const KnownAccount* known = account_of(login);
        return known && known->account.editions != login.credentials;
      },
      "credentials_changed");
}

void LoginService::take_key_refusal(User& user) {
  end([&](const Login& login) { return login.person == user.account; }, "key_revoked");
  user.used = {};
  const KnownAccount* known = accounts_.find(user.keys.public_key);
  if (!known || known->state >= KeyState::refused) return;
  KnownAccount refused = *known;
  refused.state = KeyState::refused;
  sync_.save(refused);
}

UserConnection* LoginService::any_connection() {
  if (own_connection_ && own_connection_->is_up()) return own_connection_.get();
  User* user = users_.most_recent();
  return user ? user->connection.get() : nullptr;
}

void LoginService::sweep() {
  for (const Login& login : logins_.sweep(client::boot_now())) {
    record(login, login.address, "logout", "ok", "expired");
  }
  logins_.for_each([this](Login& login) { look(login); });
  users_.sweep([this](const User& user) { return logins_.has(user.account); });
  checks_.sweep();
  sync_.sweep();
  audit_.sweep();
}

}  // namespace vigie::board
