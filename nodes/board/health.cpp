#include "nodes/board/health.hpp"

#include <cmath>
#include <filesystem>
#include <string_view>
#include <utility>

#include "messages/replies/fault.hpp"
#include "messages/workflow/expiries.hpp"
#include "messages/workflow/problems.hpp"
#include "nodes/board/json/timestamps.hpp"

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

/// The free and the total bytes of the disk that holds the drafts; 0 if unknown.
std::pair<double, double> drafts_space(LoginService& logins) {
  std::error_code error;
  const auto space = std::filesystem::space(logins.settings().data, error);
  if (error) return {};
  return {static_cast<double>(space.available), static_cast<double>(space.capacity)};
}

const char* certificate_state(Millis left) {
  if (left >= presentation::certificate_notice) return "board_certificate_valid";
  return left > 0_ms ? "board_certificate_ending" : "board_certificate_expired";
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

/// The session's lease shows that the board runs.
void Health::report() {
  UserConnection* own = logins_.own_connection();
  if (!own || !own->is_up() || logins_.sync().is_refused() || !logins_.sync().is_synced()) return;
  own->open_session(Role::board);
  if (std::exchange(is_reporting_, true)) return;
  std::vector<replies::HealthFinding> findings;
  const replies::HealthFinding certificate{.kind = certificate_state(certificate_end_ - utc_now()),
                                           .until = certificate_end_};
  if (certificate_end_) findings.push_back(certificate);
  if (const auto [free, size] = drafts_space(logins_);
      presentation::is_disk_filling(std::llround(free), std::llround(size)))
    findings.push_back({"board_disk_filling"});
  own->ask(QueryKind::fault, replies::json_text(replies::FaultReport{.health = findings}),
           [this](const QueryReply&) { is_reporting_ = false; });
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
  metrics_.gauge("vigie_board_certificate_expiry_timestamp_seconds", "Unix time; 0 without TLS")
      .set(certificate_end_.value / 1000);
  const auto [free, size] = drafts_space(logins_);
  metrics_.gauge("vigie_board_disk_free_bytes", "Free space on the drafts' file system").set(free);
  metrics_.gauge("vigie_board_disk_size_bytes", "Size of the drafts' file system").set(size);
  const std::size_t resumes = logins_.resumed.resume_count();
  metrics_.counter("vigie_board_resumes_total", "Logins continued without a password")
      .add(resumes - std::exchange(resumes_, resumes));
  return text_ = metrics_.text();
}

}  // namespace vigie::board
