#include "nodes/vigie/query/status_problems.hpp"

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"

namespace vigie::cli {
namespace {

using Problems = std::vector<StatusProblem>;

/// Clocks that differ by more make times in reports and logs contradict each other.
constexpr std::int64_t clock_ms_max = 500;

std::string alert_page(const char* anchor) {
  return std::string("ops/docs/runbook-alerts.md#") + anchor;
}

StatusProblem explain_outage(const Json& row, const std::string& problem) {
  if (problem == "unreachable") return {"unreachable", alert_page("vigienodedown")};
  if (problem == "no_leader") return {"it has no leader", alert_page("vigiecutoff")};
  if (problem == "not_committing") {
    return {"its requests are not being committed", alert_page("vigiecutoff")};
  }
  if (problem == "not_founded") return {"it has no data yet", alert_page("vigiecutoff")};
  if (problem == "halted") {
    return {"halted at log index " + field(row, "halted_at"), "ops/docs/runbook-apply-halted.md"};
  }
  if (problem != "quarantined") return {problem, alert_page("vigiecutoff")};  // of a newer release
  const std::string why = field(row, "quarantine");
  return {"quarantined" + (why.empty() ? "" : " (" + why + ')'), "ops/docs/runbook-rejoin.md"};
}

void add_site_problems(Problems& all, const Json& row) {
  const auto add = [&](const std::string& what, const std::string& page) {
    all.push_back({field(row, "site") + ": " + what, page});
  };
  if (const std::string problem = service_problem(row); !problem.empty()) {
    const StatusProblem outage = explain_outage(row, problem);
    add("out of service: " + outage.what, outage.page);
  }
  if (const int count = row.value("undelivered", 0); count > 0) {
    add("undelivered reports: " + std::to_string(count), alert_page("vigiereportundelivered"));
  }
  if (!row.value("archive_complete", true)) {
    add("still copying closed exams", "ops/docs/runbook-rejoin.md");
  }
  if (row.value("degraded", false)) {
    add("in degraded mode: its readers are offered exams last", "ops/docs/runbook-duty.md");
  }
  if (row.value("closed_posts", 0) > 0) {
    add("posts closed: " + field(row, "closed_posts"), "ops/docs/runbook-duty.md");
  }
  if (row.value("intake_stopped", false)) {
    add("disk full: it refuses new requests", "ops/docs/runbook-disk-full.md");
  }
  if (row.value("disk_slow", false)) {
    add("slow disk: it avoids becoming the leader", "ops/docs/runbook-damage.md");
  }
}

/// The offsets are relative to the answering centre, whose own clock may be the wrong one. A clock
/// is therefore blamed only if a majority of the centres agree on another time.
void add_clock_problems(Problems& all, const Json& status) {
  std::vector<std::pair<std::int64_t, std::string>> clocks;
  for (const Json& row : status.value("sites", Json::array())) {
    if (service_problem(row) == "unreachable" || field(row, "mode") == "UNREACHABLE") continue;
    clocks.emplace_back(row.value("clock_ahead_ms", std::int64_t{0}), field(row, "site"));
  }
  if (clocks.empty()) return;
  std::ranges::sort(clocks);
  const std::int64_t median = clocks[clocks.size() / 2].first;
  const auto agrees = [&](const auto& one) { return std::abs(one.first - median) <= clock_ms_max; };
  if (2 * std::ranges::count_if(clocks, agrees) <= std::ssize(clocks)) {
    const Millis spread{clocks.back().first - clocks.front().first};
    all.push_back({"the clocks of " + clocks.front().second + " and " + clocks.back().second +
                       " differ by " + duration_text(spread) + "; check both",
                   alert_page("vigieclockwrong")});
    return;
  }
  for (const auto& one : clocks) {
    if (agrees(one)) continue;
    const std::int64_t ahead = one.first - median;
    all.push_back({one.second + ": its clock is " + duration_text(Millis{std::abs(ahead)}) +
                       (ahead > 0 ? " ahead of" : " behind") + " the other centres",
                   alert_page("vigieclockwrong")});
  }
}

void add_key_warning(Problems& all, const Json& status) {
  const Json keys = status.value("keys_ending", Json::array());
  if (keys.empty()) return;
  const auto end_of = [](const Json& key) { return key.value("until_ms", std::int64_t{0}); };
  const Json* first = &keys.front();
  for (const Json& key : keys) {
    if (end_of(key) < end_of(*first)) first = &key;
  }
  const std::string others =
      keys.size() > 1 ? " (and " + std::to_string(keys.size() - 1) + " more soon)" : "";
  all.push_back({"key " + field(*first, "id") + " of " + field(*first, "person") + " expires " +
                     moment_text(UtcTime{end_of(*first)}) + others,
                 alert_page("vigiekeyends")});
}

std::string local_state(const Json& status) {
  return field(status.value("local_room", Json::object()), "state");
}

/// @param status The status itself, or the row of another centre.
void add_local_room_problems(Problems& all, const std::string& site, const Json& status) {
  const Json local = status.value("local_room", Json::object());
  const std::string state = local_state(status), unavailable = field(local, "unavailable");
  const auto add = [&](const std::string& what, const char* anchor) {
    all.push_back({site + ": " + what, alert_page(anchor)});
  };
  const std::string left = " (local exams: " + field(local, "exams") +
                           ", stored HL7 messages: " + field(local, "stored_messages") + ')';
  if (state == "awaiting") {
    add("cut off, and waiting for `vigie local confirm` to work alone", "vigieawaitsconfirmation");
  } else if (state == "open") {
    add("WORKING ALONE since " + field(local, "since") + left, "vigieworksalone");
  } else if (state == "returning" || local.value("stored_messages", 0) > 0) {
    add("handing its local work to the shared room" + left, "vigiereturnstuck");
  }
  if (unavailable == "journal_unusable") {
    add("the journal of its local room cannot be opened", "vigielocalroomunusable");
  } else if (unavailable == "level_too_low" && !is_in_service(status)) {
    add("it cannot work alone, because the federation is below level 9", "vigiecutoff");
  }
}

void add_hospital_warnings(Problems& all, const Json& status) {
  for (const Json& row : status.value("hospitals_trying", Json::array())) {
    const std::string hospital = field(row, "establishment");
    const Millis last{row.value("last_ms", std::int64_t{0})};
    all.push_back({field(status, "served_by") + " could not accept orders from " +
                       (hospital.empty() ? field(row, "feed") : hospital) +
                       " (attempts: " + field(row, "attempts") + ", the last " +
                       duration_text(last) + " ago): phone the hospital",
                   alert_page("vigiecutoff")});
  }
}

}  // namespace

std::string duration_text(Millis span) {
  const auto in = [&](Millis unit, const char* name) {
    return std::to_string(span.value / unit.value) + name;
  };
  if (span < 2_s) return in(1_ms, " ms");
  if (span < 2_min) return in(1_s, " s");
  if (span < 2_h) return in(1_min, " min");
  return span < 48_h ? in(1_h, " h") : in(24_h, " days");
}

bool is_in_service(const Json& status) {
  if (status.contains("in_service")) return status.value("in_service", false);
  for (const Json& row : status.value("sites", Json::array())) {
    const bool is_own = field(row, "site") == field(status, "served_by");
    if (is_own && !service_problem(row).empty()) return false;
  }
  return status.value("has_leader", false);
}

std::string service_problem(const Json& row) {
  if (row.contains("service_problem")) return field(row, "service_problem");
  const std::string mode = field(row, "mode");
  if (mode == "CONNECTED") return {};
  return mode == "QUARANTINED" ? "quarantined" : mode == "HALTED" ? "halted" : "unreachable";
}

std::vector<StatusProblem> troubles(const Json& status) {
  Problems all;
  if (!is_in_service(status)) {
    all.push_back({"NO SERVICE at " + field(status, "served_by") +
                       (status.value("has_leader", false) ? "" : " (NO LEADER)") +
                       (local_state(status) == "open" ? ": only its local room accepts requests"
                                                      : ": it accepts no requests") +
                       ", and its view may be outdated",
                   alert_page("vigienoleader")});
  }
  add_local_room_problems(all, field(status, "served_by"), status);
  if (const std::string waits = field(status, "members_wait"); !waits.empty()) {
    all.push_back({"a membership change is waiting for more voters to be running: " + waits,
                   "ops/docs/runbook-rejoin.md"});
  }
  const int days = status.value("calendars_days", -1);
  if (days >= 0 && days < 60) {
    all.push_back({"the guard calendars end in " + std::to_string(days) +
                       " days; the leader's log says why it cannot extend them",
                   alert_page("vigiecalendarsend")});
  }
  for (const Json& row : status.value("sites", Json::array())) {
    add_site_problems(all, row);
    add_local_room_problems(all, field(row, "site"), row);
  }
  add_clock_problems(all, status);
  return all;
}

std::vector<StatusProblem> warnings(const Json& status) {
  Problems all;
  if (!status.contains("in_service")) {
    all.push_back({field(status, "served_by") +
                       " runs an older release that can miss a cut-off centre: check that no LAG "
                       "keeps growing",
                   "ops/docs/runbook-upgrade.md"});
  }
  for (const Json& row : status.value("sites", Json::array())) {
    const std::string via = field(row, "via");
    if (via.empty() || !service_problem(row).empty()) continue;
    all.push_back({field(row, "site") + ": relayed through " + via +
                       " because a link is broken; do not stop " + via,
                   alert_page("vigielinkrelayed")});
  }
  add_hospital_warnings(all, status);
  add_key_warning(all, status);
  return all;
}

int health_code(const Json& status) {
  if (!is_in_service(status)) return unavailable;
  return troubles(status).empty() ? int{Exit::ok} : int{try_again};
}

}  // namespace vigie::cli
