#include "messages/workflow/problems.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

#include "messages/workflow/labels.hpp"

namespace vigie::presentation {
namespace {

using replies::CentreMode, replies::ServiceProblem;

/// Clocks that differ by more make times in reports and logs contradict each other.
constexpr Millis clock_offset_max = 500_ms;
/// After five minutes a deputy has taken over, if there is one.
constexpr Millis duty_lost_max = 7_min;

std::string clock_offset_text(Millis ahead) {
  return duration_text({std::max(ahead.value, -ahead.value)}) +
         (ahead > 0_ms ? " ahead of" : " behind");
}

/// Only where the waits are unknown: without the incidents, and for the summary of another centre's
/// local room.
bool waits_too_long(Urgency urgency, Millis wait, Millis p1_max) {
  return urgency <= Urgency::p1 && wait > (urgency == Urgency::p0 ? 5_min : p1_max);
}

struct ProblemSearch {
  using enum ProblemKind;

  const replies::Status& status;
  UtcTime now;
  Language language;
  std::vector<replies::Problem> found = {};

  replies::Problem& add(ProblemKind kind, const std::string& subject, const std::string& centre,
                        const std::string& detail) {
    return found.emplace_back(describe_problem(kind, subject, centre, detail, language));
  }
  /// @param centre Empty: the federation.
  void add_at(ProblemKind kind, const std::string& centre, const std::string& detail = {}) {
    add(kind, centre, centre, detail);
  }
  replies::Problem& add_hospital(ProblemKind kind, const auto& row, const std::string& centre,
                                 const std::string& detail) {
    replies::Problem& problem = add(kind, row.establishment, centre, detail);
    problem.phone = row.phone;
    problem.since = row.since;
    return problem;
  }
  void add_wait(ProblemKind kind, Urgency urgency, Millis wait, const std::string& centre = {}) {
    add_at(kind, centre, centre.empty() ? "" : " (" + centre + ')');
    found.back().urgency = urgency;
    found.back().since = now - wait;
  }

  void check_service() {
    const std::string& here = status.served_by;
    if (!status.in_service) {
      const bool is_open = status.local_room.state == LocalState::open;
      add_at(no_service, here,
             std::string(status.has_leader ? ": " : " (NO LEADER): ") +
                 (is_open ? "only its local room accepts requests" : "it accepts no requests"));
    }
    check_local_room(here, status.local_room, status.in_service);
    if (!status.members_wait.empty()) add_at(members_wait, {}, status.members_wait);
    for (const replies::HospitalAttempts& row : status.hospitals_trying) {
      const std::string& name = row.establishment.empty() ? row.feed : row.establishment;
      add(orders_not_accepted, name, here,
          fmt::format("{} could not accept orders from {} (attempts: {}, the last {} ago)", here,
                      name, row.attempts, duration_text(row.last_ms)));
    }
  }

  void add_outage(const replies::CentreStatus& row) {
    switch (row.service_problem) {
      case ServiceProblem::unreachable:
        return add_at(node_down, row.site);
      case ServiceProblem::no_leader:
        return add_at(cut_off, row.site, "it has no leader");
      case ServiceProblem::not_committing:
        return add_at(cut_off, row.site, "its requests are not being committed");
      case ServiceProblem::not_founded:
        return add_at(cut_off, row.site, "it has no data yet");
      case ServiceProblem::disk_stalled:
        return add_at(disk_stalled, row.site);
      case ServiceProblem::halted:
        return add_at(halted, row.site, std::to_string(row.halted_at.value));
      case ServiceProblem::quarantined:
        return add_at(quarantined, row.site,
                      row.quarantine.empty() ? "" : " (" + row.quarantine + ')');
      default:  // of a newer release
        return add_at(cut_off, row.site, row.extras.name("service_problem", row.service_problem));
    }
  }

  void check_centre(const replies::CentreStatus& row) {
    if (!is_in_service(row)) add_outage(row);
    if (is_in_service(row) && !row.via.empty()) add_at(link_relayed, row.site, row.via);
    if (!row.archive_complete) add_at(archive_incomplete, row.site);
    if (row.degraded) add_at(degraded, row.site);
    if (row.closed_posts > 0) add_at(posts_closed, row.site, std::to_string(row.closed_posts));
    if (row.intake_stopped) add_at(disk_full, row.site);
    if (row.disk_slow && row.service_problem != ServiceProblem::disk_stalled)
      add_at(disk_slow, row.site);
    if (row.local_room) check_local_room(row.site, *row.local_room, row.in_service);
  }

  void check_local_room(const std::string& site, const replies::LocalRoom& local, bool in_service) {
    if (local.unavailable == "journal_unusable") add_at(local_room_unusable, site);
    if (local.unavailable == "level_too_low" && !in_service) add_at(cannot_work_alone, site);
    if (!has_local_work(local)) return;
    const bool is_empty = local.exams + local.stored_messages == 0;
    if (local.state == LocalState::returning && is_empty) return add_at(local_room_closing, site);
    if (local.frozen) return add_at(local_room_frozen, site);
    if (local.state == LocalState::awaiting) return add_at(awaits_confirmation, site);
    add_at(local.state == LocalState::open ? works_alone : returning, site);
  }

  /// The offsets are relative to the answering centre, whose own clock may be the wrong one. A
  /// clock is therefore blamed only if a majority of the centres agree on another time.
  void check_clocks() {
    std::vector<std::pair<Millis, std::string>> clocks;
    for (const replies::CentreStatus& row : status.sites) {
      if (row.service_problem != ServiceProblem::unreachable && row.mode != CentreMode::unreachable)
        clocks.emplace_back(row.clock_ahead_ms, row.site);
    }
    if (clocks.empty()) return;
    std::ranges::sort(clocks);
    const Millis median = clocks[clocks.size() / 2].first;
    const auto agrees = [&](const auto& one) {
      return std::max(one.first - median, median - one.first) <= clock_offset_max;
    };
    if (2 * std::ranges::count_if(clocks, agrees) <= std::ssize(clocks)) {
      return add_at(clocks_differ, {},
                    clocks.front().second + " and " + clocks.back().second + " differ by " +
                        duration_text(clocks.back().first - clocks.front().first));
    }
    for (const auto& one : clocks) {
      if (!agrees(one)) add_at(clock_wrong, one.second, clock_offset_text(one.first - median));
    }
  }

  void check_dates() {
    if (status.clock.wrong) add_at(time_wrong, {}, clock_offset_text(status.clock.ahead_ms));
    if (status.clock.unconfirmed) add_at(time_unconfirmed, {});
    if (status.clock.retention_suspended) add_at(retention_suspended, {});
    const std::int64_t days = status.calendars_days;
    if (days >= 0 && days < 60) add_at(calendars_end, {}, std::to_string(days));
    std::ranges::move(expiry_problems(status, now, language), std::back_inserter(found));
  }

  /// Every centre's row has the waits of the whole federation, and one in service has them fresh.
  void check_staff(bool has_waits) {
    if (status.sites.empty()) return;
    const replies::CentreStatus* room = &status.sites.front();
    std::uint32_t readers = 0;
    for (const replies::CentreStatus& row : status.sites) {
      if (!is_in_service(row)) continue;
      room = &row;
      readers += row.readers;
    }
    for (const auto& [urgency, wait] : room->oldest_wait_ms) {
      if (!has_waits && waits_too_long(urgency, wait, 15_min)) add_wait(exam_waits, urgency, wait);
      if (wait > 1_min && readers == 0 && is_in_service(*room)) add_at(nobody_reads, {});
    }
    for (const auto& [urgency, wait] : room->oldest_request_ms) {
      if (!has_waits && waits_too_long(urgency, wait, 10_min))
        add_wait(request_waits, urgency, wait);
    }
    const UtcTime lost = status.duty.lost_since;
    if (lost && now - lost > duty_lost_max) add(duty_lost, {}, {}, {}).since = lost;
  }

  /// @param centre Whose local room has them; empty: the shared room.
  void check_waits(const std::vector<replies::WaitGroup>& groups, const std::string& centre) {
    for (const replies::WaitGroup& group : groups) {
      if (group.stage != replies::WaitStage::pager) continue;
      const ProblemKind kind = problem_kind(group.problem);
      add_wait(kind == unrecognised ? task_waits : kind, group.urgency, now - group.since, centre);
    }
  }

  /// Any other change of side is shown to the technologist or reader before the report.
  void check_outstanding(const replies::Outstanding& row, bool has_local_waits) {
    using enum replies::OutstandingKind;
    if (row.kind == side_after_report || row.kind == side_stored)
      add_hospital(side_unacknowledged, row, row.site, {});
    if (row.kind == resend) add_hospital(resend_needed, row, row.site, row.site);
    if (has_local_waits && row.site == status.served_by) return;
    const Millis wait = now - row.since;
    if (row.kind == local_wait && row.urgency && waits_too_long(*row.urgency, wait, 10_min))
      add_wait(exam_waits, *row.urgency, wait, row.site);
  }

  void add_report(const auto& row, bool is_result, const std::string& centre,
                  const std::string& why) {
    const bool is_urgent = is_result && row.urgency && *row.urgency <= Urgency::p1;
    add_hospital(is_urgent ? urgent_undelivered : report_undelivered, row, centre, why);
    if (is_urgent) found.back().urgency = *row.urgency;
  }

  void check_delivery(const replies::DeliveryIncident& row, const std::string& centre) {
    const bool is_result = row.version || row.preliminary;
    const bool is_retraction = row.kind == replies::MessageKind::chart_withdrawal ||
                               row.kind == replies::MessageKind::recall;
    if (!is_result && !is_retraction) return;
    const bool is_unsent = row.reason == replies::DeliveryProblem::centre_out_of_service;
    add_report(row, is_result, centre, is_unsent ? ": " + row.owner + " is out of service" : "");
  }

  void add_link(const replies::LinkIncident& row) {
    const ProblemKind kind = row.cause == "silent" ? feed_silent
                             : row.since           ? link_fails
                                                   : hospital_certificate_ending;
    const std::string detail = fmt::format("({} {} {}): {}", row.feed, row.inbound ? "->" : "<-",
                                           row.site, label(Group::link, row.cause, language));
    add_hospital(kind, row, {}, detail).reason = row.cause;
    found.back().feed = row.feed;
    if (kind == hospital_certificate_ending) found.back().until = row.certificate_ends_at;
  }

  void add_finding(const replies::HealthFinding& row) {
    const ProblemKind kind = problem_kind(row.kind);
    add(kind, row.subject, kind == peer_refused ? "" : row.centre,
        kind == unrecognised ? row.kind : row.centre);
    found.back().until = row.until;
  }

  void add_idle(const replies::IdleExams& idle) {
    const bool is_french = language == Language::french;
    std::string detail = std::to_string(idle.count);
    const auto mention = [&](std::uint32_t count, const char* english, const char* french) {
      if (count > 0) detail += fmt::format("{}{}", is_french ? french : english, count);
    };
    mention(idle.urgent, "; urgent or critical: ", " ; urgents ou critiques : ");
    mention(idle.beyond_retention,
            "; all exams beyond retention: ", " ; examens conservés trop longtemps, en tout : ");
    add(exams_idle, {}, {}, detail).since = idle.since;
  }

  void check_incidents(const replies::Incidents& all) {
    if (all.idle.count > 0) add_idle(all.idle);
    for (const auto& row : all.filling)
      add(table_filling, row.table, {}, fmt::format("{} / {}", row.used, row.limit));
    for (const auto& row : all.deliveries) check_delivery(row, {});
    for (const auto& row : all.kept) add_report(row, true, row.site.value_or(status.served_by), {});
    for (replies::RefusedMessage row : all.refused) {
      if (row.establishment.empty()) row.establishment = row.feed;
      add_hospital(order_refused, row, {}, {});
    }
    for (const auto& row : all.links) add_link(row);
    for (const auto& row : all.findings) add_finding(row);
    for (const auto& row : all.centres) {
      if (row.draining) add_at(draining, row.site);
    }
    for (const auto& row : all.slowed) {
      add(key_slowed, row.person, row.site,
          fmt::format("key {} ({}) is slowed at {}", row.key.value, row.person, row.site));
    }
    for (const auto& row : all.slowed_hospitals)
      add(hospital_slowed, row.establishment, row.site, row.site);
  }
};

/// Of equal problems, such as one hospital's reports, the oldest stands for all.
void order_problems(std::vector<replies::Problem>& all) {
  std::ranges::stable_sort(all, {}, [](const replies::Problem& one) {
    return std::tuple(one.severity, one.urgency.value_or(Urgency::p3), one.since);
  });
  std::set<std::tuple<std::string, std::string, std::optional<Urgency>>> seen;
  std::erase_if(all, [&](const replies::Problem& one) {
    return !seen.emplace(one.what, one.centre, one.urgency).second;
  });
}

}  // namespace

std::vector<replies::Problem> problems(const ProblemFacts& facts, Language language) {
  const replies::Status& status = facts.status;
  ProblemSearch search{status, facts.now, language};
  search.check_service();
  for (const auto& row : status.sites) search.check_centre(row);
  search.check_clocks();
  search.check_dates();
  const auto& local = facts.local_incidents;
  search.check_staff(facts.incidents.has_value());
  if (facts.incidents) search.check_waits(facts.incidents->waits, {});
  if (local) search.check_waits(local->waits, status.served_by);
  for (const auto& row : status.outstanding) search.check_outstanding(row, local.has_value());
  if (!facts.incidents && facts.may_list_incidents)
    search.add_at(ProblemKind::list_incomplete, status.served_by);
  if (facts.incidents) search.check_incidents(*facts.incidents);
  if (local) {
    for (const auto& row : local->deliveries) search.check_delivery(row, status.served_by);
  }
  order_problems(search.found);
  return std::move(search.found);
}

std::string duration_text(Millis span) {
  const auto in = [&](Millis unit, const char* name) {
    return std::to_string(span.value / unit.value) + name;
  };
  if (span < 2_s) return in(1_ms, " ms");
  if (span < 2_min) return in(1_s, " s");
  if (span < 2_h) return in(1_min, " min");
  return span < 48_h ? in(1_h, " h") : in(24_h, " days");
}

bool is_in_service(const replies::CentreStatus& centre) {
  return centre.service_problem == ServiceProblem::none;
}

bool has_local_work(const replies::LocalRoom& local) {
  return local.state != LocalState::closed || local.exams + local.stored_messages > 0;
}

}  // namespace vigie::presentation
