#include "nodes/vigie/query/status_problems.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>

#include "messages/support/text.hpp"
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

void add_time_problems(Problems& all, const replies::ClockStatus& clock) {
  const std::string page = alert_page("vigietimewrong");
  if (clock.wrong) {
    all.push_back({"the federation's time is " + duration_text({std::abs(clock.ahead_ms.value)}) +
                       (clock.ahead_ms > 0_ms ? " ahead of" : " behind") +
                       " most centres' clocks: see `vigie clock`",
                   page});
  }
  if (clock.unconfirmed) {
    all.push_back({"the federation's time is unconfirmed: check the centres' clocks", page});
  }
  if (clock.retention_suspended) {
    all.push_back({"retention is suspended until most clocks show the federation's time", page});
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

/// Nothing is left to hand over. The room stays in case the link fails again.
bool is_only_closing(const replies::LocalRoom& local) {
  return local.state == LocalState::returning && local.exams + local.stored_messages == 0;
}

void add_closing_warning(Problems& all, const std::string& site, const replies::LocalRoom& local) {
  if (is_only_closing(local))
    all.push_back({site + ": " + local_work_summary(local), "ops/docs/runbook-working-alone.md"});
}

void add_local_room_problems(Problems& all, const std::string& site,
                             const replies::LocalRoom& local, bool in_service) {
  const auto add = [&](const std::string& what, const char* anchor) {
    all.push_back({site + ": " + what, alert_page(anchor)});
  };
  if (has_local_work(local) && !is_only_closing(local)) {
    add(local_work_summary(local), local.frozen                          ? "vigiequarantined"
                                   : local.state == LocalState::awaiting ? "vigieawaitsconfirmation"
                                   : local.state == LocalState::open     ? "vigieworksalone"
                                                                         : "vigiereturnstuck");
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

bool has_local_work(const replies::LocalRoom& local) {
  return local.state != LocalState::closed || local.exams + local.stored_messages > 0;
}

std::string local_work_summary(const replies::LocalRoom& local) {
  if (!has_local_work(local)) return {};
  if (local.state == LocalState::awaiting)
    return "cut off, and waiting for `vigie local confirm` to work alone";
  std::string text = local.state == LocalState::returning ? "back in the shared room"
                                                          : "local work not handed over";
  if (local.frozen) text = "local room FROZEN by a quarantine: nobody can read its exams there";
  if (local.state == LocalState::open) text = "WORKING ALONE since " + seconds_text(local.since);
  text += fmt::format(" (local exams: {}{}, stored HL7 messages: {})", local.exams,
                      local.waiting > 0 ? fmt::format(" of which {} waiting", local.waiting) : "",
                      local.stored_messages);
  if (!local.steady_in_ms) return text;
  if (*local.steady_in_ms == 0_ms) return text + "; its local room closes once it is empty";
  return fmt::format(
      "{}; its local room closes after {} s more of service, or on `vigie local return`", text,
      (local.steady_in_ms->value + 999) / 1000);
}

StatusProblem explain(const replies::Outstanding& row) {
  using enum replies::OutstandingKind;
  const std::string since = seconds_text(row.since);
  const std::string phone = "phone the hospital" + (row.phone.empty() ? "" : " on " + row.phone);
  const auto line = [&](const std::string& title, const std::string& text, const char* anchor) {
    const std::string urgency(row.urgency ? name_of(*row.urgency) : "");
    return StatusProblem{
        support::join_filled({title, row.exam.value_or(""), urgency, row.establishment}, " ") +
            ": " + text,
        alert_page(anchor)};
  };
  const auto side = [&](const std::string& text) {
    return line("SIDE CHANGED", text, "vigiesideunacknowledged");
  };
  switch (row.kind) {
    case side_after_report:
      return side("its signed report may have the wrong side, unacknowledged since " + since +
                  "; " + phone);
    case side_stored:
      return side("only " + row.site + " knows; phone the other centres, which show the old side");
    case side_changed:
      return side("not acknowledged since " + since);
    case local_wait:
      return line("WAITING", "in the local room of " + row.site + " since " + since,
                  "vigieexamwaits");
    case resend:
      return line("RESEND",
                  fmt::format("what it sent to {} from {} to {} may be lost; {}", row.site,
                              moment_text(row.since),
                              row.until ? moment_text(*row.until + 1_s) : "the recovery", phone),
                  "vigieresendneeded");
    default:  // of a newer release
      return line(row.extras.name("kind", row.kind), "since " + since, "first-steps");
  }
}

std::vector<StatusProblem> troubles(const replies::Status& status, bool is_served_elsewhere) {
  Problems all;
  if (!is_in_service(status)) {
    all.push_back(
        {"NO SERVICE at " + status.served_by + (status.has_leader ? "" : " (NO LEADER)") +
             (status.local_room.state == LocalState::open ? ": only its local room accepts requests"
                                                          : ": it accepts no requests") +
             ", and its view may be outdated",
         alert_page(is_served_elsewhere ? "vigiecutoff" : "vigienoleader")});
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
  add_time_problems(all, status.clock);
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
  add_closing_warning(all, status.served_by, status.local_room);
  for (const replies::CentreStatus& row : status.sites) {
    if (row.local_room) add_closing_warning(all, row.site, *row.local_room);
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
