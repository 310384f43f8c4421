// Logins that bring their own key instead of opening an account: a program's token, and the links
// of a demonstration.
#include <utility>

#include "nodes/board/login/login_service.hpp"
#include "nodes/link/api_token.hpp"

namespace vigie::board {
namespace {

constexpr Millis link_timeout{10'000};
constexpr Millis token_timeout{5'000};  ///< nodes do not answer a key that they do not know

WebAnswer token_refusal(const WebRequest& request, const Error& error) {
  if (error.code == Errc::busy) return busy_refusal(request);
  if (error.code != Errc::unauthorised) return refusal(request, error);
  return refusal(request, 401, "bad_token", "this token is unknown, expired or revoked",
                 "ce jeton est inconnu, expiré ou révoqué");
}

}  // namespace

void LoginService::admit(const WebRequest& request, const Reply& refuse,
                         std::function<void()> then) {
  if (!bearer_token(request)) return restore(request, refuse, then);
  if (login(request)) return then();
  // All malformed tokens of an address count as one, so that they cannot flood the audit trail.
  const std::string token =
      link::keys_of_api_token(*bearer_token(request)) ? token_in(request) : request.from;
  const auto done = [request, refuse, then = std::move(then)](const Result<void>& outcome) {
    if (outcome) return then();
    refuse(token_refusal(request, outcome.error()));
  };
  if (!token_checks_.join(token, request.from, client::boot_now(), done)) return;
  check_token(request, [this, token](const Result<void>& outcome) {
    token_checks_.finish(token, outcome, client::boot_now());
  });
}

void LoginService::check_token(const WebRequest& request,
                               const std::function<void(const Result<void>&)>& done) {
  const auto refuse = [this, from = request.from, done](const User* user) {
    audit_.record({"login", "bad_token", from, user ? user->person : PersonId{},
                   user ? user->key_id : KeyId{}, "token"});
    done(Error{Errc::unauthorised, ""});
  };
  const auto keys = link::keys_of_api_token(*bearer_token(request));
  if (!keys) return refuse(nullptr);
  const std::string account = link::to_z85(keys->public_key);
  const auto connected = [this, request, done, refuse, account](Result<User*> user) {
    if (!user) {
      const bool is_refused = any_connection() || user.error().reason.why == Why::key_revoked;
      return is_refused ? refuse(users_.find(account)) : done(user.error());
    }
    const client::Client* client = (*user)->connection->client();
    if (!client || !client->is_connected()) return done(Error{Errc::unreachable, ""});
    if ((*user)->only_role == Role::none || !client->welcome().key_until) return refuse(*user);
    Login login{account, {}, {}};
    login.kind = LoginKind::token;
    login.id = login.browser = generate_token(16);
    login.address = request.from;
    record(logins_.add(token_in(request), login, client::boot_now()), request.from, "login", "ok",
           "token");
    done({});
  };
  users_.connect(users_.open(account, "token", *keys), token_timeout, connected);
}

std::string LoginService::make_login_link(const std::string& name, const link::KeyPair& keys,
                                          const std::string& post) {
  const std::string path = "/enter/" + generate_token(12);
  User& user = users_.open(link::to_z85(keys.public_key) + name, name, keys);
  Login& login = login_links_[path] = {user.account, {}, {}};
  login.kind = LoginKind::link;
  login.post = post;
  user.has_login_link = true;
  user.connection->set_post(post);
  return path;
}

bool LoginService::enter(const WebRequest& request, const Reply& reply) {
  const auto entry = login_links_.find(request.path);
  if (entry == login_links_.end()) return false;
  const auto connected = [this, request, reply, entry](Result<User*> user) {
    if (!user) return reply(refusal(request, user.error()));
    Login& login = begin(request, entry->second);
    complete(login, request, "link");
    WebAnswer answer{303, "text/plain", "", {{"Location", "/"}}};
    send_secret(answer, request, login.secret);
    once_stored(reply)(answer);
  };
  restore(request, reply, [this, entry, connected] {
    users_.connect(*user_of(entry->second), link_timeout, connected);
  });
  return true;
}

}  // namespace vigie::board
