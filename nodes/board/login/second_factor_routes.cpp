// The routes that set up and check TOTP and recovery codes.
#include <string>
#include <utility>

#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/login/login_routes.hpp"
#include "nodes/board/oidc/qr_code.hpp"
#include "nodes/board/store/totp.hpp"

namespace vigie::board {
namespace {

/// The pending login that may set up TOTP, or else the full one. Null: the request was refused.
/// An account that has a factor must pass it first, or the password alone would replace it.
Login* totp_setup_login(const LoginCall& call) {
  Login* login = call->service.requests.any_login(call->request);
  const KnownAccount* known = login ? call->service.account_of(*login) : nullptr;
  if (known && login->is_pending && !known->account.has_second_factor()) return login;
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

void refuse_recovery_code(const LoginCall& call, const Login& login) {
  call->service.record(login, call->request.from, "login", "wrong_code", "recovery_code");
  call->refuse(403, "wrong_code", "this recovery code is wrong, or has been used",
               "ce code de secours est incorrect ou a déjà servi");
}

void refuse_locked_codes(const LoginCall& call, const Login& login, Millis left) {
  call->service.record(login, call->request.from, "login", "codes_locked", "totp");
  const std::string wait = left > 2_h
                               ? std::to_string((left.value - 1) / (1_h).value + 1) + " h"
                               : std::to_string((left.value - 1) / (1_min).value + 1) + " min";
  const std::string english = "too many wrong codes: wait " + wait +
                              ", enter a recovery code, or call an administrator. If you did not "
                              "type them, change your password";
  const std::string french = "trop de codes incorrects : attendez " + wait +
                             ", saisissez un code de secours ou appelez un administrateur. S'ils "
                             "ne viennent pas de vous, changez de mot de passe";
  call->refuse(403, "codes_locked", english.c_str(), french.c_str());
}

/// Replies once the count is stored, so that neither a restart nor another board gives more tries.
void count_wrong_code(const LoginCall& call, const Login& login, KnownAccount known) {
  const UtcTime now = utc_now();
  known.account.wrong_codes.add(now);
  const Millis left = known.account.wrong_codes.lock_left(now);
  if (left > 0_ms) call->service.record(login, call->request.from, "second_factor_lock", "ok");
  call->service.sync().save(known, [call, login, left](const AccountSync::Saved&) {
    left > 0_ms ? refuse_locked_codes(call, login, left) : refuse_code(call, login, "login", false);
  });
}

/// The waiting room orders this use of a code among those at other boards, if it can.
void use_code(const LoginCall& call, KnownAccount known, bool is_recovery) {
  const std::string claim = generate_token(8);
  (is_recovery ? known.account.recovery.claim : known.account.used.claim) = claim;
  known.account.wrong_codes.clear();
  call->service.sync().save(known, [call, claim, is_recovery](const AccountSync::Saved&) {
    LoginService& service = call->service;
    Login* login = service.requests.any_login(call->request);
    if (!login) return (void)call->account_login();
    const Account& account = service.account_of(*login)->account;
    if (is_recovery && account.recovery.claim != claim) return refuse_recovery_code(call, *login);
    if (!is_recovery && account.used.claim != claim)
      return refuse_code(call, *login, "login", true);
    service.checks().forgive(code_subject(*login));
    login->used_recovery_code = is_recovery;
    service.lifecycle.complete(*login, call->request, is_recovery ? "recovery_code" : "totp");
    call->reply(ok_answer());
  });
}

/// Recovery codes are too long to guess, so they neither count towards the lock nor obey it.
void verify_login_code(const LoginCall& call, const Login& login) {
  LoginService& service = call->service;
  KnownAccount known = *service.account_of(login);
  Account& account = known.account;
  if (const std::string hash = recovery_code_hash(account, call->text("code")); !hash.empty()) {
    const bool is_right = account.recovery.unused.erase(hash) > 0;
    service.checks().finish(code_subject(login), !is_right);
    return is_right ? use_code(call, known, true) : refuse_recovery_code(call, login);
  }
  if (const Millis left = account.wrong_codes.lock_left(utc_now()); left > 0_ms) {
    service.checks().finish(code_subject(login), true);
    return refuse_locked_codes(call, login, left);
  }
  const auto secret = open_totp(service.user_of(login)->keys.secret_key, account.totp);
  const auto step = totp_step_of(secret.value_or(""), call->text("code"), utc_now());
  const bool is_fresh = step && *step > account.used.step;
  service.checks().finish(code_subject(login), !is_fresh);
  if (secret && !step) return count_wrong_code(call, login, known);
  if (!is_fresh) return refuse_code(call, login, "login", step.has_value());
  account.used.step = *step;
  use_code(call, known, false);
}

/// Saves the account with new recovery codes, and replies with them.
void issue_recovery_codes(const LoginCall& call, Login& login, KnownAccount known) {
  const Json codes = {{"recovery_codes", renew_recovery_codes(known.account, utc_now())}};
  login.used_recovery_code = false;
  call->service.lifecycle.change_credentials(
      login, known, [call, codes](const auto& saved) { call->reply_saved(saved, codes); });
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
      encrypt_totp(service.user_of(*login)->keys.secret_key, std::exchange(login->new_totp, {}));
  account.editions.totp = account.editions.totp.next(utc_now());
  if (*step > account.used.step) account.used = {*step, generate_token(8)};
  service.record(*login, call->request.from, "second_factor", "ok", "totp");
  if (login->is_pending) service.lifecycle.complete(*login, call->request, "totp");
  account.wrong_codes.clear();
  issue_recovery_codes(call, *login, known);
}

}  // namespace

void check_login_code(const LoginCall& call, const Login& login) {
  const std::string subject = code_subject(login);
  call->in_turn(subject, [call, subject] {
    if (const Login* current = call->service.requests.any_login(call->request)) {
      return verify_login_code(call, *current);
    }
    call->service.checks().finish(subject, false);
    (void)call->account_login();
  });
}

void second_factor_route(const LoginCall& call) {
  const Login* login = call->service.requests.any_login(call->request);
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

void recovery_codes_route(const LoginCall& call) {
  const Login* login = call->account_login();
  if (!login) return;
  if (!call->service.account_of(*login)->account.has_second_factor()) {
    return call->refuse(409, "wrong_state", "set up a second factor first",
                        "configurez d'abord un second facteur");
  }
  check_own_password(call, *login, "second_factor", [call](Login& proved) {
    call->service.record(proved, call->request.from, "second_factor", "ok", "recovery_codes");
    issue_recovery_codes(call, proved, *call->service.account_of(proved));
  });
}

}  // namespace vigie::board
