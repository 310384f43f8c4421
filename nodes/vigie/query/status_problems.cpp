#include "nodes/vigie/query/status_problems.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>

#include "messages/support/timestamps.hpp"
#include "nodes/vigie/common/hours.hpp"

namespace vigie::cli {
namespace {

using replies::CentreMode, replies::ServiceProblem;
using Problems = std::vector<StatusProblem>;

/// Clocks that differ by more make times in reports and logs contradict each other.
constexpr std::int64_t clock_ms_max = 500;

std::string alert_page(const char* anchor) {
  return std::string("ops/docs/runbook-alerts.md#") + anchor;
}

ServiceProblem service_problem(const replies::CentreStatus& row) {
  if (!row.extras.lacks("service_problem")) return row.service_problem;
  if (row.mode == CentreMode::connected) return ServiceProblem::none;
  if (row.mode == CentreMode::quarantined) return ServiceProblem::quarantined;
  return row.mode == CentreMode::halted ? ServiceProblem::halted : ServiceProblem::unreachable;
}

StatusProblem explain_outage(const replies::CentreStatus& row) {
  switch (service_problem(row)) {
    case ServiceProblem::unreachable:
      return {"unreachable", alert_page("vigienodedown")};
    case ServiceProblem::no_leader:
      return {"it has no leader", alert_page("vigiecutoff")};
    case ServiceProblem::not_committing:
      return {"its requests are not being committed", alert_page("vigiecutoff")};
    case ServiceProblem::not_founded:
      return {"it has no data yet", alert_page("vigiecutoff")};
    case ServiceProblem::halted:
      return {fmt::format("halted at log index {}", row.halted_at.value),
              "ops/docs/runbook-apply-halted.md"};
    case ServiceProblem::quarantined:
      return {"quarantined" + (row.quarantine.empty() ? "" : " (" + row.quarantine + ')'),
              "ops/docs/runbook-rejoin.md"};
    default:  // of a newer release
      return {row.extras.name("service_problem", row.service_problem), alert_page("vigiecutoff")};
  }
}

void add_site_problems(Problems& all, const replies::CentreStatus& row) {
  const auto add = [&](const std::string& what, const std::string& page) {
    all.push_back({row.site + ": " + what, page});
  };
  if (!is_in_service(row)) {
    const StatusProblem outage = explain_outage(row);
    add("out of service: " + outage.what, outage.page);
  }
  if (row.undelivered > 0) {
    add(fmt::format("undelivered reports: {}", row.undelivered),
        alert_page("vigiereportundelivered"));
  }
  if (!row.archive_complete) {
    add("still copying closed exams", "ops/docs/runbook-rejoin.md");
  }
  if (row.degraded) {
    add("in degraded mode: its readers are offered exams last", "ops/docs/runbook-duty.md");
  }
  if (row.closed_posts > 0) {
    add(fmt::format("posts closed: {}", row.closed_posts), "ops/docs/runbook-duty.md");
  }
  if (row.intake_stopped) {
    add("disk full: it refuses new requests", "ops/docs/runbook-disk-full.md");
  }
  if (row.disk_slow) {
    add("slow disk: it avoids becoming the leader", "ops/docs/runbook-damage.md");
  }
}

/// The offsets are relative to the answering centre, whose own clock may be the wrong one. A clock
/// is therefore blamed only if a majority of the centres agree on another time.
void add_clock_problems(Problems& all, const replies::Status& status) {
  std::vector<std::pair<std::int64_t, std::string>> clocks;
  for (const replies::CentreStatus& row : status.sites) {
    if (service_problem(row) == ServiceProblem::unreachable || row.mode == CentreMode::unreachable)
      continue;
    clocks.emplace_back(row.clock_ahead_ms.value, row.site);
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

void add_key_warning(Problems& all, const replies::Status& status) {
  const auto& keys = status.keys_ending;
  if (keys.empty()) return;
  const auto first = std::ranges::min_element(keys, {}, &replies::EndingKey::until_ms);
  const std::string others =
      keys.size() > 1 ? fmt::format(" (and {} more soon)", keys.size() - 1) : "";
  all.push_back({fmt::format("key {} of {} expires {}{}", first->id.value, first->person,
                             moment_text(UtcTime{first->until_ms}), others),
                 alert_page("vigiekeyends")});
}

void add_local_room_problems(Problems& all, const std::string& site,
                             const replies::LocalRoom& local, bool in_service) {
  const auto add = [&](const std::string& what, const char* anchor) {
    all.push_back({site + ": " + what, alert_page(anchor)});
  };
  const std::string left = fmt::format(" (local exams: {}, stored HL7 messages: {})", local.exams,
                                       local.stored_messages);
  if (local.state == LocalState::awaiting) {
    add("cut off, and waiting for `vigie local confirm` to work alone", "vigieawaitsconfirmation");
  } else if (local.state == LocalState::open) {
    add("WORKING ALONE since " + support::iso_utc(local.since) + left, "vigieworksalone");
  } else if (local.state == LocalState::returning || local.stored_messages > 0) {
    add("handing its local work to the shared room" + left, "vigiereturnstuck");
  }
  if (local.unavailable == "journal_unusable") {
    add("the journal of its local room cannot be opened", "vigielocalroomunusable");
  } else if (local.unavailable == "level_too_low" && !in_service) {
    add("it cannot work alone, because the federation is below level 9", "vigiecutoff");
  }
}

void add_hospital_warnings(Problems& all, const replies::Status& status) {
  for (const replies::HospitalAttempts& row : status.hospitals_trying) {
    all.push_back(
        {fmt::format("{} could not accept orders from {} (attempts: {}, the last {} ago): phone "
                     "the hospital",
                     status.served_by, row.establishment.empty() ? row.feed : row.establishment,
                     row.attempts, duration_text(row.last_ms)),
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

bool is_in_service(const replies::Status& status) {
  if (!status.extras.lacks("in_service")) return status.in_service;
  for (const replies::CentreStatus& row : status.sites) {
    const bool is_own = row.site == status.served_by;
    if (is_own && !is_in_service(row)) return false;
  }
  return status.has_leader;
}

bool is_in_service(const replies::CentreStatus& centre) {
  return service_problem(centre) == ServiceProblem::none;
}

std::vector<StatusProblem> troubles(const replies::Status& status) {
  Problems all;
  if (!is_in_service(status)) {
    all.push_back(
        {"NO SERVICE at " + status.served_by + (status.has_leader ? "" : " (NO LEADER)") +
             (status.local_room.state == LocalState::open ? ": only its local room accepts requests"
                                                          : ": it accepts no requests") +
             ", and its view may be outdated",
         alert_page("vigienoleader")});
  }
  add_local_room_problems(all, status.served_by, status.local_room, is_in_service(status));
  if (const std::string& waits = status.members_wait; !waits.empty()) {
    all.push_back({"a membership change is waiting for more voters to be running: " + waits,
                   "ops/docs/runbook-rejoin.md"});
  }
  const auto days = status.calendars_days;
  if (days >= 0 && days < 60) {
    all.push_back({"the guard calendars end in " + std::to_string(days) +
                       " days; the leader's log says why it cannot extend them",
                   alert_page("vigiecalendarsend")});
  }
  for (const replies::CentreStatus& row : status.sites) {
    add_site_problems(all, row);
    if (row.local_room) add_local_room_problems(all, row.site, *row.local_room, row.in_service);
  }
  add_clock_problems(all, status);
  return all;
}

std::vector<StatusProblem> warnings(const replies::Status& status) {
  Problems all;
  if (status.extras.lacks("in_service")) {
    all.push_back({status.served_by +
                       " runs an older release that can miss a cut-off centre: check that no LAG "
                       "keeps growing",
                   "ops/docs/runbook-upgrade.md"});
  }
  for (const replies::CentreStatus& row : status.sites) {
    const std::string& via = row.via;
    if (via.empty() || !is_in_service(row)) continue;
    all.push_back(
        {row.site + ": relayed through " + via + " because a link is broken; do not stop " + via,
         alert_page("vigielinkrelayed")});
  }
  add_hospital_warnings(all, status);
  add_key_warning(all, status);
  return all;
}

int health_code(const replies::Status& status) {
  if (!is_in_service(status)) return unavailable;
  return troubles(status).empty() ? int{Exit::ok} : int{try_again};
}

}  // namespace vigie::cli
