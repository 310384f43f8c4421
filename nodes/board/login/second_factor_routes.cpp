// The second factor: setting up TOTP, checking its codes, and the result of OpenID Connect.
#include <utility>

#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/login/login_routes.hpp"
#include "nodes/board/oidc/qr_code.hpp"
#include "nodes/board/store/totp.hpp"

namespace vigie::board {
namespace {

/// An account that has a factor must pass it first, or the password alone would replace it.
bool may_set_up_when_pending(const Account& account) {
  return account.totp.empty() && !account.uses_provider;
}

/// The pending login that may set up TOTP, or else the full one. Null: the request was refused.
Login* totp_setup_login(const LoginCall& call) {
  Login* login = call->service.any_login(call->request);
  const KnownAccount* known = login ? call->service.account_of(*login) : nullptr;
  if (known && login->is_pending && may_set_up_when_pending(known->account)) return login;
  return call->account_login();
}

/// Not by address: only someone who has the password gets this far.
std::string code_subject(const Login& login) { return "\ncode\n" + login.person; }

void refuse_code(const LoginCall& call, const Login& login, const char* event, bool is_used) {
  call->service.record(login, call->request.from, event, is_used ? "code_used" : "wrong_code",
                       "totp");
  if (is_used) {
    return call->refuse(403, "code_used", "this code has been used: wait for the next one",
                        "ce code a déjà servi : attendez le suivant");
  }
  call->refuse(403, "wrong_code", "wrong code: check the authenticator, and its clock",
               "code incorrect : vérifiez l'application d'authentification et son horloge");
}

/// The waiting room has ordered this use of the code among those at other boards, if it could.
void finish_code_login(const LoginCall& call, const UsedCode& used) {
  LoginService& service = call->service;
  Login* login = service.any_login(call->request);
  if (!login) return (void)call->account_login();
  if (service.account_of(*login)->account.used != used) {
    return refuse_code(call, *login, "login", true);
  }
  service.checks().forgive(code_subject(*login));
  service.complete(*login, call->request, "totp");
  call->reply(ok_answer());
}

void verify_login_code(const LoginCall& call, const std::string& subject) {
  LoginService& service = call->service;
  const Login* login = service.any_login(call->request);
  if (!login) {
    service.checks().finish(subject, false);
    return (void)call->account_login();
  }
  KnownAccount known = *service.account_of(*login);
  const auto secret = open_totp(service.user_of(*login)->keys.secret_key, known.account.totp);
  const auto step = totp_step_of(secret.value_or(""), call->text("code"), utc_now());
  const bool is_fresh = step && *step > known.account.used.step;
  service.checks().finish(subject, !is_fresh);
  if (!is_fresh) return refuse_code(call, *login, "login", step.has_value());
  known.account.used = {*step, draw_token(8)};
  service.sync().save(known, [call, used = known.account.used](const AccountSync::Saved&) {
    finish_code_login(call, used);
  });
}

void offer_totp_secret(const LoginCall& call, Login& login) {
  login.new_totp = make_totp_secret();
  const std::string uri = totp_uri(login.new_totp, "Vigie " + call->service.settings().federation,
                                   call->service.user_of(login)->name);
  call->reply(good({{"code", "ok"},
                    {"secret", totp_secret_text(login.new_totp)},
                    {"uri", uri},
                    {"qr", qr_code(uri)}}));
}

void verify_new_totp(const LoginCall& call, const std::string& subject) {
  LoginService& service = call->service;
  Login* login = totp_setup_login(call);
  const auto step =
      login ? totp_step_of(login->new_totp, call->text("code"), utc_now()) : std::nullopt;
  service.checks().finish(subject, login && !step);
  if (!login) return;
  if (!step) return refuse_code(call, *login, "second_factor", false);
  KnownAccount known = *service.account_of(*login);
  Account& account = known.account;
  account.totp =
      seal_totp(service.user_of(*login)->keys.secret_key, std::exchange(login->new_totp, {}));
  account.editions.totp = account.editions.totp.next(utc_now());
  if (*step > account.used.step) account.used = {*step, draw_token(8)};
  service.record(*login, call->request.from, "second_factor", "ok", "totp");
  if (login->is_pending) service.complete(*login, call->request, "totp");
  service.change_credentials(*login, known,
                             [call](const auto& saved) { call->reply_saved(saved); });
}

}  // namespace

void check_login_code(const LoginCall& call, const Login& login) {
  const std::string subject = code_subject(login);
  call->in_turn(subject, [call, subject] { verify_login_code(call, subject); });
}

void second_factor_route(const LoginCall& call) {
  const Login* login = call->service.any_login(call->request);
  if (login && login->is_pending) return check_login_code(call, *login);
  if (call->account_login()) call->reply(ok_answer());
}

void totp_route(const LoginCall& call) {
  Login* login = totp_setup_login(call);
  if (!login) return;
  if (login->is_pending) return offer_totp_secret(call, *login);
  check_own_password(call, *login, "second_factor",
                     [call](Login& proved) { offer_totp_secret(call, proved); });
}

void totp_confirm_route(const LoginCall& call) {
  const Login* login = totp_setup_login(call);
  if (!login) return;
  if (login->new_totp.empty()) {
    return call->refuse(409, "wrong_state",
                        "there is no secret to confirm: POST /api/v1/totp first",
                        "aucun secret à confirmer : recommencez la configuration");
  }
  const std::string subject = code_subject(*login);
  call->in_turn(subject, [call, subject] { verify_new_totp(call, subject); });
}

bool LoginService::requires_second_factor() const {
  return directory().rules.second_factor || sync_.requires_second_factor();
}

WebAnswer LoginService::second_factor_refusal(const WebRequest& request, const Login& login) {
  const Account& account = account_of(login)->account;
  const Person* person = directory().person(user_of(login)->person);
  Json more = {{"methods", Json::array()}, {"setup", may_set_up_when_pending(account)}};
  if (!account.totp.empty()) more["methods"].push_back("totp");
  if (has_provider_ && person && !person->rpps.empty()) {
    more["methods"].push_back("oidc");
    more["provider"] = settings_.oidc->name;
  }
  if (may_set_up_when_pending(account)) {
    return refusal(request, 401, "second_factor",
                   "a second factor is required: set one up with POST /api/v1/totp",
                   "un second facteur est obligatoire : configurez-en un", more);
  }
  if (more["methods"].empty()) {
    return refusal(request, 401, "second_factor",
                   "this board cannot check your professional card: use another centre's board, "
                   "or ask for a reset",
                   "ce tableau ne peut pas vérifier votre carte professionnelle : utilisez celui "
                   "d'un autre centre, ou demandez la réinitialisation de votre compte",
                   more);
  }
  return refusal(request, 401, "second_factor",
                 "the second factor is missing: POST /api/v1/second-factor",
                 "confirmez la connexion avec votre second facteur", more);
}

std::optional<PendingLogin> LoginService::pending_login(const WebRequest& request) {
  const Login* login = any_login(request);
  if (!login || !login->is_pending) return std::nullopt;
  return PendingLogin{login->id, user_of(*login)->person};
}

bool LoginService::pass_provider(const std::string& id, const WebRequest& request,
                                 std::string logout_url) {
  Login* login = logins_.with_id(id, client::boot_now());
  if (!login || !login->is_pending) return false;
  KnownAccount known = *account_of(*login);
  known.account.uses_provider = true;
  sync_.save(known);
  login->provider_logout_url = std::move(logout_url);
  complete(*login, request, "oidc");
  return true;
}

void LoginService::fail_provider(const std::string& id, const WebRequest& request,
                                 std::string_view why) {
  const Login* login = logins_.with_id(id, client::boot_now());
  record(login ? *login : Login{}, request.from, "login", "provider_refused", why);
}

}  // namespace vigie::board
