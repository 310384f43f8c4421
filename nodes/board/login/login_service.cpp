#include "nodes/board/login/login_service.hpp"

#include <utility>

namespace vigie::board {
namespace {

/// A wall screen and a hospital's alarm outlast the lock. These replies have no patient data.
bool ignores_lock(const WebRequest& request) {
  if (request.method != "GET") return false;
  return request.path == "/api/v1/federation" || request.path == "/api/v1/critical-results" ||
         request.path == "/api/v1/due-alerts" || request.path == "/api/v1/hospital-alerts";
}

}  // namespace

LoginService::LoginService(const settings::BoardSettings& settings, Accounts& accounts,
                           const std::optional<link::KeyPair>& own_key, Loop& loop,
                           const SchemaJson& schema, DirectoryCache& names)
    : LoginContext(settings, accounts, own_key, loop, schema, names),
      logins_(settings.lock_after, settings.login_lasts),
      records(*this, logins_, requests, own_key) {
  users().on_key_refused = [this](User& user) { lifecycle.take_key_refusal(user); };
  sync().on_change = [this] {
    records.tickets()->trust(sync().board_keys());
    lifecycle.end_outdated_logins();
  };
}

void LoginService::admit(const WebRequest& request, const Reply& refuse,
                         std::function<void()> then) {
  if (!bearer_token(request)) return resumed.restore(request, refuse, then);
  tokens.admit(request, refuse, std::move(then));
}

User* LoginService::authenticate(const WebRequest& request, WebAnswer& why) {
  Login* mine = requests.any_login(request);
  User* user = mine ? user_of(*mine) : nullptr;
  if (!user) {
    why = log_in_refusal(request, requests.cause_of_end(request));
    return nullptr;
  }
  if (mine->is_pending) {
    why = second_factor.challenge(request, *mine);
    return nullptr;
  }
  lifecycle.lock_if_idle(*mine);
  if (mine->is_locked && !ignores_lock(request)) {
    why = refusal(request, 423, "locked", "locked: POST /api/v1/unlock", "écran verrouillé");
    return nullptr;
  }
  user->used = client::boot_now();
  // Pages send GET requests by themselves, so only the others postpone the idle lock.
  if (request.method != "GET") mine->active = user->used;
  return user;
}

void LoginService::sweep() {
  lifecycle.sweep();
  users().sweep([this](const User& user) { return logins_.has(user.account); });
  records.expire_records();
  records.save_logins();
  checks().sweep();
  sync().sweep();
  audit().sweep();
}

}  // namespace vigie::board
