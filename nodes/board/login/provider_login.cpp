#include "nodes/board/login/provider_login.hpp"

#include <utility>

#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/oidc/id_token.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::board {
namespace {

WebAnswer no_pending_login(const WebRequest& request) {
  return refusal(request, 401, "log_in", "enter your password first: POST /api/v1/login",
                 "saisissez d'abord votre mot de passe");
}

}  // namespace

ProviderLogin::ProviderLogin(const settings::BoardSettings& settings, Loop& loop,
                             SecondFactor& second_factor, const DirectoryCache& names)
    : second_factor_(second_factor), names_(names) {
  if (!settings.oidc) return;
  provider_.emplace(*settings.oidc, loop);
  second_factor_.offer_provider();
}

std::optional<PendingLogin> ProviderLogin::admit(const WebRequest& request, const Reply& reply) {
  auto login = second_factor_.pending_login(request);
  if (!provider_) {
    reply(refusal(request, 404, "not_found", "this board has no identity provider",
                  "ce tableau n'a pas de fournisseur d'identité"));
  } else if (!login) {
    reply(no_pending_login(request));
  } else if (!busy_.insert(login->id).second) {
    reply(refusal(request, 503, "busy", "this login is already waiting for the identity provider",
                  "cette connexion attend déjà le fournisseur d'identité"));
  } else {
    return login;
  }
  return std::nullopt;
}

void ProviderLogin::begin(const WebRequest& request, const Json&, const Reply& reply) {
  const auto login = admit(request, reply);
  if (!login) return;
  std::erase_if(attempts_, [now = utc_now()](const auto& entry) {
    return now - entry.second.begun >= Logins::pending_lasts;
  });
  provider_->begin([this, id = login->id, request, reply](Result<OidcAttempt> attempt) {
    busy_.erase(id);
    if (!attempt) return reply(failure(id, request, attempt.error()));
    attempts_[id] = *attempt;
    reply(good({{"code", "ok"}, {"url", attempt->url}}));
  });
}

void ProviderLogin::finish(const WebRequest& request, const Json& body, const Reply& reply) {
  const auto login = admit(request, reply);
  if (!login) return;
  const auto done = [this, id = login->id, request, reply](const Result<std::string>& logout_url) {
    busy_.erase(id);
    if (!logout_url) return reply(failure(id, request, logout_url.error()));
    const bool is_in = second_factor_.pass_provider(id, request, *logout_url);
    reply(is_in ? ok_answer() : no_pending_login(request));
  };
  auto attempt = attempts_.extract(login->id);
  if (!attempt) return done(Error{Errc::unauthorised, "state: this login has no open attempt"});
  const Person* person = names_.directory()->person(login->person);
  provider_->finish(
      std::move(attempt.mapped()),
      {string_member(body, "code"), string_member(body, "state"), string_member(body, "iss")},
      person ? person->rpps : "", done);
}

/// The user learns what to do next. The cause is in the log, for the operator.
WebAnswer ProviderLogin::failure(const std::string& id, const WebRequest& request,
                                 const Error& error) {
  const auto refuse = [&](int status, const char* code, const char* english, const char* french) {
    telemetry::log_warning("oidc_failed",
                           {{"client", request.from}, {"code", code}, {"why", error.what}});
    second_factor_.fail_provider(id, request, code);
    return refusal(request, status, code, english, french);
  };
  if (error.code == Errc::unreachable) {
    return refuse(503, "provider_down",
                  "The identity provider is not available. Use the code of your authenticator "
                  "app, or another centre's board.",
                  "Le fournisseur d'identité est indisponible. Utilisez le code de votre "
                  "application d'authentification, ou le tableau d'un autre centre.");
  }
  if (error.code == Errc::unknown_person) {
    return refuse(403, "other_rpps",
                  "This identity does not have the RPPS number that the directory has for you.",
                  "Cette identité ne porte pas le numéro RPPS que l'annuaire vous attribue.");
  }
  if (error.code == Errc::not_eligible) {
    return refuse(403, "provider_refused",
                  "This board requires a stronger identification, such as your card.",
                  "Ce tableau exige une identification plus forte, par exemple votre carte.");
  }
  return refuse(403, "provider_refused", "The identification was cancelled or failed. Try again.",
                "L'identification a été annulée ou a échoué. Réessayez.");
}

}  // namespace vigie::board
