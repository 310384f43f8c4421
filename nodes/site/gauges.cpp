#include "nodes/site/gauges.hpp"

#include <algorithm>
#include <array>
#include <fstream>
#include <limits>
#include <string>
#include <utility>

#include "actors/core/room/reader_sessions.hpp"
#include "actors/core/views/bounds.hpp"
#include "actors/core/views/undelivered.hpp"
#include "actors/host/queries/expiry_queries.hpp"
#include "actors/host/queries/outstanding.hpp"
#include "messages/workflow/problems.hpp"

namespace vigie::site {
namespace {

void set_service(const actors::Host& host, telemetry::ServiceMetrics& service) {
  const Directory& directory = host.directory();
  telemetry::GaugeSet::Values in_service, problems, relayed;
  for (const Site& site : directory.sites) {
    if (site.membership == Membership::removed) continue;
    const actors::ServiceProblem problem = host.node().service.problem(site.id);
    in_service[{{"centre", site.name}}] = problem == actors::ServiceProblem::none ? 1 : 0;
    if (problem != actors::ServiceProblem::none) {
      problems[{{"centre", site.name}, {"reason", std::string(problem_name(problem))}}] = 1;
    }
    if (const Site* via = directory.site(host.relay_to(site.id))) {
      relayed[{{"peer", site.name}, {"via", via->name}}] = 1;
    }
  }
  service.in_service.set(host.is_in_service() ? 1 : 0);
  service.site_in_service.set(std::move(in_service));
  service.problems.set(std::move(problems));
  service.relayed.set(std::move(relayed));
}

void set_raft(const actors::Host& host, actors::Now now, telemetry::RaftMetrics& raft) {
  const replica::Replica& replica = host.replica();
  raft.has_leader.set(replica.leader() ? 1 : 0);
  raft.is_leader.set(replica.is_leader() ? 1 : 0);
  constexpr std::size_t learner = 4;
  const bool is_learner = !replica.is_voter() && !replica.is_leader();
  raft.set_role(is_learner ? learner : static_cast<std::size_t>(replica.role()));
  raft.term.set(replica.term().value);
  raft.commit_index.set(replica.commit().value);
  raft.applied_index.set(host.room().applied().value);
  raft.voters.set(static_cast<double>(replica::voters(replica.members())));
  raft.forget_peers();
  for (const auto& [site, peer] : host.peers()) {
    const Site* named = host.room().directory().site(site);
    if (!named) named = host.settings().founding.site(site);
    if (!named) continue;
    raft.learn_peer(named->name);
    const double silent = static_cast<double>((now.boot - peer.last_contact).value) / 1000;
    raft.peer_last_contact.of(named->name).set(silent);
    raft.peer_up.of(named->name).set(silent < 2 ? 1 : 0);
    raft.clock_offset.of(named->name).set(static_cast<double>(peer.clock_ahead.value) / 1000);
    const std::string_view why = actors::quarantine_of(peer);
    constexpr std::array<std::string_view, 3> reasons = {"duplicate", "forgot", "itself"};
    for (std::size_t i = 0; i < reasons.size(); ++i) {
      raft.peer_quarantined.at(i).of(named->name).set(why == reasons[i] ? 1 : 0);
    }
    const std::uint64_t theirs = peer.status ? peer.status->applied.value : 0;
    const std::uint64_t ours = replica.commit().value;
    raft.peer_lag.of(named->name).set(replica.is_leader() && ours > theirs ? ours - theirs : 0);
  }
}

void set_sessions(const room::State& state, SiteId here, telemetry::RoomMetrics& room) {
  std::uint32_t free = 0, offered = 0, reading = 0, away = 0, rest = 0, off = 0, sessions = 0;
  for (const auto& [id, slot] : state.sessions().slots()) {
    const room::Session& s = slot.record;
    if (s.live && s.door == here) ++sessions;
    if (!s.live || s.role != Role::reader) continue;
    const Exam* exam = s.exam ? state.exams().find(s.exam) : nullptr;
    if (exam) {
      ++(exam->state == ExamState::offered ? offered : reading);
    } else if (room::listed_mode(s) == ReaderMode::free) {
      ++free;
    } else if (room::listed_mode(s) == ReaderMode::away) {
      ++away;
    } else if (room::listed_mode(s) == ReaderMode::rest) {
      ++rest;
    } else {
      ++off;
    }
  }
  room.readers.of("free").set(free);
  room.readers.of("offered").set(offered);
  room.readers.of("reading").set(reading);
  room.readers.of("away").set(away);
  room.readers.of("rest").set(rest);
  room.readers.of("off").set(off);
  room.offers_open.set(offered);
  room.sessions.set(sessions);
}

/// A key of somebody with several roles counts in each.
void set_keys(const Directory& directory, UtcTime now, telemetry::RoomMetrics& room) {
  std::array<UtcTime, role_count> ends{};
  for (const Key* key : directory.ending_keys(now)) {
    const Person* person = directory.person(key->person);
    for (std::size_t r = 0; person && r < ends.size(); ++r) {
      const bool is_first = !ends[r] || key->until < ends[r];
      if (is_first && person->roles.contains(static_cast<Role>(r))) ends[r] = key->until;
    }
  }
  for (std::size_t r = 1; r < ends.size(); ++r) {
    const auto role = static_cast<Role>(r);
    if (role != Role::node) {
      room.key_ends.of(name_of(role)).set(static_cast<double>(ends[r].value) / 1000);
    }
  }
}

void add_urgent_waits(const views::View& view, const std::vector<views::Undelivered>& pending,
                      telemetry::GaugeSet::Values& urgent) {
  const char* const sending = view.state.local_room() ? "local" : "sending";
  for (const views::UrgentWait& one : views::urgent_waits(view, pending)) {
    const Establishment* hospital = view.directory.establishment(one.establishment);
    const telemetry::Labels labels = {
        {"establishment", hospital ? hospital->name : std::to_string(one.establishment.value)},
        {"phone", hospital ? hospital->phone : std::string{}},
        {"stage", one.is_stored ? "stored" : sending},
        {"urgency", std::string(name_of(one.urgency))}};
    urgent[labels] = static_cast<double>(one.wait.value) / 1000;
  }
}

void set_hospitals(const replies::Incidents& incidents, telemetry::RoomMetrics& metrics) {
  telemetry::GaugeSet::Values counts, rows;
  for (const replies::RefusedMessage& row : incidents.refused) {
    ++counts[{{"establishment", row.establishment.empty() ? row.feed : row.establishment},
              {"phone", row.phone}}];
  }
  metrics.refused_orders.set(std::move(counts));
  for (const replies::LinkIncident& row : incidents.links) {
    rows[{{"establishment", row.establishment},
          {"feed", row.feed},
          {"phone", row.phone},
          {"reason", row.cause}}] = 1;
  }
  metrics.link_incidents.set(std::move(rows));
}

void set_outstanding(const presentation::ProblemFacts& facts, telemetry::RoomMetrics& metrics) {
  telemetry::GaugeSet::Values ages;
  for (const replies::Outstanding& row : facts.status.outstanding) {
    const bool is_shared = row.site.empty() || row.kind == replies::OutstandingKind::resend;
    if (is_shared && !facts.status.in_service) continue;  // it may have been settled since
    double& age = ages[{{"centre", row.site},
                        {"establishment", row.establishment},
                        {"kind", std::string(name_of(row.kind))},
                        {"phone", row.phone},
                        {"urgency", std::string(row.urgency ? name_of(*row.urgency) : "")}}];
    age = std::max(age, static_cast<double>((facts.now - row.since).value) / 1000);
  }
  metrics.outstanding.set(std::move(ages));
}

void add_due_waits(const std::optional<replies::Incidents>& incidents, const char* room,
                   telemetry::GaugeSet::Values& counts) {
  if (!incidents) return;
  const auto add = [&](const std::string& wait, Urgency urgency, replies::WaitStage stage,
                       std::uint32_t count) {
    counts[{{"room", room},
            {"stage", std::string(name_of(stage))},
            {"urgency", std::string(name_of(urgency))},
            {"wait", wait}}] += count;
  };
  // The alert rules stay silent while a queue's count is zero, so it is always exported.
  for (const char* queue : {"regulator", "reader"}) {
    for (int u = 0; u < urgency_count; ++u)
      add(queue, static_cast<Urgency>(u), replies::WaitStage::duty_head, 0);
  }
  for (const replies::WaitGroup& group : incidents->waits)
    add(group.wait, group.urgency, group.stage, group.count);
}

void set_due_waits(const presentation::ProblemFacts& facts, telemetry::RoomMetrics& metrics) {
  telemetry::GaugeSet::Values counts;
  add_due_waits(facts.incidents, "shared", counts);
  add_due_waits(facts.local_incidents, "local", counts);
  metrics.waits_due.set(std::move(counts));
}

void set_tables(const views::View& view, telemetry::RoomMetrics& metrics) {
  telemetry::GaugeSet::Values ratios;
  for (const replies::TableUse& row : views::table_uses(view))
    ratios[{{"table", row.table}}] = static_cast<double>(row.used) / static_cast<double>(row.limit);
  metrics.table_used.set(std::move(ratios));
}

/// The problems, with `key_ends` once for each role concerned, as its reason. Alerts are routed by
/// it.
std::vector<replies::Problem> exported_problems(const presentation::ProblemFacts& facts,
                                                const Directory& directory) {
  auto rows = presentation::problems(facts);
  std::erase_if(rows, [](const replies::Problem& row) { return row.kind == "key_ends"; });
  Set<Role> roles;
  for (const replies::Expiry& row : facts.status.expiries) {
    if (row.alerts && row.id.starts_with("key:"))
      roles.bits |= directory.person(row.person_id)->roles.bits;
  }
  for (std::size_t r = 1; r < role_count; ++r) {
    if (!roles.contains(static_cast<Role>(r))) continue;
    rows.push_back(presentation::describe_problem(presentation::ProblemKind::key_ends, {}, {}, {},
                                                  Language::english));
    rows.back().reason = name_of(static_cast<Role>(r));
  }
  return rows;
}

/// A node that is out of service cannot judge the other centres.
void set_problems(const presentation::ProblemFacts& facts, const Directory& directory,
                  telemetry::ServiceMetrics& metrics) {
  const replies::Status& status = facts.status;
  telemetry::GaugeSet::Values ages;
  for (const replies::Problem& row : exported_problems(facts, directory)) {
    if (!status.in_service && !row.centre.empty() && row.centre != status.served_by) continue;
    // Metrics need no login.
    const bool names_person = row.kind.starts_with("key_") || row.kind == "right_ends" ||
                              row.kind == "expiry_ahead" || row.kind == "expired";
    double& age = ages[{{"centre", row.centre},
                        {"feed", row.feed},
                        {"kind", row.kind},
                        {"phone", row.phone},
                        {"reason", row.reason},
                        {"role", std::string(name_of(row.role))},
                        {"scope", row.scope},
                        {"severity", std::string(name_of(row.severity))},
                        {"subject", names_person ? "" : row.subject},
                        {"urgency", std::string(row.urgency ? name_of(*row.urgency) : "")}}];
    if (row.since) age = std::max(age, static_cast<double>((facts.now - row.since).value) / 1000);
  }
  metrics.listed.set(std::move(ages));
}

/// Only a centre's own node knows all of its problems, such as a report that is stored there.
void set_known_scopes(bool is_settled, const replies::Status& status,
                      telemetry::ServiceMetrics& metrics) {
  telemetry::GaugeSet::Values known;
  for (const replies::CentreStatus& row : status.sites)
    known[{{"scope", row.site}}] = is_settled && row.site == status.served_by;
  known[{{"scope", "federation"}}] = is_settled && status.in_service;
  metrics.known.set(std::move(known));
}

void set_deliveries(const actors::Host& host, const actors::Host* local, actors::Now at,
                    telemetry::RoomMetrics& room) {
  const FedTime now = host.fed_now(at);
  views::View view{host.room().state(), host.directory(), now};
  view.kept = host.kept_reports();
  const auto pending = views::undelivered(view.state, views::undelivered_exams(view.state));
  Millis oldest = 0_ms;
  for (const views::Undelivered& one : pending) {
    if (is_awaited(*one.delivery)) oldest = std::max(oldest, now - one.since);
  }
  for (const FileReport& kept : view.kept) oldest = std::max(oldest, now - kept.written);
  room.kept_reports.set(view.kept.size());
  room.undelivered.set(views::pending_result_count(view.state));
  room.oldest_undelivered.set(static_cast<double>(oldest.value) / 1000);

  telemetry::GaugeSet::Values urgent;
  add_urgent_waits(view, pending, urgent);
  if (local) {
    const room::State& state = local->room().state();
    add_urgent_waits({state, local->directory(), local->fed_now(at)},
                     views::undelivered(state, views::undelivered_exams(state)), urgent);
  }
  room.urgent_undelivered.set(std::move(urgent));
}

void set_room(const actors::Host& host, FedTime now, telemetry::RoomMetrics& room) {
  const room::State& state = host.room().state();
  for (int s = 0; s < exam_state_count; ++s) {
    for (int u = 0; u < urgency_count; ++u) {
      room.exams(static_cast<ExamState>(s), static_cast<Urgency>(u))
          .set(state.counts()[static_cast<std::size_t>(s)][static_cast<std::size_t>(u)]);
    }
  }
  for (int u = 0; u < urgency_count; ++u) {
    const auto seconds = [&](const auto& by_age) {
      const Millis wait = room::oldest(by_age, static_cast<Urgency>(u), now);
      return static_cast<double>(wait.value) / 1000;
    };
    room.oldest_wait.at(static_cast<std::size_t>(u)).set(seconds(state.by_age()));
    room.oldest_request.at(static_cast<std::size_t>(u)).set(seconds(state.untouched()));
  }
  room.archive_complete.set(host.is_archive_complete() ? 1 : 0);
  room.apply_halted.set(host.node().halting.is_halted() ? 1 : 0);
  room.level.set(state.scalars().level.value);
  room.directory_version.set(state.directory().version);
  const auto horizon = state.directory().horizon();
  room.calendar_horizon.set(horizon ? static_cast<double>((*horizon - state.utc()).value) / 1000
                                    : std::numeric_limits<double>::infinity());
  set_keys(state.directory(), state.utc(), room);
  const room::Duty& duty = state.scalars().duty;
  const Millis lost = duty.lost_since ? now - duty.lost_since : 0_ms;
  room.duty_number.set(duty.number);
  room.duty_lost.set(static_cast<double>(lost.value) / 1000);
  room.overflowing.set(state.scalars().overflowing.size());
  room.set_digest(host.room().applied(), host.room().digest());
  set_sessions(state, host.settings().self, room);
}

void set_local_room(const actors::Host& host, const actors::Host* local, actors::Now now,
                    telemetry::LocalRoomMetrics& metrics) {
  const actors::LocalRoomView& view = host.local_room();
  for (std::size_t state = 0; state + 1 < metrics.phase.size(); ++state) {
    metrics.phase.at(state).set(state == static_cast<std::size_t>(view.status.state) ? 1 : 0);
  }
  metrics.exams_left.set(view.exams);
  metrics.stored_messages.set(view.stored_messages);
  metrics.unusable.set(view.unavailable == actors::local_journal_unusable ? 1 : 0);
  for (std::size_t u = 0; u < urgency_count; ++u) {
    const auto oldest = [&](const auto& by_age) {
      return room::oldest(by_age, static_cast<Urgency>(u), local->fed_now(now));
    };
    const room::State* state = local ? &local->room().state() : nullptr;
    const Millis wait =
        state ? std::max(oldest(state->by_age()), oldest(state->untouched())) : 0_ms;
    metrics.longest_wait.at(u).set(static_cast<double>(wait.value) / 1000);
  }
}

}  // namespace

double last_backup(const std::filesystem::path& data_dir) {
  double at = 0;
  std::ifstream(data_dir.string() + ".backup") >> at;
  return at;
}

void set_gauges(const actors::Host& host, const actors::Host* local, actors::Now now,
                telemetry::NodeMetrics& metrics) {
  metrics.set_mode(host.node().service.mode());
  metrics.unreplicated.set(host.unreplicated());
  set_service(host, metrics.service);
  set_raft(host, now, metrics.raft);
  const replies::ClockStatus clock = host.node().timekeeping.status(now);
  metrics.raft.time_ahead.set(static_cast<double>(clock.ahead_ms.value) / 1000);
  metrics.raft.time_unconfirmed.set(clock.unconfirmed ? 1 : 0);
  metrics.raft.retention_suspended.set(clock.retention_suspended ? 1 : 0);
  set_room(host, host.fed_now(now), metrics.room);
  set_deliveries(host, local, now, metrics.room);
  presentation::ProblemFacts facts{actors::node_status(host.node(), now),
                                   actors::node_incidents(host.node(), now), host.utc(now)};
  facts.status.outstanding = actors::outstanding(host.node(), now);
  facts.status.expiries = actors::all_expiries(host.node(), now);
  if (local) facts.local_incidents = actors::node_incidents(local->node(), now);
  set_hospitals(*facts.incidents, metrics.room);
  set_outstanding(facts, metrics.room);
  set_due_waits(facts, metrics.room);
  metrics.room.exams_idle.set(facts.incidents->idle.count);
  set_tables(host.node().room_view(now), metrics.room);
  set_problems(facts, host.directory(), metrics.service);
  set_known_scopes(host.node().health.is_settled(), facts.status, metrics.service);
  set_local_room(host, local, now, metrics.local_room);
}

}  // namespace vigie::site
