#include "nodes/board/screens.hpp"

#include <nlohmann/json.hpp>
#include <utility>

#include "messages/support/timestamps.hpp"
#include "nodes/board/exams/locked_events.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {
namespace {

/// Of silence. The node adds a second, and a reader must be out of contact before a P0 offer
/// expires (15 s), or it would count as missed.
constexpr Millis beats_max{12'000};
constexpr Millis beat_every{2'500};

}  // namespace

void Screens::open(const WebRequest& request, const std::shared_ptr<WebSocket>& web_socket) {
  if (login_service_.is_for_other_person(request)) {
    web_socket->send(Json{{"op", "logged_out"}}.dump());
    return web_socket->close();
  }
  Login* login = login_service_.login(request);
  User* user = login ? login_service_.user_of(*login) : nullptr;
  Role role{};
  const bool has_role = user && role_of(request.value("role"), role) &&
                        (login_service_.may_act_as(*user, role) || !names_.directory()->version);
  if (!has_role) {
    web_socket->send(Json{{"op", "lost"}, {"code", "unauthorised"}}.dump());
    return web_socket->close();
  }
  displace_other_clients(user->account, request.value("client"));
  const std::uint64_t number = next_++;
  Screen& screen = screens_[number];
  login_service_.lock_if_idle(*login);
  screen = {web_socket, user->account, role, 0, client::boot_now(), request, login->is_locked};
  web_socket->on_text = [this, number](std::string_view text) { on_message(number, text); };
  web_socket->on_close = [this, number] { close(number); };
  if (screen.is_locked) web_socket->send(Json{{"op", "locked"}}.dump());
  restart_timeout(number);
  if (role == Role::reader) user->connection->set_post(request.value("post"));
  screen.listener = listen(screen, *user, LogIndex{number_in(request.value("from"), 0)});
}

std::uint64_t Screens::listen(const Screen& screen, User& user, LogIndex from) {
  const auto request = std::make_shared<const WebRequest>(screen.request);
  const auto notify = [this, request, there = std::weak_ptr(screen.web)](const Json& what) {
    const auto here = there.lock();
    Login* login = login_service_.login(*request);
    if (!here || !login) return;
    login_service_.lock_if_idle(*login);
    here->send(login->is_locked ? dumped(without_patient_data(what)) : dumped(what));
  };
  const bool wants_state = screen.role == Role::reader && request->value("state") == "true";
  return user.connection->listen({screen.role, notify, wants_state}, from);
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
  if (User* user = login_service_.user_named(screen.account)) {
    user->connection->leave(screen.listener,
                            screen.last_message_at + beats_max - client::boot_now());
  }
  screen.web->close();
}

void Screens::log_out(std::uint64_t number) {
  const Screen& screen = screens_.at(number);
  Json message = {{"op", "logged_out"}};
  const std::string cause = login_service_.cause_of_end(screen.request);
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
    const Login* login = login_service_.login(screen.request);
    User* user = login ? login_service_.user_of(*login) : nullptr;
    if (!user) {
      log_out(number);
    } else if (std::exchange(screen.is_locked, login->is_locked) != login->is_locked) {
      screen.web->send(Json{{"op", screen.is_locked ? "locked" : "unlocked"}}.dump());
      // A new view brings the cards that were withheld.
      if (!screen.is_locked) {
        user->connection->leave(std::exchange(screen.listener, listen(screen, *user, {})));
      }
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
  Login* login = login_service_.login(screen.request);
  User* user = login ? login_service_.user_of(*login) : nullptr;
  if (!user) return log_out(number);
  user->connection->on_heartbeat(screen.listener);
  const auto active = beat.find("active"), mark = beat.find("mark");
  login_service_.lock_if_idle(*login);
  if (active != beat.end() && *active == true && !login->is_locked) login->active = now;
  Json answer = {{"op", "beat"},
                 {"mark", mark != beat.end() && mark->is_number() ? *mark : Json()},
                 {"now", support::iso_utc(utc_now())},
                 {"locked", login->is_locked}};
  if (const auto left = user->connection->holds_for(screen.role)) answer["holds_ms"] = left->value;
  login_service_.add_ticket(answer, *login);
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
