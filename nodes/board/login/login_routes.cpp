// Logging in and out, locking and unlocking, and what all routes of login_routes.hpp share.
#include "nodes/board/login/login_routes.hpp"

#include <algorithm>
#include <utility>

#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/store/password_strength.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::board {
namespace {

constexpr Millis login_timeout{10'000};
/// Each may wait for a node's answer. A person has two after a reset that kept the password.
constexpr std::size_t accounts_tried_max = 3;

/// An account that the password has opened, as it was then.
struct OpenedAccount {
  KnownAccount known;
  link::KeyPair keys;
};

void continue_after_password(const std::shared_ptr<LoginRequest>& call, Login& login,
                             const Account& account) {
  LoginService& service = call->service;
  if (!account.needs_second_factor() && !service.second_factor.is_required()) {
    service.lifecycle.complete(login, call->request, "password");
    return call->reply(ok_answer());
  }
  service.record(login, call->request.from, "login", "second_factor", "password");
  if (!account.has_second_factor() || call->text("code").empty()) {
    return call->reply(service.second_factor.challenge(call->request, login));
  }
  call->request.headers["x-vigie-login"] = login.secret;
  check_login_code(call, login);
}

/// One login, from the right password until a node has accepted one of the keys that it opens.
class KeyTrial : public std::enable_shared_from_this<KeyTrial> {
 public:
  KeyTrial(LoginCall call, std::vector<OpenedAccount> opened)
      : call_(std::move(call)), service_(call_->service), opened_(std::move(opened)) {}

  void try_key(std::size_t index) {
    if (index == std::min(opened_.size(), accounts_tried_max)) return refuse();
    const auto& [known, keys] = opened_[index];
    if (known.state == KeyState::revoked) return try_key(index + 1);
    User& user = service_.users().open(link::to_z85(keys.public_key), known.account.name, keys);
    const Millis timeout = known.state == KeyState::confirmed ? login_timeout : login_timeout / 2;
    service_.users().connect(user, timeout, [self = shared_from_this(), index](Result<User*> in) {
      in ? self->admit(self->opened_[index].known, **in) : self->take_failure(index, in.error());
    });
  }

 private:
  void take_failure(std::size_t index, const Error& error) {
    const KnownAccount& known = opened_[index].known;
    if (error.reason.why == Why::key_revoked) return try_key(index + 1);
    if (known.state == KeyState::candidate) {
      if (!unconfirmed_) unconfirmed_ = &known;
      return try_key(index + 1);
    }
    if (unconfirmed_) return refuse();
    record(known, std::string(errc_name(error.code)));
    call_->reply(refusal(call_->request, error));
  }

  void refuse() const {
    if (unconfirmed_) {
      record(*unconfirmed_, "unconfirmed");
      return call_->refuse(
          403, "unconfirmed", "this key is not active yet: an administrator must confirm it",
          "aucun centre n'accepte encore cette clé : un administrateur doit la confirmer",
          {{"public", link::to_z85(unconfirmed_->account.id())},
           {"command", confirm_command(service_.accounts(), unconfirmed_->account)}});
    }
    record(opened_.front().known, "key_revoked");
    call_->refuse(403, "key_revoked",
                  "this account's key is revoked or has expired: ask an administrator to extend "
                  "it, or enrol again",
                  "la clé de ce compte est révoquée ou expirée : demandez sa prolongation à un "
                  "administrateur, ou créez un nouveau compte");
  }

  void record(const KnownAccount& known, std::string outcome) const {
    service_.audit().record(
        {"login", std::move(outcome), call_->request.from, known.person, known.key_id, "password"});
  }

  void admit(const KnownAccount& opened, const User& user) const {
    const KnownAccount* current = service_.accounts().find(opened.account.id());
    KnownAccount known = current ? *current : opened;
    if (known.state == KeyState::revoked) return refuse();
    if (known.account.editions.password != opened.account.editions.password) {
      return call_->refuse_password("login", &known);
    }
    known.state = KeyState::confirmed;
    known.person = user.person;
    known.key_id = user.key_id;
    service_.sync().save(known);
    forgive(user.person);
    begin(known.account, user);
  }

  /// Not if the name is shared: a login of one's own would speed up guessing the other's password.
  void forgive(PersonId person) const {
    const std::string name = call_->text("name");
    const bool is_shared =
        std::ranges::any_of(service_.accounts().named(name, utc_now()), [&](const auto& other) {
          return other.state == KeyState::confirmed && other.person != person;
        });
    if (!is_shared) service_.checks().forgive(call_->password_subject(name));
  }

  void begin(const Account& account, const User& user) const {
    Login wanted{user.account, {}, {}};
    wanted.post = call_->text("post");
    wanted.credentials = account.editions;
    Login* login = &service_.lifecycle.begin(call_->request, std::move(wanted));
    auto call = std::make_shared<LoginRequest>(*call_);
    call->reply = [first = call_, secret = login->secret](WebAnswer answer) {
      first->service.requests.send_secret(answer, first->request, secret);
      first->reply(std::move(answer));
    };
    continue_after_password(call, *login, account);
  }

  LoginCall call_;
  LoginService& service_;
  std::vector<OpenedAccount> opened_;
  const KnownAccount* unconfirmed_ = nullptr;
};

void take_opened_keys(const LoginCall& call, const std::vector<KnownAccount>& named,
                      const std::vector<link::KeyPair>& keys) {
  std::vector<OpenedAccount> opened;
  for (const KnownAccount& known : named) {
    const auto pair = std::ranges::find(keys, known.account.id(), &link::KeyPair::public_key);
    if (pair != keys.end()) opened.push_back({known, *pair});
  }
  // Anybody can enrol a candidate under any name, so opening one proves nothing.
  const bool is_proved = !opened.empty() && opened.front().known.state == KeyState::confirmed;
  call->service.checks().finish(call->password_subject(call->text("name")), !is_proved);
  if (opened.empty()) return call->refuse_password("login", named.empty() ? nullptr : &named[0]);
  std::make_shared<KeyTrial>(call, std::move(opened))->try_key(0);
}

void log_in_route(const LoginCall& call) {
  const std::string name = call->text("name"), password = call->text("password");
  if (!is_account_name(name) || password.size() > password_bytes_max ||
      call->text("post").size() > limits::name_bytes) {
    return call->reply(refusal(call->request, Error{Errc::too_large, "name, password, post"}));
  }
  call->in_turn(call->password_subject(name), [call, name, password] {
    const std::vector<KnownAccount> named = call->service.accounts().named(name, utc_now());
    std::vector<EncryptedKey> encrypted_keys;
    for (const KnownAccount& known : named) encrypted_keys.push_back(known.account.key);
    call->service.hashing().ask<std::vector<link::KeyPair>>(
        [encrypted_keys, password] { return open_keys(encrypted_keys, password); },
        [call, named](std::vector<link::KeyPair> keys) { take_opened_keys(call, named, keys); });
  });
}

/// The new login's secret is in the reply only: the cookie stays valid during the second factor.
void renew_route(const LoginCall& first) {
  const Login* current = first->account_login();
  if (!current) return;
  check_own_password(first, *current, "login", [first](Login& proved) {
    const KnownAccount* known = first->service.account_of(proved);
    if (!known) return (void)first->account_login();
    Login wanted{proved.person, {}, {}};
    wanted.post = proved.post;
    wanted.credentials = known->account.editions;
    Login& login = first->service.lifecycle.begin(first->request, std::move(wanted));
    auto call = std::make_shared<LoginRequest>(*first);
    call->reply = [first, secret = login.secret](WebAnswer answer) {
      Json body = Json::parse(answer.body);
      body["login"] = secret;
      answer.body = dumped(body);
      first->reply(std::move(answer));
    };
    continue_after_password(call, login, known->account);
  });
}

void finish_renewal_route(const LoginCall& call) {
  const Login* login = call->account_login();
  if (!login) return;
  Json body = {{"code", "ok"}};
  call->service.records.add_ticket(body, *login);
  WebAnswer answer = good(body);
  call->service.requests.send_secret(answer, call->request, login->secret);
  call->reply(std::move(answer));
}

void resume_route(const LoginCall& call) {
  call->service.resumed.resume(call->request, call->text("ticket"), call->reply);
}

void lock_route(const LoginCall& call) {
  const Login* login = call->service.requests.login(call->request);
  if (login && login->kind == LoginKind::password) {
    call->service.lifecycle.set_locked(*login, true, call->request.from, "request");
  }
  call->reply(ok_answer());
}

void unlock_route(const LoginCall& call) {
  const Login* login = call->service.requests.login(call->request);
  if (!login) return (void)call->account_login();
  if (!call->service.account_of(*login)) return call->refuse_password("unlock", nullptr);
  check_own_password(call, *login, "unlock", [call](Login& proved) {
    call->service.lifecycle.set_locked(proved, false, call->request.from, "password");
    call->reply(ok_answer());
  });
}

void log_out_route(const LoginCall& call) {
  const Login* login = call->service.requests.any_login(call->request);
  const std::string url = login ? login->provider_logout_url : "";
  WebAnswer answer = url.empty() ? ok_answer() : good({{"code", "ok"}, {"url", url}});
  call->service.lifecycle.log_out(call->request);
  call->service.requests.send_secret(answer, call->request, {});
  answer.headers.emplace_back("Clear-Site-Data", "\"cache\"");
  call->reply(std::move(answer));
}

}  // namespace

std::vector<OpenRoute> login_routes(LoginService& service) {
  const auto route = [&service](void (*handle)(const LoginCall&)) {
    return [&service, handle](const WebRequest& request, const Json& body, const Reply& reply) {
      handle(std::make_shared<const LoginRequest>(LoginRequest{service, request, body, reply}));
    };
  };
  return {{"login", route(log_in_route)},
          {"second-factor", route(second_factor_route)},
          {"renew", route(renew_route)},
          {"renew/finish", route(finish_renewal_route)},
          {"resume", route(resume_route)},
          {"enrol", route(enrol_route)},
          {"reset", route(reset_route)},
          {"password", route(password_route)},
          {"totp", route(totp_route)},
          {"totp/confirm", route(totp_confirm_route)},
          {"recovery-codes", route(recovery_codes_route)},
          {"lock", route(lock_route)},
          {"unlock", route(unlock_route)},
          {"logout", route(log_out_route)}};
}

std::string LoginRequest::text(const char* key) const { return string_member(body, key); }

void LoginRequest::refuse(int status, const char* code, const char* english, const char* french,
                          const Json& more) const {
  reply(refusal(request, status, code, english, french, more));
}

void LoginRequest::refuse_password(std::string_view event, const KnownAccount* known) const {
  service.audit().record({std::string(event), "wrong_password", request.from,
                          known ? known->person : PersonId{}, known ? known->key_id : KeyId{},
                          "password"});
  if (event != "login") {
    return refuse(403, "wrong_password", "wrong password", "mot de passe incorrect");
  }
  refuse(403, "wrong_password", "unknown name or wrong password",
         "nom inconnu ou mot de passe incorrect");
}

void LoginRequest::reply_saved(const AccountSync::Saved& saved, Json more) const {
  if (!saved.on_disk && !saved.is_replicated) {
    return refuse(500, "io_error",
                  "the change applies, but the board cannot write to its disk and loses the change "
                  "if it restarts: call support",
                  "la modification s'applique, mais le tableau ne peut pas écrire sur son disque "
                  "et la perdra s'il redémarre : appelez le support");
  }
  more["code"] = "ok";
  more["replicated"] = saved.is_replicated;
  reply(good(more));
}

Login* LoginRequest::account_login() const {
  WebAnswer why;
  if (!service.authenticate(request, why)) {
    reply(std::move(why));
    return nullptr;
  }
  Login* login = service.requests.login(request);
  if (service.account_of(*login)) return login;
  refuse(403, "unauthorised", "this login has no account: log in with a password",
         "cette connexion n'a pas de compte : connectez-vous avec un mot de passe");
  return nullptr;
}

void LoginRequest::in_turn(const std::string& subject, std::function<void()> check) const {
  const auto refreshed = [&sync = service.sync(), check = std::move(check)] {
    sync.refresh(check);
  };
  if (!service.checks().enqueue(subject, request.from, refreshed)) reply(busy_refusal(request));
}

std::string LoginRequest::password_subject(std::string_view name) const {
  return canonical_name(name) + '\n' + request.from;
}

void check_own_password(const LoginCall& call, const Login& login, std::string_view event,
                        std::function<void(Login&)> then) {
  const std::string password = call->text("password");
  if (password.size() > password_bytes_max) {
    return call->reply(refusal(call->request, Error{Errc::too_large, "password"}));
  }
  // If the password changes meanwhile, the login ends or this browser has changed it.
  const KnownAccount known = *call->service.account_of(login);
  const std::string subject = call->password_subject(known.account.name);
  const auto done = [call, known, subject, event, then = std::move(then)](bool is_right) {
    call->service.checks().finish(subject, !is_right);
    if (!is_right) return call->refuse_password(event, &known);
    Login* proved = call->service.requests.login(call->request);
    if (!proved) return (void)call->account_login();
    then(*proved);
  };
  call->in_turn(subject, [call, key = known.account.key, password, done] {
    call->service.hashing().ask<bool>(
        [key, password] { return open_key(key, password).has_value(); }, done);
  });
}

}  // namespace vigie::board
