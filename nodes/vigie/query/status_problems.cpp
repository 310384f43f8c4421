#include "nodes/vigie/query/status_problems.hpp"

#include <cstdlib>
#include <nlohmann/json.hpp>

#include "nodes/vigie/common/look.hpp"

namespace vigie::cli {
namespace {

constexpr const char* alerts = "ops/docs/runbook-alerts.md";

/// Clocks that differ by more make times in reports and logs contradict each other.
constexpr std::int64_t clock_ms_max = 500;

std::string page_of(const Json& row) {
  const std::string mode = row.value("mode", "");
  if (row.value("halted_at", std::uint64_t{0}) > 0) return "ops/docs/runbook-apply-halted.md";
  if (mode == "QUARANTINED") return "ops/docs/runbook-rejoin.md";
  return std::string(alerts) + "#vigienodedown";
}

void add_mode(std::vector<StatusProblem>& all, const Json& row) {
  const std::string mode = row.value("mode", "");
  if (mode == "CONNECTED") return;
  std::string why = field(row, "quarantine");
  if (row.value("halted_at", std::uint64_t{0}) > 0) {
    why = "applies nothing from index " + field(row, "halted_at") +
          " on: ops/docs/runbook-apply-halted.md";
  }
  all.push_back({field(row, "site") + ": " + mode + (why.empty() ? "" : ": " + why), page_of(row)});
}

void add_site(std::vector<StatusProblem>& all, const Json& row) {
  const auto add = [&](const std::string& what, const std::string& page) {
    all.push_back({field(row, "site") + ": " + what, page});
  };
  add_mode(all, row);
  if (const int count = row.value("undelivered", 0); count > 0) {
    add("reports not delivered: " + std::to_string(count),
        std::string(alerts) + "#vigiereportundelivered");
  }
  if (!row.value("archive_complete", true)) {
    add("fetches closed exams", "ops/docs/runbook-rejoin.md");
  }
  if (row.value("degraded", false)) {
    add("works degraded: its readers come last", "ops/docs/runbook-duty.md");
  }
  if (row.value("closed_posts", 0) > 0) {
    add("posts closed: " + field(row, "closed_posts"), "ops/docs/runbook-duty.md");
  }
  if (row.value("intake_stopped", false)) {
    add("disk full, takes no requests", "ops/docs/runbook-disk-full.md");
  }
  if (row.value("disk_slow", false)) {
    add("its disk is slow: it does not lead", "ops/docs/runbook-damage.md");
  }
  const auto ahead = row.value("clock_ahead_ms", std::int64_t{0});
  if (std::abs(ahead) > clock_ms_max && row.value("mode", "") == "CONNECTED") {
    add("its clock is " + std::to_string(std::abs(ahead)) + " ms " +
            (ahead > 0 ? "ahead" : "behind"),
        std::string(alerts) + "#vigieclockwrong");
  }
}

}  // namespace

std::vector<StatusProblem> troubles(const Json& status) {
  std::vector<StatusProblem> all;
  if (!status.value("has_leader", false)) {
    all.push_back({"NO LEADER: nothing can be changed", std::string(alerts) + "#vigienoleader"});
  }
  if (const std::string waits = field(status, "members_wait"); !waits.empty()) {
    all.push_back({"ordered, waits until more of the voters that stay are up: " + waits,
                   "ops/docs/runbook-rejoin.md"});
  }
  const int days = status.value("calendars_days", -1);
  if (days >= 0 && days < 60) {
    all.push_back({"calendars of the directory end in " + std::to_string(days) +
                       " days: the leader's log says why it does not extend them",
                   std::string(alerts) + "#vigiecalendarsend"});
  }
  for (const Json& row : status.value("sites", Json::array())) add_site(all, row);
  return all;
}

}  // namespace vigie::cli
