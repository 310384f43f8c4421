#include "actors/host/queries/node_view.hpp"

#include <algorithm>
#include <string>

#include "actors/core/views/hospitals_view.hpp"
#include "actors/core/views/undelivered.hpp"
#include "actors/core/views/view.hpp"
#include "actors/core/views/waits_view.hpp"
#include "actors/host/queries/expiry_queries.hpp"
#include "actors/host/queries/outstanding.hpp"
#include "actors/host/queries/query_call.hpp"

namespace vigie::actors {
namespace {

using replies::CentreMode;
using replies::CentreStatus;
using replies::RaftRole;
using views::View;

RaftRole raft_role_of(const replica::Replica& replica) {
  using enum RaftRole;
  constexpr RaftRole roles[] = {follower, pre_candidate, candidate, leader};
  return roles[static_cast<std::size_t>(replica.role())];
}

CentreMode centre_mode_of(ServiceProblem problem) {
  using enum CentreMode;
  constexpr CentreMode modes[] = {connected, cut_off,     cut_off, unreachable,
                                  starting,  quarantined, halted,  cut_off};
  return modes[static_cast<std::size_t>(problem)];
}

/// What a centre reports about itself.
CentreStatus reported_status(const codec::SiteStatus& status) {
  CentreStatus row;
  row.halted_at = status.halted_at;
  row.disk_slow = status.disk_slow;
  row.raft = status.leader ? RaftRole::leader : RaftRole::follower;
  row.term = status.term;
  row.commit_index = status.commit;
  row.applied_index = status.applied;
  row.digest = to_hex(status.digest);
  row.readers = status.readers;
  row.local_unreplicated = status.unreplicated;
  row.undelivered = status.undelivered;
  row.archive_complete = status.archive_complete;
  row.erased_index = status.erased;
  row.intake_stopped = status.intake_stopped;
  row.version = status.version;
  return row;
}

replies::LocalRoom summarised_room(const codec::LocalSummary& summary) {
  replies::LocalRoom reply;
  reply.state = summary.state;
  reply.since = summary.since;
  reply.exams = summary.exams;
  reply.stored_messages = summary.stored_messages;
  reply.waiting = summary.waiting_count;
  reply.frozen = summary.is_frozen;
  return reply;
}

void add_room_metrics(const View& view, SiteId site, CentreStatus& row) {
  const room::State& state = view.state;
  for (std::size_t at = 0; at < urgency_count; ++at) {
    const auto urgency = static_cast<Urgency>(at);
    row.waiting[urgency] = state.counts()[static_cast<std::size_t>(ExamState::ready)][at] +
                           state.counts()[static_cast<std::size_t>(ExamState::offered)][at];
    row.oldest_wait_ms[urgency] = room::oldest(state.by_age(), urgency, view.now);
    row.oldest_request_ms[urgency] = room::oldest(state.untouched(), urgency, view.now);
  }
  row.oldest_undelivered_ms = room::oldest_owed(state, site, view.now);
  row.level = state.scalars().level;
  const room::SiteWork work = state.work_of(site);
  row.closed_posts = work.closed_posts;
  row.degraded = work.degraded;
}

CentreStatus centre_status(const NodeView& node, const View& view, const Site& site,
                           const codec::SiteStatus& reported) {
  using enum replies::MemberKind;
  const Member* member = replica::find_member(node.shell.replica.members(), site.id);
  const ServiceProblem problem = node.service.problem(site.id);
  CentreStatus row = reported_status(reported);
  add_room_metrics(view, site.id, row);
  row.site = site.name;
  row.id = site.id;
  row.leader = view.site(node.shell.replica.leader());
  row.voter = member && member->voter;
  row.member = !member ? none : member->voter ? voter : learner;
  row.wanted = site.membership;
  row.mode = centre_mode_of(problem);
  row.in_service = problem == ServiceProblem::none;
  row.service_problem = in_reply(problem);
  row.via = view.site(node.service.relay_of(site.id));
  return row;
}

CentreStatus own_centre_status(const NodeView& node, const View& view, const Site& site) {
  CentreStatus row = centre_status(node, view, site, node.own_status());
  row.raft = raft_role_of(node.shell.replica);
  if (node.halting.is_halted()) row.halted_hash = node.halting.hash();
  const std::string& why = node.shell.settings.quarantine;
  row.quarantine = why.empty() && node.service.is_refused() ? "refused by the other centres" : why;
  return row;
}

CentreStatus peer_centre_status(const NodeView& node, const View& view, const Site& site, Now now) {
  const PeerView& peer = node.peers.all().at(site.id);
  CentreStatus row = centre_status(node, view, site, peer.status.value_or(codec::SiteStatus{}));
  if (now.boot) row.last_contact_ms = now.boot - peer.last_contact;
  if (row.last_contact_ms > node.shell.settings.site_unreachable) {
    row.mode = CentreMode::unreachable;
    row.raft = RaftRole::unknown;  // its last known role may be outdated
  }
  row.quarantine = quarantine_of(peer);
  if (!row.quarantine.empty()) row.mode = CentreMode::quarantined;
  row.clock_ahead_ms = peer.clock_ahead;
  if (const auto* local = local_summary_of(peer, now)) row.local_room = summarised_room(*local);
  const LogIndex commit = node.shell.replica.commit();
  if (commit > row.applied_index) row.lag = commit.value - row.applied_index.value;
  return row;
}

std::int64_t calendar_days_left(const View& view) {
  // Until the federation is founded, view.directory is the file's, whose calendars cover nothing.
  const auto horizon = view.state.directory().horizon();
  if (!horizon) return -1;
  return std::max(*horizon - view.state.utc(), 0_ms).value / (24_h).value;
}

/// Two weeks leave the administrator time to confirm another key.
std::vector<replies::EndingKey> ending_keys(const View& view) {
  const UtcTime now = view.state.utc();
  std::vector<replies::EndingKey> rows;
  for (const Key* key : view.directory.ending_keys(now)) {
    if (key->until > now + 24_h * 14) continue;
    rows.push_back({key->id, view.person(key->person), key->until.value});
  }
  return rows;
}

replies::DutyStatus duty_status(const View& view) {
  const room::Duty& duty = view.state.scalars().duty;
  return {.number = duty.number,
          .head = view.person(duty.head),
          .head_id = duty.head,
          .deputy = view.person(duty.deputy),
          .offered_to = view.person(duty.offered_to),
          .offered_to_id = duty.offered_to,
          .since = view.utc(duty.since),
          .lost_since = view.utc(duty.lost_since)};
}

}  // namespace

views::View NodeView::room_view(Now now) const {
  return {shell.room.state(), shell.directory(), shell.now(now)};
}

codec::SiteStatus NodeView::own_status() const {
  const replica::Replica& replica = shell.replica;
  const SiteId self = shell.settings.self;
  codec::SiteStatus status;
  status.applied = shell.room.applied();
  status.commit = replica.commit();
  status.term = replica.term();
  status.digest = shell.room.digest();
  status.leader = replica.is_leader();
  status.unreplicated = static_cast<std::uint32_t>(proposals.count());
  status.version = shell.settings.version;
  status.intake_stopped = !shell.ports.intake_open();
  status.archive_complete = archives.is_complete();
  status.erased = erasure.completed();
  status.archive_checked = archives.is_checked();
  if (halting.is_halted()) status.halted_at = halting.at();
  status.disk_slow = leadership_transfer.is_disk_slow();
  service.report(status);
  status.local = own_local_summary(shell);
  status.slowed_keys = shell.slowed.keys();
  status.slowed_hospitals = shell.slowed.hospitals();
  status.kept = replica.position(std::min(replica.stable(), replica.commit()));
  for (const auto& [id, slot] : shell.room.state().sessions().slots()) {
    const room::Session& s = slot.record;
    if (!s.live || s.door != self) continue;
    ++status.sessions;
    if (s.role == Role::reader) ++status.readers;
  }
  status.undelivered = views::pending_result_count(shell.room.state(), self);
  return status;
}

replies::LocalRoom local_room_status(const NodeView& node) {
  const LocalRoomView& view = node.shell.local_room;
  replies::LocalRoom reply = summarised_room(own_local_summary(node.shell));
  reply.shared_as_of = view.status.shared_as_of;
  if (const Person* by = node.shell.directory().person(view.confirmed_by))
    reply.confirmed_by = by->name;
  reply.unavailable = view.unavailable;
  if (view.status.room != 0 && node.service.problem() == ServiceProblem::none)
    reply.steady_in_ms = view.steady_in;
  return reply;
}

replies::Status node_status(const NodeView& node, Now now) {
  const View view = node.room_view(now);
  replies::Status status;
  status.as_of = view.as_of();
  status.served_by = node.shell.settings.site_name;
  status.has_leader = static_cast<bool>(node.shell.replica.leader());
  status.in_service = node.service.problem() == ServiceProblem::none;
  status.local_room = local_room_status(node);
  status.erasure_index = view.state.forgotten().changed;
  status.members_wait = node.membership.waits();
  status.calendars_days = calendar_days_left(view);
  status.keys_ending = ending_keys(view);
  if (now.boot) status.clock = node.timekeeping.status(now);
  status.duty = duty_status(view);
  for (const GroupId id : view.state.scalars().overflowing) {
    const ProviderGroup* group = view.directory.group(id);
    status.overflowing.push_back(group ? group->name : std::to_string(id.value));
  }
  for (const Site& site : view.directory.sites) {
    if (!node.is_member(site.id)) continue;
    const bool is_own = site.id == node.shell.settings.self;
    status.sites.push_back(is_own ? own_centre_status(node, view, site)
                                  : peer_centre_status(node, view, site, now));
  }
  return status;
}

QueryOutcome answer_status(const QueryCall& call) {
  replies::Status status = node_status(*call.node, call.now);
  status.hospitals_trying =
      views::hospitals_trying(call.view, call.node->shell.ports.hospitals_trying(), call.key);
  status.outstanding = outstanding(*call.node, call.now, call.viewer);
  if (call.query.argument == "idle")
    status.idle = views::idle_exams(call.view, call.viewer.only_hospital());
  status.expiries = visible_expiries(call);
  return call.reply(status);
}

std::vector<room::StoredLink> own_links(const NodeView& node, FedTime now) {
  const SiteId self = node.shell.settings.self;
  const bool is_in_service = node.service.problem(self) == ServiceProblem::none;
  NoteLinks note = node.shell.ports.link_changes(node.shell.room.state(), now, is_in_service);
  std::vector<room::StoredLink> links;
  for (LinkRecord& record : note.links) links.push_back({self, std::move(record)});
  return links;
}

}  // namespace vigie::actors
