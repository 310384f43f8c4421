#include "nodes/board/login/second_factor.hpp"

#include <utility>

#include "nodes/board/http/proxy.hpp"

namespace vigie::board {

bool SecondFactor::is_required() const {
  return context_.directory().rules.second_factor || context_.sync().requires_second_factor();
}

WebAnswer SecondFactor::challenge(const WebRequest& request, const Login& login) {
  const Account& account = context_.account_of(login)->account;
  const Person* person = context_.directory().person(context_.user_of(login)->person);
  Json more = {{"methods", Json::array()}, {"setup", !account.has_second_factor()}};
  more["recovery"] = !account.recovery.unused.empty();
  if (!account.totp.empty()) more["methods"].push_back("totp");
  // The provider redirects to this board's own page, which needs the cookie.
  if (has_provider_ && person && !person->rpps.empty() &&
      !is_other_board(request, context_.settings())) {
    more["methods"].push_back("oidc");
    more["provider"] = context_.settings().oidc->name;
  }
  if (!account.has_second_factor()) {
    return refusal(request, 401, "second_factor",
                   "a second factor is required: set one up with POST /api/v1/totp",
                   "un second facteur est obligatoire : configurez-en un", more);
  }
  if (more["methods"].empty() && account.recovery.unused.empty()) {
    return refusal(request, 401, "second_factor",
                   "this board cannot check your professional card: use another centre's board, "
                   "or ask for a reset",
                   "ce tableau ne peut pas vérifier votre carte professionnelle : utilisez celui "
                   "d'un autre centre, ou demandez la réinitialisation de votre second facteur",
                   more);
  }
  return refusal(request, 401, "second_factor",
                 "the second factor is missing: POST /api/v1/second-factor",
                 "confirmez la connexion avec votre second facteur", more);
}

std::optional<PendingLogin> SecondFactor::pending_login(const WebRequest& request) {
  const Login* login = requests_.any_login(request);
  if (!login || !login->is_pending) return std::nullopt;
  return PendingLogin{login->id, context_.user_of(*login)->person};
}

bool SecondFactor::pass_provider(const std::string& id, const WebRequest& request,
                                 std::string logout_url) {
  Login* login = logins_.with_id(id, client::boot_now());
  if (!login || !login->is_pending) return false;
  KnownAccount known = *context_.account_of(*login);
  known.account.uses_provider = true;
  if (known.account.wrong_codes.count > 0) known.account.wrong_codes.clear();
  context_.sync().save(known);
  login->provider_logout_url = std::move(logout_url);
  lifecycle_.complete(*login, request, "oidc");
  return true;
}

void SecondFactor::fail_provider(const std::string& id, const WebRequest& request,
                                 std::string_view why) {
  const Login* login = logins_.with_id(id, client::boot_now());
  context_.record(login ? *login : Login{}, request.from, "login", "provider_refused", why);
}

}  // namespace vigie::board
