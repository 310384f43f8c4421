#include "nodes/board/screens.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "messages/support/timestamps.hpp"
#include "messages/types/protocol/session_roles.hpp"
#include "nodes/board/exams/locked_events.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {
namespace {

/// Of silence. The node adds a second, and a reader must be out of contact before a P0 offer
/// expires (15 s), or it would count as missed.
constexpr Millis beats_max{12'000};
constexpr Millis beat_every{2'500};
constexpr Millis key_query_timeout{2'000};

/// The browser in use is the one whose mark has the same timestamp as the role's.
Mark role_mark(Role role) { return static_cast<Mark>(role); }
Mark browser_mark(const Login& login, Role role) { return lock_mark(login) + role_mark(role); }

void add_deadlines(Json& beat, const Login& login, BootTime now) {
  if (login.kind == LoginKind::token) return;
  beat["ends_ms"] = (login.begun + login.lasts - now).value;
  if (login.kind != LoginKind::password) return;
  beat["locks_ms"] = (login.active + login.lock_after - now).value;
  beat["lock_after_ms"] = login.lock_after.value;
}

}  // namespace

void Screens::open(const WebRequest& request, const std::shared_ptr<WebSocket>& web_socket) {
  if (login_service_.requests.is_for_other_person(request)) {
    web_socket->send(Json{{"op", "logged_out"}, {"why", "other_person"}}.dump());
    return web_socket->close();
  }
  Login* login = login_service_.requests.login(request);
  User* user = login ? login_service_.user_of(*login) : nullptr;
  Role role{};
  const bool has_role =
      user && role_of(request.value("role"), role) &&
      (login_service_.users().may_act_as(*user, role) || !names_.directory()->version);
  if (!has_role) {
    web_socket->send(Json{{"op", "lost"}, {"code", "unauthorised"}}.dump());
    return web_socket->close();
  }
  displace_other_clients(user->account, request.value("client"));
  const std::uint64_t number = next_++;
  Screen& screen = screens_[number];
  login_service_.lifecycle.lock_if_idle(*login);
  screen = {web_socket, user->account, role, 0, client::boot_now(), request, login->is_locked};
  web_socket->on_text = [this, number](std::string_view text) { on_message(number, text); };
  web_socket->on_close = [this, number] { close(number); };
  if (screen.is_locked) web_socket->send(Json{{"op", "locked"}}.dump());
  restart_timeout(number);
  if (role == Role::reader) user->connection->set_post(request.value("post"));
  const std::string takes = has_single_session(role) ? request.value("takes") : "";
  if (takes == "own") return listen_if_own(number, *user);
  listen(number, *user, takes != "never");
}

/// If no node says which key holds the session, the marks alone decide.
void Screens::listen_if_own(std::uint64_t number, User& user) {
  const auto decide = [this, number](const Json& key) {
    const auto at = screens_.find(number);
    if (at == screens_.end() || at->second.listener != 0) return;
    const Login* login = login_service_.requests.login(at->second.request);
    User* owner = login ? login_service_.user_of(*login) : nullptr;
    if (!owner) return;
    const bool is_unused = key == 0;
    const bool is_other_program = key.is_number() && key != owner->key_id.value;
    listen(number, *owner,
           is_unused || (!is_other_program && !is_used_elsewhere(*login, at->second.role)));
    at->second.web->send(Json{{"op", "ask"}}.dump());  // see UserConnection::on_heartbeat()
  };
  Screen& screen = screens_.at(number);
  screen.key_timeout = loop_.after(key_query_timeout, [decide] { decide(Json()); });
  user.connection->ask(QueryKind::readers,
                       std::string(session_key_prefix) + screen.request.value("role"),
                       [this, decide](const QueryReply& reply) {
                         const Json key = reply.code == Errc::ok ? json_in(reply.json) : Json();
                         loop_.post([decide, key] { decide(key); });
                       });
}

bool Screens::is_used_elsewhere(const Login& login, Role role) {
  if (!login.has_ticket()) return false;
  const PublicKey& user = login_service_.user_of(login)->keys.public_key;
  const Marks& marks = login_service_.sync().marks();
  const UtcTime own = marks.find(user, MarkKind::login, browser_mark(login, role));
  return marks.find(user, MarkKind::login, role_mark(role)) > std::max(own, login.unlocked_at);
}

void Screens::mark_if_in_use(std::uint64_t number) {
  const Screen& screen = screens_.at(number);
  const Login* login = login_service_.requests.login(screen.request);
  if (!login || !login->has_ticket() || !has_single_session(screen.role)) return;
  // A locked screen may hold a session that nobody had, but only until the screen in use returns.
  if (login->is_locked && is_used_elsewhere(*login, screen.role)) return;
  const PublicKey& user = login_service_.user_of(*login)->keys.public_key;
  Marks& marks = login_service_.sync().marks();
  const Mark own = browser_mark(*login, screen.role);
  const UtcTime latest = marks.find(user, MarkKind::login, role_mark(screen.role));
  if (latest && marks.find(user, MarkKind::login, own) == latest) return;
  const auto use_of = [](const Login& one) { return std::pair(!one.is_locked, one.active); };
  for (const auto& [other_number, other] : screens_) {
    if (other.role != screen.role || other.account != screen.account) continue;
    const Login* rival = login_service_.requests.login(other.request);
    if (rival && use_of(*rival) > use_of(*login)) return;
  }
  const UtcTime at = std::max(utc_now(), latest + 1_ms);
  marks.add(user, MarkKind::login, own, at);
  marks.add(user, MarkKind::login, role_mark(screen.role), at);
  login_service_.sync().save_marks();
}

void Screens::listen(std::uint64_t number, User& user, bool takes_session) {
  Screen& screen = screens_.at(number);
  const auto request = std::make_shared<const WebRequest>(screen.request);
  const auto notify = [this, request, there = std::weak_ptr(screen.web)](const Json& what) {
    const auto here = there.lock();
    Login* login = login_service_.requests.login(*request);
    if (!here || !login) return;
    login_service_.lifecycle.lock_if_idle(*login);
    here->send(login->is_locked ? dumped(without_patient_data(what)) : dumped(what));
  };
  const bool wants_state = screen.role == Role::reader && request->value("state") == "true";
  const Listener listener{screen.role, notify, wants_state, takes_session,
                          [this, number] { mark_if_in_use(number); }};
  const LogIndex from{screen.listener == 0 ? number_in(request->value("from"), 0) : 0};
  user.connection->leave(std::exchange(screen.listener, user.connection->listen(listener, from)));
}

/// A user's sockets share one session, so the room cannot tell two programs apart.
void Screens::displace_other_clients(const std::string& account, const std::string& client) {
  if (client.empty()) return;
  for (const std::uint64_t number : numbers()) {
    const Screen& screen = screens_.at(number);
    const std::string other = screen.account == account ? screen.request.value("client") : "";
    if (other.empty() || other == client) continue;
    screen.web->send(Json{{"op", "lost"}, {"code", "superseded"}}.dump());
    close(number);
  }
}

void Screens::restart_timeout(std::uint64_t number) {
  screens_.at(number).timeout = loop_.after(beats_max, [this, number] { close(number); });
}

void Screens::close(std::uint64_t number) {
  const auto closed = screens_.extract(number);
  if (!closed) return;
  const Screen& screen = closed.mapped();
  if (User* user = login_service_.users().find(screen.account)) {
    user->connection->leave(screen.listener,
                            screen.last_message_at + beats_max - client::boot_now());
  }
  screen.web->close();
}

void Screens::log_out(std::uint64_t number) {
  const Screen& screen = screens_.at(number);
  Json message = {{"op", "logged_out"}};
  const std::string cause = login_service_.requests.cause_of_end(screen.request);
  if (!cause.empty()) message["why"] = cause;
  screen.web->send(message.dump());
  close(number);
}

std::vector<std::uint64_t> Screens::numbers() const {
  std::vector<std::uint64_t> all;
  for (const auto& [number, screen] : screens_) all.push_back(number);
  return all;
}

void Screens::review_logins() {
  for (const std::uint64_t number : numbers()) {
    Screen& screen = screens_.at(number);
    const Login* login = login_service_.requests.login(screen.request);
    User* user = login ? login_service_.user_of(*login) : nullptr;
    if (!user) {
      log_out(number);
    } else if (std::exchange(screen.is_locked, login->is_locked) != login->is_locked) {
      screen.web->send(Json{{"op", screen.is_locked ? "locked" : "unlocked"}}.dump());
      // A new view brings the cards that were withheld.
      if (!screen.is_locked) listen(number, *user, true);
    }
  }
}

/// A browser's sign of life. It counts its lease from when it sent that.
void Screens::on_message(std::uint64_t number, std::string_view text) {
  const auto at = screens_.find(number);
  const Json beat = json_in(text);
  if (at == screens_.end() || !beat.is_object()) return;
  Screen& screen = at->second;
  const BootTime now = client::boot_now();
  screen.last_message_at = now;
  restart_timeout(number);
  Login* login = login_service_.requests.login(screen.request);
  User* user = login ? login_service_.user_of(*login) : nullptr;
  if (!user) return log_out(number);
  user->connection->on_heartbeat(screen.listener);
  const auto active = beat.find("active"), mark = beat.find("mark");
  login_service_.lifecycle.lock_if_idle(*login);
  if (active != beat.end() && *active == true && !login->is_locked) login->active = now;
  Json answer = {{"op", "beat"},
                 {"mark", mark != beat.end() && mark->is_number() ? *mark : Json()},
                 {"now", support::iso_utc(utc_now())},
                 {"locked", login->is_locked}};
  if (const auto left = user->connection->holds_for(screen.role)) answer["holds_ms"] = left->value;
  add_deadlines(answer, *login, now);
  if (is_used_elsewhere(*login, screen.role)) answer["is_used_elsewhere"] = true;
  login_service_.records.add_ticket(answer, *login);
  screen.web->send(answer.dump());
}

void Screens::sweep() {
  const BootTime now = client::boot_now();
  review_logins();
  for (const std::uint64_t number : numbers()) {
    const Screen& screen = screens_.at(number);
    if (now - screen.last_message_at >= beat_every) {
      screen.web->send(Json{{"op", "ask"}}.dump());  // pages in the background have slow clocks
    }
  }
}

}  // namespace vigie::board
