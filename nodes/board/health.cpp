#include "nodes/board/health.hpp"

#include <string_view>
#include <utility>

namespace vigie::board {
namespace {

struct Readiness {
  bool is_ready = false, has_node = false, has_leader = false, works_alone = false;
};

Readiness readiness_of(LoginService& logins) {
  UserConnection* connection = logins.any_connection();
  if (!connection) connection = logins.own_connection();
  // Without a key of its own, a board cannot ask a node until a user logs in.
  if (!connection || !connection->client()) return {.is_ready = !connection};
  const bool has_leader = connection->is_up() && connection->client()->news().has_leader;
  const bool works_alone = connection->has_node() && connection->client()->works_alone();
  return {has_leader || works_alone, connection->has_node(), has_leader, works_alone};
}

}  // namespace

std::optional<WebAnswer> Health::answer(const WebRequest& request, std::size_t sockets) {
  if (request.path == "/healthz") return WebAnswer{200, "text/plain", "ok\n", {}};
  if (request.path == "/metrics") {
    return WebAnswer{200, "text/plain; version=0.0.4", metrics_text(sockets), {}};
  }
  if (request.path != "/readyz") return std::nullopt;
  const Readiness state = readiness_of(logins_);
  const Json body = {{"site", logins_.settings().site},
                     {"has_node", state.has_node},
                     {"has_leader", state.has_leader},
                     {"works_alone", state.works_alone}};
  return WebAnswer{state.is_ready ? 200 : 503, "application/json", body.dump(), {}};
}

/// Cached for a second: anyone can ask, and listing the open files holds up the board's thread.
const std::string& Health::metrics_text(std::size_t sockets) {
  if (client::boot_now() < text_expires_) return text_;
  text_expires_ = client::boot_now() + 1_s;
  const Readiness state = readiness_of(logins_);
  metrics_.gauge("vigie_board_ready", "1 if /readyz answers 200").set(state.is_ready);
  metrics_.gauge("vigie_board_works_alone", "1 if it uses a local room").set(state.works_alone);
  metrics_.gauge("vigie_board_accounts_replicated", "1 if accounts are shared with other boards")
      .set(std::string_view(logins_.sync().state().name) == "replicated");
  metrics_.gauge("vigie_board_sockets", "Open WebSockets of screens and programs").set(sockets);
  metrics_.gauge("vigie_board_logins", "Current logins").set(logins_.login_count());
  const std::size_t resumes = logins_.resume_count();
  metrics_.counter("vigie_board_resumes_total", "Logins continued without a password")
      .add(resumes - std::exchange(resumes_, resumes));
  return text_ = metrics_.text();
}

}  // namespace vigie::board
