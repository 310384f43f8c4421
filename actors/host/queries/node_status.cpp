#include "actors/host/queries/node_status.hpp"

#include <algorithm>
#include <string>

namespace vigie::actors {
namespace {

using views::Json;
using views::View;

Json urgencies(const auto& value_of) {
  Json row;
  for (int u = 0; u < urgency_count; ++u) {
    row[std::string(name_of(static_cast<Urgency>(u)))] = value_of(static_cast<Urgency>(u));
  }
  return row;
}

const char* raft_name(const replica::Replica& r) {
  static constexpr const char* names[] = {"follower", "pre_candidate", "candidate", "leader"};
  return names[static_cast<std::size_t>(r.role())];
}

const char* mode_name(ServiceProblem problem) {
  static constexpr const char* names[] = {"CONNECTED", "CUT_OFF",     "CUT_OFF", "UNREACHABLE",
                                          "STARTING",  "QUARANTINED", "HALTED"};
  return names[static_cast<std::size_t>(problem)];
}

Json status_row(const Host& host, const View& v, const codec::SiteStatus& s, SiteId site) {
  const auto& state = v.state;
  Json row = {{"site", v.site(site)}, {"halted_at", s.halted_at.value}, {"disk_slow", s.disk_slow}};
  row["mode"] = mode_name(host.service_problem(site));
  row["raft"] = s.leader ? "leader" : "follower";
  row["voter"] = true;
  row["leader"] = v.site(host.replica().leader());
  row["term"] = s.term.value;
  row["commit_index"] = s.commit.value;
  row["applied_index"] = s.applied.value;
  row["digest"] = to_hex(s.digest);
  row["lag"] = 0;
  row["last_contact_ms"] = 0;
  row["clock_ahead_ms"] = 0;
  row["readers"] = s.readers;
  row["waiting"] = urgencies([&](Urgency u) {
    const auto at = static_cast<std::size_t>(u);
    return state.counts()[static_cast<std::size_t>(ExamState::ready)][at] +
           state.counts()[static_cast<std::size_t>(ExamState::offered)][at];
  });
  row["oldest_wait_ms"] =
      urgencies([&](Urgency u) { return room::oldest(state.by_age(), u, v.now).value; });
  row["oldest_request_ms"] =
      urgencies([&](Urgency u) { return room::oldest(state.untouched(), u, v.now).value; });
  row["local_unreplicated"] = s.unreplicated;
  row["undelivered"] = s.undelivered;
  row["oldest_undelivered_ms"] = room::oldest_owed(state, site, v.now).value;
  row["archive_complete"] = s.archive_complete;
  row["erased_index"] = s.erased.value;
  row["intake_stopped"] = s.intake_stopped;
  row["version"] = s.version;
  row["level"] = state.scalars().level.value;
  return row;
}

/// Days that all calendars still know; -1: there are none.
std::int64_t days_left(const View& v) {
  const auto horizon = v.directory.horizon();
  return horizon ? std::max<std::int64_t>((*horizon - v.state.utc()).value, 0) / (24_h).value : -1;
}

/// Whose last key ends within a fortnight: who sees it has time to confirm another.
Json ending_keys(const View& v) {
  const UtcTime now = v.state.utc();
  Json rows = Json::array();
  for (const Key* key : v.directory.ending_keys(now)) {
    if (key->until > now + 24_h * 14) continue;
    rows.push_back(
        {{"id", key->id.value}, {"person", v.person(key->person)}, {"until_ms", key->until.value}});
  }
  return rows;
}

Json duty_of(const View& v) {
  const room::Duty& duty = v.state.scalars().duty;
  return {{"number", duty.number},
          {"head", v.person(duty.head)},
          {"head_id", duty.head.value},
          {"deputy", v.person(duty.deputy)},
          {"offered_to", v.person(duty.offered_to)},
          {"offered_to_id", duty.offered_to.value},
          {"since", v.when(duty.since)},
          {"lost_since", v.when(duty.lost_since)}};
}

Json overflowing(const View& v) {
  Json names = Json::array();
  for (const GroupId group : v.state.scalars().overflowing) {
    const ProviderGroup* found = v.directory.group(group);
    names.push_back(found ? found->name : std::to_string(group.value));
  }
  return names;
}

}  // namespace

Json local_room_json(const Host& host) {
  const LocalRoomView& view = host.local_room();
  const Person* confirmer = host.directory().person(view.confirmed_by);
  return {{"state", name_of(view.status.state)},
          {"since", views::iso_utc(view.status.since)},
          {"shared_as_of", views::iso_utc(view.status.shared_as_of)},
          {"exams", view.exams},
          {"stored_messages", view.stored_messages},
          {"confirmed_by", confirmer ? confirmer->name : std::string{}},
          {"unavailable", view.unavailable}};
}

Json node_status(const Host& host, Now now) {
  const View v{host.room().state(), host.directory(), host.fed_now(now)};
  Json rows = Json::array();
  const codec::SiteStatus own = host.own_status();
  const auto tell_member = [&](const Site& site, Json& row) {
    const room::SiteWork work = v.state.work_of(site.id);
    row["closed_posts"] = work.closed_posts;
    row["degraded"] = work.degraded;
    const Member* is = replica::find_member(host.replica().members(), site.id);
    row["id"] = site.id.value;
    row["voter"] = is && is->voter;
    row["member"] = !is ? "none" : is->voter ? "voter" : "learner";
    row["wanted"] = name_of(site.membership);
    row["in_service"] = host.is_in_service(site.id);
    row["service_problem"] = problem_name(host.service_problem(site.id));
    const SiteId via = host.relay_of(site.id);
    row["via"] = via ? v.site(via) : std::string();
  };
  for (const Site& site : v.directory.sites) {
    if (site.id == host.settings().self) {
      Json row = status_row(host, v, own, site.id);
      row["raft"] = raft_name(host.replica());
      tell_member(site, row);
      if (host.is_halted()) row["halted_hash"] = host.halted_hash();
      const std::string& why = host.settings().quarantine;
      row["quarantine"] = why.empty() && host.is_refused() ? "refused by the other centres" : why;
      rows.push_back(std::move(row));
      continue;
    }
    const auto peer = host.peers().find(site.id);
    if (peer == host.peers().end()) continue;
    const auto& view = peer->second;
    Json row = status_row(host, v, view.status.value_or(codec::SiteStatus{}), site.id);
    const std::int64_t contact = now.boot ? (now.boot - view.last_heard).value : 0;
    tell_member(site, row);
    const std::string_view quarantine = quarantine_of(view);
    const bool is_silent = contact > host.settings().site_unreachable.value;
    if (is_silent) row["mode"] = "UNREACHABLE";
    if (!quarantine.empty()) row["mode"] = "QUARANTINED";
    row["quarantine"] = quarantine;
    row["last_contact_ms"] = contact;
    row["clock_ahead_ms"] = view.clock_ahead.value;
    if (is_silent) row["raft"] = "unknown";  // what it was when last heard says nothing
    const std::uint64_t theirs = view.status ? view.status->applied.value : 0;
    row["lag"] = own.commit.value > theirs ? own.commit.value - theirs : 0;
    rows.push_back(std::move(row));
  }
  return {{"as_of", v.as_of().value},
          {"served_by", host.settings().site_name},
          {"has_leader", static_cast<bool>(host.replica().leader())},
          {"in_service", host.is_in_service()},
          {"local_room", local_room_json(host)},
          {"erasure_index", v.state.forgotten().changed.value},
          {"members_wait", host.members_wait()},
          {"calendars_days", days_left(v)},
          {"keys_ending", ending_keys(v)},
          {"duty", duty_of(v)},
          {"overflowing", overflowing(v)},
          {"sites", std::move(rows)}};
}

}  // namespace vigie::actors
