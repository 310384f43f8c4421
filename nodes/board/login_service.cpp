#include "nodes/board/login_service.hpp"
#include "nodes/board/http/proxy.hpp"
#include "ops/telemetry/log.hpp"

#include <sodium.h>

#include <algorithm>
#include <utility>

namespace vigie::board {
namespace {

constexpr std::size_t password_min = 10, password_max = 1024, name_max = 128;
/// Passwords that wait to be looked at: in all, and of one address, so that one cannot keep out
/// all.
constexpr int waiting_max = 64, waiting_from_one_max = 8;
constexpr Millis login_timeout{10'000};
constexpr Millis rest_after{15'000};  ///< without a browser and without a question

std::string text_in(const Json& body, const char* key) {
  const auto at = body.find(key);
  return at != body.end() && at->is_string() ? at->get<std::string>() : std::string();
}

/// In single quotes, as shells read them.
std::string shell_quoted(std::string_view text) {
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

std::string confirm_command(const Account& account) {
  return "vigie key confirm " + shell_quoted(account.name) + ' ' +
         shell_quoted("public = \"" + link::to_z85(account.key.public_key) + '"');
}

bool is_name(const std::string& name) {
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == 0x7f; };
  return !name.empty() && name.size() <= name_max &&
         std::none_of(name.begin(), name.end(), is_control);
}

}  // namespace

Language language_of(const WebRequest& request) {
  return request.header("accept-language").starts_with("en") ? Language::english : Language::french;
}

WebAnswer refusal(const WebRequest& request, int status, const char* code, const char* english,
                  const char* french) {
  const bool is_french = language_of(request) == Language::french;
  return {status,
          "application/json",
          Json{{"code", code}, {"text", is_french ? french : english}}.dump(),
          {}};
}

WebAnswer refusal(const WebRequest& request, const Error& error) {
  const int number = static_cast<int>(error.code);
  const int status = error.code == Errc::unauthorised ? 403
                     : error.code == Errc::kept       ? 202
                     : error.code == Errc::not_found  ? 404
                     : number < 20                    ? 400
                     : number < 50                    ? 409
                     : number < 70                    ? 503
                                                      : 500;
  Json body = {{"code", errc_name(error.code)}, {"text", text_of(error, language_of(request))}};
  if (error.reason.why != Why::none) {
    body["why"] = name_of(error.reason.why);
    body["about"] = error.reason.about;
  }
  return {
      status, "application/json", body.dump(-1, ' ', false, Json::error_handler_t::replace), {}};
}

LoginService::LoginService(const settings::BoardSettings& settings, const Accounts& people,
                           Loop& loop, const SchemaJson& words, std::function<SiteId()> site,
                           Welcome welcome)
    : settings_(settings),
      accounts_(people),
      loop_(loop),
      schema_(words),
      site_(std::move(site)),
      welcome_(std::move(welcome)),
      passwords_(loop),
      logins_(settings.lock_after, settings.login_lasts) {}

// Cookies. Another port is another board: browsers send it both cookies.

std::pair<std::string, std::string> LoginService::cookie(const std::string& token) const {
  const std::string lasts = std::to_string(token.empty() ? 0 : settings_.login_lasts.value / 1000);
  return {"Set-Cookie", "vigie-" + std::to_string(settings_.listen.port) + '=' + token +
                            "; Path=/; HttpOnly; SameSite=Strict; Max-Age=" + lasts +
                            (is_https(settings_) ? "; Secure" : "")};
}

std::string LoginService::token_in(const WebRequest& request) const {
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

Login* LoginService::login(const WebRequest& request) {
  return logins_.find(token_in(request), client::boot_now());
}

bool LoginService::is_for_other_person(const WebRequest& request) {
  const Login* mine = login(request);
  const User* user = mine ? user_of(*mine) : nullptr;
  if (!user) return false;
  const auto differs = [person = std::to_string(user->person.value)](const std::string& named) {
    return !named.empty() && named != person;
  };
  return differs(request.header("x-vigie-person")) || differs(request.value("as"));
}

User* LoginService::user_of(const Login& login) { return user_named(login.person); }

User* LoginService::user_named(const std::string& account) {
  const auto at = users_.find(account);
  return at == users_.end() ? nullptr : &at->second;
}

User* LoginService::authenticate(const WebRequest& request, WebAnswer& why) {
  Login* mine = login(request);
  User* user = mine ? user_of(*mine) : nullptr;
  if (!user) {
    why = refusal(request, 401, "log_in", "log in first: POST /api/v1/login",
                  "connectez-vous d'abord");
    return nullptr;
  }
  look(*mine);
  if (mine->is_locked) {
    why = refusal(request, 423, "locked", "locked: POST /api/v1/unlock", "écran verrouillé");
    return nullptr;
  }
  user->used = client::boot_now();
  if (request.method != "GET") mine->active = user->used;  // somebody types, or presses
  return user;
}

void LoginService::look(Login& login) const {
  if (!has_login_link(login.person)) logins_.look(login, client::boot_now());
}

// Passwords.

/// A place among the passwords that wait, as long as it is held. Null: there is none, and that was
/// told.
std::shared_ptr<void> LoginService::reserve_password_slot(const WebRequest& request,
                                                          const Reply& reply) {
  int all = 0;
  for (const auto& [from, count] : turns_) all += count;
  if (all >= waiting_max || turns_[request.from] >= waiting_from_one_max) {
    reply(refusal(request, 503, "busy", "too many logins at once: try again",
                  "trop de connexions simultanées : réessayez"));
    return nullptr;
  }
  ++turns_[request.from];
  return {this, [from = request.from](LoginService* login_service) {
            if (--login_service->turns_[from] == 0) login_service->turns_.erase(from);
          }};
}

/// Looks at the password when it is its turn; `then` hears of the right one.
void LoginService::check_password(const WebRequest& request, const Json& body, const Reply& reply,
                                  std::function<void(const Account&, const link::KeyPair&)> then) {
  const std::string name = text_in(body, "name"), password = text_in(body, "password");
  if (!is_name(name) || password.size() > password_max) {
    return reply(refusal(request, Error{Errc::too_large, "name, password"}));
  }
  const std::string who = Accounts::plain(name) + '\n' + request.from;
  const auto turn = reserve_password_slot(request, reply);
  if (!turn) return;
  const auto account = accounts_.find(name);
  const auto check = [this, request, reply, then = std::move(then), account, password, who, turn] {
    // Who is not known takes as long as who is.
    const std::function<std::optional<link::KeyPair>()> open = [account, password] {
      if (account) return open_key(account->key, password);
      (void)seal_key({}, password);
      return std::optional<link::KeyPair>();
    };
    passwords_.ask<std::optional<link::KeyPair>>(
        open, [this, request, reply, then, account, who, turn](std::optional<link::KeyPair> keys) {
          if (keys) {
            throttle_.succeeded(who);
            return then(*account, *keys);
          }
          throttle_.failed(who, client::boot_now());
          telemetry::log_warning("login_failed", {{"client", request.from}});
          reply(refusal(request, 403, "wrong_password", "unknown name or wrong password",
                        "nom inconnu ou mot de passe incorrect"));
        });
  };
  const Millis wait = throttle_.wait(who, client::boot_now());
  if (wait <= 0_ms) return check();
  const std::uint64_t number = next_pause_++;
  pauses_[number] = loop_.after(wait, [this, number, check] {
    check();
    pauses_.erase(number);
  });
}

void LoginService::log_in(const WebRequest& request, const Json& body, const Reply& reply) {
  const std::string post = text_in(body, "post");
  check_password(request, body, reply,
                 [this, request, reply, post](const Account& account, const auto& keys) {
                   open(request, account, keys, post, reply);
                 });
}

User& LoginService::user_for(const std::string& name, const link::KeyPair& keys,
                             const std::string& post) {
  User& user = users_[name];
  user.used = client::boot_now();
  if (user.connection && user.keys == keys) {
    user.connection->set_post(post);
    return user;
  }
  client::ClientOptions options;
  options.name = "board " + settings_.site;
  options.federation = settings_.federation;
  options.keys = keys;
  options.carrier = carrier_;
  for (const settings::Centre& centre : settings_.centres) {
    options.endpoints.push_back(
        {centre.site, "tcp://" + settings::text_of(centre.address), centre.key});
  }
  user.account = name;
  user.keys = keys;
  user.connection =
      std::make_unique<UserConnection>(loop_, schema_, std::move(options), site_, post);
  return user;
}

void LoginService::open(const WebRequest& request, const Account& account,
                        const link::KeyPair& keys, const std::string& post, const Reply& reply) {
  User& user = user_for(account.name, keys, post);
  const Millis timeout = account.is_confirmed ? login_timeout : login_timeout / 2;
  user.connection->connect(timeout, [this, request, account, reply](Result<PersonId> person) {
    const auto at = users_.find(account.name);
    if (at == users_.end()) return reply(refusal(request, Error{Errc::stopping, ""}));
    if (!person) {
      if (account.is_confirmed) return reply(refusal(request, person.error()));
      WebAnswer answer =
          refusal(request, 403, "unconfirmed",
                  "this key is not active yet: an administrator must confirm it",
                  "aucun centre n'accepte encore cette clé : un administrateur doit la confirmer");
      Json body = Json::parse(answer.body);
      body["command"] = confirm_command(account);
      answer.body = body.dump();
      return reply(answer);
    }
    at->second.person = *person;
    if (!account.is_confirmed) {
      Account confirmed = account;
      confirmed.is_confirmed = true;
      (void)accounts_.keep(confirmed);  // it is asked for again next time
    }
    welcome(request, at->second, {200, "application/json", Json{{"code", "ok"}}.dump(), {}}, reply);
  });
}

void LoginService::welcome(const WebRequest& request, User& user, WebAnswer answer,
                           const Reply& reply) {
  // The new cookie replaces the previous person's, whose open sockets must not go on receiving.
  const Login* previous = login(request);
  if (previous && previous->person != user.account) logins_.drop(token_in(request));
  const std::string token = draw_token();
  logins_.add(token, user.account, client::boot_now());
  answer.headers.push_back(cookie(token));
  welcome_(user, [reply, answer = std::move(answer)] { reply(answer); });
}

void LoginService::enrol(const WebRequest& request, const Json& body, const Reply& reply) {
  const std::string name = text_in(body, "name"), password = text_in(body, "password");
  if (!is_name(name)) {
    return reply(refusal(request, 400, "bad_value", "name: enter it as it is in the directory",
                         "nom : comme dans l'annuaire"));
  }
  if (password.size() < password_min || password.size() > password_max) {
    return reply(refusal(request, 400, "bad_value", "password: 10 to 1,024 characters",
                         "mot de passe : de 10 à 1024 caractères"));
  }
  const auto turn = reserve_password_slot(request, reply);
  if (!turn) return;
  // Asked twice it is the same key; only its password shows it again.
  const auto known = accounts_.find(name);
  const std::function<Result<Account>()> draw = [this, name, password, known]() -> Result<Account> {
    if (known && open_key(known->key, password)) return *known;
    if (known) return Error{Errc::locked, name};
    Account account{name, seal_key(link::make_key_pair(), password), false};
    if (const auto kept = accounts_.keep(account); !kept) return kept.error();
    return account;
  };
  passwords_.ask<Result<Account>>(draw, [request, reply, turn](Result<Account> account) {
    if (!account && account.error().code == Errc::locked) {
      return reply(refusal(request, 409, "known",
                           "this name already has an account on this board: log in",
                           "ce nom a déjà un compte sur ce tableau : connectez-vous"));
    }
    if (!account) return reply(refusal(request, account.error()));
    const Json answer = {{"code", "ok"},
                         {"public", link::to_z85(account->key.public_key)},
                         {"command", confirm_command(*account)}};
    reply({200, "application/json", answer.dump(), {}});
  });
}

void LoginService::lock(const WebRequest& request, const Reply& reply) {
  Login* mine = login(request);
  if (mine && !has_login_link(mine->person)) mine->is_locked = true;  // a door has no password
  reply({200, "application/json", Json{{"code", "ok"}}.dump(), {}});
}

void LoginService::unlock(const WebRequest& request, const Json& body, const Reply& reply) {
  const Login* mine = login(request);
  if (!mine) {
    return reply(refusal(request, 401, "log_in", "log in first", "connectez-vous d'abord"));
  }
  Json known = body;
  known["name"] = mine->person;
  check_password(request, known, reply,
                 [this, request, reply](const Account&, const link::KeyPair&) {
                   if (Login* open = login(request)) {
                     open->is_locked = false;
                     open->active = client::boot_now();
                   }
                   reply({200, "application/json", Json{{"code", "ok"}}.dump(), {}});
                 });
}

void LoginService::log_out(const WebRequest& request, const Reply& reply) {
  logins_.drop(token_in(request));
  reply({200,
         "application/json",
         Json{{"code", "ok"}}.dump(),
         {cookie({}), {"Clear-Site-Data", "\"cache\""}}});
}

// Demonstrations.

std::string LoginService::make_login_link(const std::string& name, const link::KeyPair& keys,
                                          const std::string& post) {
  const std::string path = "/enter/" + draw_token(12);
  login_links_[path] = name;
  user_for(name, keys, post);
  return path;
}

bool LoginService::enter(const WebRequest& request, const Reply& reply) {
  const auto entry = login_links_.find(request.path);
  if (entry == login_links_.end()) return false;
  User& user = users_.at(entry->second);
  user.used = client::boot_now();
  user.connection->connect(
      login_timeout, [this, request, reply, name = entry->second](Result<PersonId> person) {
        if (!person) return reply(refusal(request, person.error()));
        users_.at(name).person = *person;
        welcome(request, users_.at(name), {303, "text/plain", "", {{"Location", "/"}}}, reply);
      });
  return true;
}

bool LoginService::has_login_link(const std::string& account) const {
  return std::any_of(login_links_.begin(), login_links_.end(),
                     [&](const auto& entry) { return entry.second == account; });
}

// Time.

void LoginService::sweep() {
  const BootTime now = client::boot_now();
  logins_.sweep(now);
  throttle_.sweep(now);
  for (auto at = users_.begin(); at != users_.end();) {
    User& user = at->second;
    const bool is_used = user.connection->has_listeners() || now - user.used < rest_after;
    const bool rests = !is_used && user.connection->rest();
    if (!rests || has_login_link(at->first) || logins_.has(at->first)) {
      ++at;
      continue;
    }
    sodium_memzero(user.keys.secret_key.data(), user.keys.secret_key.size());
    at = users_.erase(at);
  }
}

User* LoginService::any_connected_user() {
  for (auto& [name, user] : users_) {
    if (user.connection->is_up()) return &user;
  }
  return nullptr;
}

}  // namespace vigie::board
