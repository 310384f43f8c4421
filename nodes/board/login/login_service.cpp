#include "nodes/board/login/login_service.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "nodes/board/http/proxy.hpp"
#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {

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
      sync_(accounts, loop, disk_, own_connection_.get(), settings.data / "marks"),
      audit_(settings, disk_, own_connection_.get()),
      checks_(loop, client::boot_now),
      logins_(settings.lock_after, settings.login_lasts),
      tickets_(own_key),
      saved_(settings.data / "logins", disk_) {
  users_.on_key_refused = [this](User& user) { take_key_refusal(user); };
  sync_.on_change = [this] {
    tickets_->trust(sync_.board_keys());
    end_outdated_logins();
  };
}

// Cookies. Another port is another board: browsers send it both cookies.

void LoginService::send_secret(WebAnswer& answer, const WebRequest& request,
                               const std::string& secret) const {
  const bool is_own_page = is_same_origin(request, settings_);
  if (!secret.empty() && !answer.body.empty() &&
      (!is_own_page || request.headers.contains("x-vigie-login"))) {
    Json body = Json::parse(answer.body);
    body["login"] = secret;
    answer.body = dumped(body);
  }
  if (!is_own_page) return;
  // Without Max-Age, the browser drops the cookie when it closes.
  answer.headers.emplace_back("Set-Cookie", "vigie-" + std::to_string(settings_.listen.port) + '=' +
                                                secret + "; Path=/; HttpOnly; SameSite=Strict" +
                                                (secret.empty() ? "; Max-Age=0" : "") +
                                                (is_https(settings_) ? "; Secure" : ""));
}

std::string LoginService::token_in(const WebRequest& request) const {
  const auto token = bearer_token(request);
  return token ? "bearer " + hash_name(*token) : cookie_key(secret_in(request));
}

std::string LoginService::secret_in(const WebRequest& request) const {
  if (tickets_ && !is_allowed_origin(request, settings_)) return {};
  if (std::string secret = request.header("x-vigie-login"); !secret.empty()) return secret;
  for (const std::string& offer : support::split(request.header("sec-websocket-protocol"), ",; ")) {
    if (offer.starts_with("login.")) return offer.substr(offer.find('.') + 1);
  }
  if (is_other_board(request, settings_)) return {};
  const std::string all = request.header("cookie");
  const std::string name = "vigie-" + std::to_string(settings_.listen.port) + '=';
  for (std::size_t at = 0; at < all.size();) {
    const std::size_t end = std::min(all.find(';', at), all.size());
    if (all.compare(at, name.size(), name) == 0) {
      return all.substr(at + name.size(), end - at - name.size());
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

WebAnswer LoginService::log_in_refusal(const WebRequest& request, const std::string& cause) {
  Json more = Json::object();
  if (!cause.empty()) more["why"] = cause;
  return refusal(request, 401, "log_in", "log in first: POST /api/v1/login",
                 "connectez-vous d'abord", more);
}

User* LoginService::authenticate(const WebRequest& request, WebAnswer& why) {
  Login* mine = any_login(request);
  User* user = mine ? user_of(*mine) : nullptr;
  if (!user || mine->is_pending) {
    why = user ? second_factor_refusal(request, *mine)
               : log_in_refusal(request, cause_of_end(request));
    return nullptr;
  }
  lock_if_idle(*mine);
  // A wall screen and a hospital's alarm outlast the lock. These replies have no patient data.
  const bool ignores_lock =
      request.method == "GET" &&
      (request.path == "/api/v1/federation" || request.path == "/api/v1/critical-results" ||
       request.path == "/api/v1/due-alerts");
  if (mine->is_locked && !ignores_lock) {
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

Login& LoginService::begin(const WebRequest& request, Login login) {
  login.secret = generate_token();
  login.begun_at = utc_now();
  login.id = generate_token(16);
  login.browser = generate_token(16);
  login.address = request.from;
  login.is_pending = true;
  const Login* previous = any_login(request);
  if (previous && previous->person == login.person) {
    login.browser = previous->browser;
    login.unlocked_at = previous->unlocked_at;
    login.provider_logout_url = previous->provider_logout_url;
  } else if (previous) {  // the previous person's open sockets must not go on receiving
    end_browser(*previous, "other_person");
  } else if (const auto saved = saved_login(request);
             saved && saved->keys != user_of(login)->keys) {
    add_mark(*saved, logout_mark(saved->login));
  }
  return logins_.add(cookie_key(login.secret), login, client::boot_now());
}

void LoginService::unlock(Login& login) {
  login.is_locked = false;
  login.active = client::boot_now();
  login.saved_active.reset();
  if (!tickets_ || login.is_pending) return;
  // Later than the lock, even if that came from a board whose clock is ahead.
  login.unlocked_at = std::max({utc_now(), login.unlocked_at, locked_at(login) + 1_ms});
}

void LoginService::complete(Login& login, const WebRequest& request, std::string_view method) {
  login.is_pending = false;
  logins_.for_each([&](Login& one) {
    if (one.browser == login.browser) unlock(one);
  });
  if (User* user = user_of(login)) user->connection->set_post(login.post);
  record(login, request.from, "login", "ok", method);
  notify();
}

void LoginService::lock_if_idle(Login& login) {
  if (!logins_.lock_if_idle(login, client::boot_now())) return;
  record(login, login.address, "lock", "ok", "idle");
  notify();
}

void LoginService::set_locked(const Login& login, bool is_locked, const std::string& address,
                              std::string_view cause) {
  logins_.for_each([&](Login& one) {
    if (one.browser != login.browser || one.kind != LoginKind::password) return;
    if (!is_locked) return unlock(one);
    one.is_locked = true;
    one.saved_active.reset();
    if (one.has_ticket()) add_mark(ticket_of(one), lock_mark(one));
  });
  record(login, address, is_locked ? "lock" : "unlock", "ok", cause);
  notify();
}

void LoginService::finish_logouts(const std::vector<Login>& ended, std::string_view cause) {
  std::set<std::string> recorded;
  for (const Login& login : ended) {
    saved_.put(hash_name(login.secret), {});
    if (recorded.insert(login.id).second) record(login, login.address, "logout", "ok", cause);
    User* user = user_of(login);
    if (user && !logins_.has(login.person)) user->connection->log_out();
  }
  if (!ended.empty()) notify();
}

void LoginService::end(const Logins::Choice& choice, const std::string& cause) {
  finish_logouts(logins_.end(choice, cause), cause);
}

void LoginService::end_browser(const Login& login, const std::string& cause) {
  if (login.unlocked_at) add_mark(ticket_of(login), logout_mark(login));
  end([browser = login.browser](const Login& one) { return one.browser == browser; }, cause);
}

void LoginService::log_out(const WebRequest& request) {
  Login* mine = any_login(request);
  if (!mine) return;
  mine->address = request.from;
  end_browser(*mine, "logout");
}

void LoginService::change_credentials(const Login& login, const KnownAccount& known,
                                      std::function<void(const AccountSync::Saved&)> then) {
  logins_.for_each([&](Login& one) {
    const bool is_spared = &one == &login || (one.browser == login.browser && !one.is_pending);
    if (!is_spared) return;
    one.credentials = known.account.editions;
    one.saved_active.reset();
  });
  sync_.save(known, std::move(then));
  end_outdated_logins();
}

std::string LoginService::cause_against(const Login& login, const PublicKey& user) {
  if (const KnownAccount* known =
          login.kind == LoginKind::password ? accounts_.find(user) : nullptr) {
    if (known->state == KeyState::revoked) return "key_revoked";
    // During a network cut, a ticket can be newer than this board's copy of the account.
    const auto& [password, totp] = known->account.editions;
    if (password > login.credentials.password || totp > login.credentials.totp)
      return "credentials_changed";
  }
  return login.unlocked_at && is_logged_out(login, user, sync_.marks()) ? "logout" : "";
}

void LoginService::end_outdated_logins() {
  std::map<std::string, std::set<const Login*>> outdated;  // by cause
  logins_.for_each([&](Login& login) {
    const std::string cause = cause_against(login, user_of(login)->keys.public_key);
    if (!cause.empty()) outdated[cause].insert(&login);
    if (login.is_locked || !login.has_ticket() || login.kind != LoginKind::password) return;
    login.is_locked = locked_at(login) >= login.unlocked_at;
    if (login.is_locked) notify();
  });
  for (const auto& group : outdated) {
    end([&](const Login& login) { return group.second.contains(&login); }, group.first);
  }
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
  finish_logouts(logins_.sweep(client::boot_now()), "expired");
  logins_.for_each([this](Login& login) { lock_if_idle(login); });
  users_.sweep([this](const User& user) { return logins_.has(user.account); });
  expire_records();
  save_logins();
  checks_.sweep();
  sync_.sweep();
  audit_.sweep();
}

}  // namespace vigie::board
