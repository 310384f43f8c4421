#include "nodes/board/login/token_logins.hpp"

#include <utility>

#include "nodes/link/api_token.hpp"

namespace vigie::board {
namespace {

constexpr Millis token_timeout{5'000};  ///< nodes do not answer a key that they do not know

WebAnswer token_refusal(const WebRequest& request, const Error& error) {
  if (error.code == Errc::busy) return busy_refusal(request);
  if (error.code != Errc::unauthorised) return refusal(request, error);
  return refusal(request, 401, "bad_token", "this token is unknown, expired or revoked",
                 "ce jeton est inconnu, expiré ou révoqué");
}

}  // namespace

void TokenLogins::admit(const WebRequest& request, const Reply& refuse,
                        std::function<void()> then) {
  if (requests_.login(request)) return then();
  // All malformed tokens of an address count as one, so that they cannot flood the audit trail.
  const std::string token =
      link::keys_of_api_token(*bearer_token(request)) ? requests_.token_in(request) : request.from;
  const auto done = [request, refuse, then = std::move(then)](const Result<void>& outcome) {
    if (outcome) return then();
    refuse(token_refusal(request, outcome.error()));
  };
  if (!token_checks_.join(token, request.from, client::boot_now(), done)) return;
  check_token(request, [this, token](const Result<void>& outcome) {
    token_checks_.finish(token, outcome, client::boot_now());
  });
}

void TokenLogins::check_token(const WebRequest& request,
                              const std::function<void(const Result<void>&)>& done) {
  const auto refuse = [this, from = request.from, done](const User* user) {
    context_.audit().record({"login", "bad_token", from, user ? user->person : PersonId{},
                             user ? user->key_id : KeyId{}, "token"});
    done(Error{Errc::unauthorised, ""});
  };
  const auto keys = link::keys_of_api_token(*bearer_token(request));
  if (!keys) return refuse(nullptr);
  const std::string account = link::to_z85(keys->public_key);
  const auto connected = [this, request, done, refuse, account](Result<User*> user) {
    if (!user) {
      const bool is_refused =
          context_.any_connection() || user.error().reason.why == Why::key_revoked;
      return is_refused ? refuse(context_.users().find(account)) : done(user.error());
    }
    const client::Client* client = (*user)->connection->client();
    if (!client || !client->is_connected()) return done(Error{Errc::unreachable, ""});
    // Only a key with one role and an end date is a token: a person's key needs its password.
    if ((*user)->only_role == Role::none || !client->welcome().key_until) return refuse(*user);
    Login login{account, {}, {}};
    login.kind = LoginKind::token;
    login.id = login.browser = generate_token(16);
    login.address = request.from;
    context_.record(logins_.add(requests_.token_in(request), login, client::boot_now()),
                    request.from, "login", "ok", "token");
    done({});
  };
  context_.users().connect(context_.users().open(account, "token", *keys), token_timeout,
                           connected);
}

}  // namespace vigie::board
