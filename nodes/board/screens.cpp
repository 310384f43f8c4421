#include "nodes/board/screens.hpp"

#include <nlohmann/json.hpp>
#include <utility>

#include "actors/core/views/view.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {
namespace {

constexpr Millis beats_max{12'000};  ///< a browser says every few seconds that it is there
constexpr Millis beat_every{2'500};

}  // namespace

void Screens::open(const WebRequest& request, const std::shared_ptr<WebSocket>& web_socket) {
  if (login_service_.is_for_other_person(request)) {
    web_socket->send(Json{{"op", "logged_out"}}.dump());
    return web_socket->close();
  }
  const Login* login = login_service_.login(request);
  User* user = login ? login_service_.user_of(*login) : nullptr;
  Role role{};
  const bool has_role =
      user && role_of(request.value("role"), role) &&
      (names_.roles_of(user->person).contains(role) || !names_.directory()->version);
  if (!has_role) {
    web_socket->send(Json{{"op", "lost"}, {"code", "unauthorised"}}.dump());
    return web_socket->close();
  }
  const std::uint64_t number = next_++;
  Screen& screen = screens_[number];
  screen = {web_socket, user->account, role, 0, client::boot_now(), request};
  web_socket->on_text = [this, number](std::string_view text) { hear(number, text); };
  web_socket->on_close = [this, number] {
    const auto at = screens_.find(number);
    if (at == screens_.end()) return;
    User* mine = login_service_.user_named(at->second.account);
    if (mine) mine->connection->leave(at->second.listener);
    screens_.erase(at);
  };
  const std::weak_ptr<WebSocket> there = web_socket;
  const auto tell = [there](const Json& what) {
    if (const auto here = there.lock()) {
      here->send(what.dump(-1, ' ', false, Json::error_handler_t::replace));
    }
  };
  const LogIndex from{number_in(request.value("from"), 0)};
  screen.listener = user->connection->listen({role, tell}, from);
}

/// A browser's sign of life. It counts its lease from when it sent that.
void Screens::hear(std::uint64_t number, std::string_view text) {
  const auto at = screens_.find(number);
  const Json beat = json_in(text);
  if (at == screens_.end() || !beat.is_object()) return;
  Screen& screen = at->second;
  const BootTime now = client::boot_now();
  screen.heard = now;
  Login* login = login_service_.login(screen.request);
  User* user = login ? login_service_.user_of(*login) : nullptr;
  if (!user) {
    screen.web->send(Json{{"op", "logged_out"}}.dump());
    return screen.web->close();
  }
  const auto active = beat.find("active"), mark = beat.find("mark");
  if (active != beat.end() && *active == true && !login->is_locked) login->active = now;
  login_service_.look(*login);
  Json answer = {{"op", "beat"},
                 {"mark", mark != beat.end() && mark->is_number() ? *mark : Json()},
                 {"now", views::iso_utc(utc_now())},
                 {"locked", login->is_locked}};
  if (const auto left = user->connection->holds_for(screen.role)) answer["holds_ms"] = left->value;
  screen.web->send(answer.dump());
}

void Screens::sweep() {
  const BootTime now = client::boot_now();
  for (const auto& [number, screen] : screens_) {
    if (!login_service_.login(screen.request)) {
      screen.web->send(Json{{"op", "logged_out"}}.dump());
      screen.web->close();
    } else if (now - screen.heard >= beats_max) {
      screen.web->close();
    } else if (now - screen.heard >= beat_every) {
      screen.web->send(Json{{"op", "ask"}}.dump());  // pages in the background have slow clocks
    }
  }
}

}  // namespace vigie::board
