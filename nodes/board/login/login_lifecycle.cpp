#include "nodes/board/login/login_lifecycle.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {

void LoginLifecycle::notify() {
  context_.loop().post([this] { on_change(); });
}

Login& LoginLifecycle::begin(const WebRequest& request, Login login) {
  login.secret = generate_token();
  login.begun_at = utc_now();
  login.id = generate_token(16);
  login.browser = generate_token(16);
  login.address = request.from;
  login.is_pending = true;
  const Login* previous = requests_.any_login(request);
  if (previous && previous->person == login.person) {
    // The older login still serves other tabs, so both must lock and end together.
    login.browser = previous->browser;
    login.unlocked_at = previous->unlocked_at;
    login.provider_logout_url = previous->provider_logout_url;
  } else if (previous) {  // the previous person's open sockets must not go on receiving
    end_browser(*previous, "other_person");
  } else if (const auto saved = records_.saved_login(request);
             saved && saved->keys != context_.user_of(login)->keys) {
    // The previous person's login is only on disk here, but may be open at another board.
    records_.add_mark(*saved, logout_mark(saved->login));
  }
  return logins_.add(cookie_key(login.secret), login, client::boot_now());
}

void LoginLifecycle::unlock(Login& login) {
  login.is_locked = false;
  login.active = client::boot_now();
  login.saved_active.reset();
  if (!context_.has_key() || login.is_pending) return;
  // Later than the lock, even if that came from a board whose clock is ahead.
  login.unlocked_at = std::max({utc_now(), login.unlocked_at, records_.locked_at(login) + 1_ms});
}

void LoginLifecycle::complete(Login& login, const WebRequest& request, std::string_view method) {
  login.is_pending = false;
  logins_.for_each([&](Login& one) {
    if (one.browser == login.browser) unlock(one);
  });
  if (User* user = context_.user_of(login)) user->connection->set_post(login.post);
  context_.record(login, request.from, "login", "ok", method);
  notify();
}

void LoginLifecycle::lock_if_idle(Login& login) {
  if (!logins_.lock_if_idle(login, client::boot_now())) return;
  context_.record(login, login.address, "lock", "ok", "idle");
  notify();
}

void LoginLifecycle::set_locked(const Login& login, bool is_locked, const std::string& address,
                                std::string_view cause) {
  logins_.for_each([&](Login& one) {
    if (one.browser != login.browser || one.kind != LoginKind::password) return;
    if (!is_locked) return unlock(one);
    one.is_locked = true;
    one.saved_active.reset();
    if (one.has_ticket()) records_.add_mark(records_.ticket_of(one), lock_mark(one));
  });
  context_.record(login, address, is_locked ? "lock" : "unlock", "ok", cause);
  notify();
}

void LoginLifecycle::finish_logouts(const std::vector<Login>& ended, std::string_view cause) {
  std::set<std::string> recorded;
  for (const Login& login : ended) {
    records_.remove_saved(login.secret);
    if (recorded.insert(login.id).second)
      context_.record(login, login.address, "logout", "ok", cause);
    User* user = context_.user_of(login);
    if (user && !logins_.has(login.person)) user->connection->log_out();
  }
  if (!ended.empty()) notify();
}

void LoginLifecycle::end(const Logins::Choice& choice, const std::string& cause) {
  finish_logouts(logins_.end(choice, cause), cause);
}

void LoginLifecycle::end_browser(const Login& login, const std::string& cause) {
  if (login.unlocked_at) records_.add_mark(records_.ticket_of(login), logout_mark(login));
  end([browser = login.browser](const Login& one) { return one.browser == browser; }, cause);
}

void LoginLifecycle::log_out(const WebRequest& request) {
  Login* mine = requests_.any_login(request);
  if (!mine) return;
  mine->address = request.from;
  end_browser(*mine, "logout");
}

void LoginLifecycle::change_credentials(const Login& login, const KnownAccount& known,
                                        std::function<void(const AccountSync::Saved&)> then) {
  logins_.for_each([&](Login& one) {
    const bool is_spared = &one == &login || (one.browser == login.browser && !one.is_pending);
    if (!is_spared) return;
    one.credentials = known.account.editions;
    one.saved_active.reset();
  });
  context_.sync().save(known, std::move(then));
  end_outdated_logins();
}

std::string LoginLifecycle::cause_against(const Login& login, const PublicKey& user) {
  if (const KnownAccount* known =
          login.kind == LoginKind::password ? context_.accounts().find(user) : nullptr) {
    if (known->state == KeyState::revoked) return "key_revoked";
    // During a network cut, a ticket can be newer than this board's copy of the account.
    const auto& [password, totp] = known->account.editions;
    if (password > login.credentials.password || totp > login.credentials.totp)
      return "credentials_changed";
  }
  return login.unlocked_at && is_logged_out(login, user, context_.sync().marks()) ? "logout" : "";
}

void LoginLifecycle::end_outdated_logins() {
  std::map<std::string, std::set<const Login*>> outdated;  // by cause
  logins_.for_each([&](Login& login) {
    const std::string cause = cause_against(login, context_.user_of(login)->keys.public_key);
    if (!cause.empty()) outdated[cause].insert(&login);
    if (login.is_locked || !login.has_ticket() || login.kind != LoginKind::password) return;
    login.is_locked = records_.locked_at(login) >= login.unlocked_at;
    if (login.is_locked) notify();
  });
  for (const auto& group : outdated) {
    end([&](const Login& login) { return group.second.contains(&login); }, group.first);
  }
}

void LoginLifecycle::take_key_refusal(User& user) {
  end([&](const Login& login) { return login.person == user.account; }, "key_revoked");
  user.used = {};
  const KnownAccount* known = context_.accounts().find(user.keys.public_key);
  if (!known || known->state >= KeyState::refused) return;
  KnownAccount refused = *known;
  refused.state = KeyState::refused;
  context_.sync().save(refused);
}

void LoginLifecycle::sweep() {
  finish_logouts(logins_.sweep(client::boot_now()), "expired");
  logins_.for_each([this](Login& login) { lock_if_idle(login); });
}

}  // namespace vigie::board
