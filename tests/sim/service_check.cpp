#include "tests/sim/service_check.hpp"

#include <algorithm>
#include <utility>

#include "messages/codec/proposal_codec.hpp"

namespace vigie::sim {
namespace {

constexpr Time never = INT64_MAX;
constexpr Time first_probe_after = 3 * second, probe_every = 20 * second;
constexpr Time degraded_probe_every = 5 * second;

// The bound covers detecting the fault, finding a relay, a few elections and the first commits.
constexpr Time bound_base = 20 * second;
constexpr int bound_elections = 5, bound_writes = 12;
constexpr Time catch_up_default = 45 * second;
/// Election timeouts that grew on slow disks stay long for a while after the disks recover.
constexpr Time slow_disks_remembered = 60 * second;

std::string centre_text(SiteId site) { return "centre " + std::to_string(site.value); }

/// An exam moves with its child readings. While a local reader does a mandatory one, nobody can
/// sign the exam, and below level 12 a move would only restart that reading.
bool is_under_mandatory_reading(const room::State& local, const Exam& exam) {
  if (local.scalars().level >= Level{12}) return false;
  return std::ranges::any_of(exam.children, [&](ExamId id) {
    const Exam* child = local.exams().find(id);
    return child && child->is_mandatory && child->state == ExamState::reading;
  });
}

struct WaitingP0 {
  bool exists = false;
  bool can_move = false;
};

WaitingP0 waiting_p0(const room::State& local) {
  WaitingP0 found;
  for (const auto& [id, slot] : local.exams().slots()) {
    if (slot.record.urgency != Urgency::p0 || stage_of(slot.record) != ExamState::ready) continue;
    found.exists = true;
    found.can_move |= !is_under_mandatory_reading(local, slot.record);
  }
  return found;
}

bool is_replay_by(Centre& centre, const Proposal& proposal) {
  if (proposal.door != centre.site) return false;
  const StoredCommand& first = centre.platter().stored_messages.front();
  // The listener assesses a stored change when it replays it, so only its order stays the same.
  const auto* change = std::get_if<Amend>(&proposal.command);
  if (change && std::holds_alternative<Amend>(first.command))
    return change->request.key == first.key;
  return proposal.command == first.command;
}

/// Whether a leader on the thin line has appended the centre's first stored message behind other
/// uncommitted entries. Entries commit in order, so the line's rate then decides the wait.
bool is_behind_leaders_backlog(Cluster& cluster, Centre& centre) {
  const SiteId thin = cluster.network.thin_site();
  const actors::Host* host = thin ? cluster.centre(thin).host() : nullptr;
  if (!host || !host->replica().is_leader()) return false;
  const auto& leader = host->replica();
  for (auto index = leader.commit().value + 2; index <= leader.last_index().value; ++index) {
    const auto payload = codec::split_entry_payload(leader.log().at({index}).payload.bytes());
    if (!payload) continue;
    const auto proposal = codec::decode_proposal(payload->proposal);
    if (proposal && is_replay_by(centre, *proposal)) return true;
  }
  return false;
}

/// A replayed message stays stored until its centre has applied the committed entry too. The next
/// one is planned from the result, so it is not due before that.
bool is_replay_due(Centre& centre, const std::vector<linear::Committed>& log) {
  if (centre.platter().stored_messages.empty()) return false;
  return std::ranges::none_of(log, [&](const linear::Committed& entry) {
    return entry.index > centre.host()->room().applied() && entry.proposal &&
           is_replay_by(centre, *entry.proposal);
  });
}

}  // namespace

void ServiceCheck::Counts::add(const Counts& other) {
  commits += other.commits;
  relayed += other.relayed;
  thin_line += other.thin_line;
  slow_disks += other.slow_disks;
  outages += other.outages;
}

ServiceCheck::ServiceCheck(Cluster& cluster, std::function<bool()> are_members_settled)
    : cluster_(cluster),
      are_members_settled_(std::move(are_members_settled)),
      catch_up_(catch_up_default) {
  cluster.world.join(*this);
  cluster.world.at(cluster.world.now() + 1 * second, *this, 0);
}

ServiceCheck::Conditions ServiceCheck::observe() const {
  Conditions seen;
  Topology& topology = seen.topology;
  seen.network_changes = cluster_.network.changes();
  topology.wiped = wiped_;
  for (const Member& member : cluster_.invariants.members()) {
    topology.voters[member.site.value] = member.voter;
  }
  for (std::size_t a = 1; a < cluster_.centres.size(); ++a) {
    Centre& centre = *cluster_.centres[a];
    const Platter& disk = centre.platter();
    // Nothing is demanded of the spare centre: nodes that were down when it joined do not know it.
    const bool is_spare = centre.site.value > cluster_.options.sites;
    topology.running[a] = centre.is_running() && !centre.is_paused();
    topology.healthy[a] = topology.running[a] && !is_spare && disk.capacity == 0;
    seen.write_time = std::max(seen.write_time, disk.longest_write(cluster_.options.profile));
    for (std::size_t b = 1; b < cluster_.centres.size(); ++b) {
      const SiteId to = cluster_.centres[b]->site;
      topology.open[a][b] = cluster_.network.can_send(centre.site, to);
      topology.good[a][b] = topology.open[a][b] && !cluster_.network.is_degraded(centre.site, to);
    }
  }
  topology.healthy &= ~excused_by_disk(topology.voters & topology.running);
  return seen;
}

/// A hung disk excuses its centre. A slow one does so only beside a quorum of quicker ones. Disks
/// near the threshold count as both: a write also waits for the one before it.
SiteSet ServiceCheck::excused_by_disk(SiteSet voters) const {
  constexpr Time threshold = replica::sync_max.value * ms;
  SiteSet hung, may_be_slow, may_be_quick;
  for (std::size_t i = 1; i < cluster_.centres.size(); ++i) {
    const Platter& disk = cluster_.centres[i]->platter();
    hung[i] = disk.is_hung;
    may_be_slow[i] = 2 * disk.longest_write(cluster_.options.profile) > threshold;
    may_be_quick[i] = !disk.is_hung && disk.write_time < threshold;
  }
  const bool has_quick_quorum =
      (may_be_quick & voters).count() > replica::voters(cluster_.invariants.members()) / 2;
  return has_quick_quorum ? hung | may_be_slow : hung;
}

void ServiceCheck::begin_period(const Conditions& conditions) {
  const Time now = cluster_.world.now();
  conditions_ = conditions;
  expected_ = expectations_of(conditions.topology);
  period_since_ = now;
  bound_ = bound_base + bound_elections * cluster_.options.profile.election_max.value * ms +
           bound_writes * slowest_write_;
  for (SiteState& site : sites_) {
    site = {now + first_probe_after, now, site.committed_at, now, now, false};
  }
}

void ServiceCheck::on_event(std::uint32_t, std::uint64_t) {
  const Time now = cluster_.world.now();
  cluster_.world.at(now + 1 * second, *this, 0);
  const Conditions conditions = observe();
  if (conditions.write_time >= slowest_write_ || now - slowest_write_at_ > slow_disks_remembered) {
    slowest_write_ = conditions.write_time;
    slowest_write_at_ = now;
  }
  // The founding waits for every voter, not only for a quorum.
  is_founded_ = is_founded_ || std::ranges::any_of(cluster_.centres, [](const auto& centre) {
                  return centre && centre->host() && centre->host()->room().directory().version > 0;
                });
  const bool is_suspended = !is_founded_ || (are_members_settled_ && !are_members_settled_());
  if (is_suspended || conditions != conditions_) return begin_period(conditions);
  for (std::uint16_t i = 1; i <= cluster_.options.sites; ++i) {
    if (!expected_.out_of_service[i] && now >= sites_[i].probe_at) probe({i});
    check({i});
    check_return({i});
  }
}

/// A Tick changes nothing in the room, and is accepted at every level and on a full disk.
void ServiceCheck::probe(SiteId site) {
  // On a degraded or saturated line some commands commit and others time out. The two probes that
  // fit into a bound one after the other cannot show that none commits.
  const bool is_degraded = !expected_.in_service[site.value] || sites_[site.value].has_timed_out;
  sites_[site.value].probe_at = is_degraded ? cluster_.world.now() + degraded_probe_every : never;
  cluster_.centre(site).propose_after_read(
      Tick{}, [this, site, period = period_since_](const Answer& answer) {
        if (period == period_since_) answered(site, answer);
      });
}

void ServiceCheck::answered(SiteId site, const Answer& answer) {
  const Time now = cluster_.world.now();
  SiteState& state = sites_[site.value];
  state.probe_at = now;
  state.has_timed_out = answer.code == Errc::timeout;
  if (!answer.index) return;
  state.committed_at = now;
  state.probe_at = state.due_since = now + probe_every;
  if (!expected_.in_service[site.value]) return;
  ++counts_.commits;
  counts_.relayed += expected_.relayed[site.value];
  counts_.thin_line += cluster_.network.thin_site() == site;
  counts_.slow_disks += conditions_.write_time >= 1 * second;
}

ServiceCheck::Reports ServiceCheck::reports_on(SiteId site) const {
  Reports reports;
  for (std::uint16_t i = 1; i <= cluster_.options.sites; ++i) {
    const actors::Host* host = cluster_.centres[i]->host();
    if (!host || !conditions_.topology.running[i]) continue;
    if (host->is_in_service() && host->is_in_service(site)) {
      reports.claimed_by = {i};
    } else if (expected_.in_service[i]) {
      reports.denied_by = {i};
    }
  }
  return reports;
}

void ServiceCheck::check(SiteId site) {
  const Time now = cluster_.world.now();
  SiteState& state = sites_[site.value];
  const Reports reports = reports_on(site);
  if (!reports.claimed_by) state.claimed_since = now;
  if (!reports.denied_by) state.denied_since = now;
  if (expected_.out_of_service[site.value]) {
    if (now - period_since_ <= bound_) return;
    if (reports.claimed_by) {
      return fail(site, "has no path to a quorum, but " + centre_text(reports.claimed_by) +
                            " reports it as in service");
    }
    counts_.outages += !std::exchange(state.is_outage_counted, true);
    return;
  }
  if (now - std::max(state.due_since, state.claimed_since) > bound_) {
    return fail(site, "commits none of its own commands, but " + centre_text(reports.claimed_by) +
                          " reports it as in service");
  }
  if (!expected_.in_service[site.value]) return;
  const Time allowed = bound_ + (cluster_.network.thin_site() ? catch_up_ : 0);
  if (now - state.due_since > allowed) {
    return fail(site, "has a path to a quorum, but commits none of its own commands");
  }
  if (now - state.denied_since > allowed) {
    fail(site, "has a path to a quorum, but " + centre_text(reports.denied_by) +
                   " reports it, or itself, as out of service");
  }
}

void ServiceCheck::check_return(SiteId site) {
  const Time now = cluster_.world.now();
  SiteState& state = sites_[site.value];
  Centre& centre = cluster_.centre(site);
  const actors::Host* local = centre.local_host();
  // A centre counts as in service during an election, although nothing can commit. An isolated
  // leader keeps its role until its own timeout, which may be longer than that election.
  const bool has_leader = std::ranges::any_of(cluster_.centres, [this](const auto& one) {
    return one && one->host() && !one->is_paused() && one->host()->replica().is_leader() &&
           !expected_.out_of_service[one->site.value];
  });
  // A silently broken link must time out before its traffic goes through another centre.
  const bool awaits_relay = expected_.relayed[site.value] &&
                            now - period_since_ < cluster_.options.profile.election_min.value * ms;
  const bool is_bound = has_leader && !awaits_relay && local &&
                        local->room().level() >= Level{10} && expected_.in_service[site.value] &&
                        centre.host()->is_in_service() &&
                        slowest_write_ <= cluster_.options.profile.sync_max;
  const auto is_overdue = [&](Time& since, bool waits, Time limit) {
    if (!is_bound || !waits) return since = 0, false;
    if (since == 0) since = now;
    return now - since >= limit;
  };
  const std::size_t stored = centre.platter().stored_messages.size();
  const bool has_replayed = stored < std::exchange(state.stored, stored);
  const bool is_due = is_bound && is_replay_due(centre, cluster_.records.history().log) &&
                      !is_behind_leaders_backlog(cluster_, centre);
  if (is_overdue(state.replay_due_since, is_due && !has_replayed, replay_within))
    fail(site, "is in service, but does not replay its stored messages");
  const WaitingP0 p0 = is_bound ? waiting_p0(local->room().state()) : WaitingP0{};
  if (is_overdue(state.reviewed_due_since, p0.exists, reviewed_hand_over_within))
    fail(site, "is in service, but a mandatory reading keeps a waiting P0 in its local room");
  if (is_overdue(state.hand_over_due_since, p0.can_move, hand_over_within))
    fail(site, "is in service, but keeps a waiting P0 in its local room");
}

void ServiceCheck::fail(SiteId site, const std::string& what) {
  const Time unchanged = cluster_.world.now() - period_since_;
  cluster_.findings.add("liveness",
                        centre_text(site) + " " + what + ", " + std::to_string(unchanged / second) +
                            " s after the last change",
                        {}, {}, site);
}

}  // namespace vigie::sim
