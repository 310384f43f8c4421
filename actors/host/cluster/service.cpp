#include "actors/host/cluster/service.hpp"

#include <algorithm>
#include <utility>

#include "messages/support/text.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// An election takes less, and so does finding the leader after a start.
constexpr Millis election_time = 2_s;
constexpr std::size_t marks_max = 64;

/// A problem of a newer release is still a problem.
ServiceProblem problem_numbered(std::uint8_t number) {
  const auto problem = static_cast<ServiceProblem>(number);
  return problem <= ServiceProblem::disk_stalled ? problem : ServiceProblem::not_committing;
}

const codec::SiteService* find_service(const std::vector<codec::SiteService>& all, SiteId site) {
  const auto at = std::ranges::find(all, site, &codec::SiteService::site);
  return at == all.end() ? nullptr : &*at;
}

}  // namespace

Service::Service(Shell& shell, const Peers& peers, const Halting& halting,
                 const Proposals& proposals, Local local, Now now)
    : Part(shell),
      peers_(peers),
      halting_(halting),
      proposals_(proposals),
      local_(std::move(local)),
      started_at_(now.boot),
      served_at_(now.boot) {
  problem_ = examine(now);
}

/// Longer than a proposal may take before its client is told that it timed out.
Millis Service::delay_max() const {
  return settings_.pending_max * 3 / 2 + shell_.slow_disk_allowance();
}

// This centre.

const codec::SiteStatus* Service::leader_status() const {
  const auto leader = peers_.all().find(replica_.leader());
  if (leader == peers_.all().end() || !leader->second.status) return nullptr;
  const codec::SiteStatus& status = *leader->second.status;
  return status.leader && status.term == replica_.term() ? &status : nullptr;
}

void Service::follow_leader(Now now) {
  // A former leader's mark may name an entry that is never committed.
  if (std::exchange(term_, replica_.term()) != replica_.term()) marks_.clear();
  if (std::exchange(leads_, shell_.leads) != shell_.leads && shell_.leads) current_at_ = now.boot;
  if (!replica_.leader()) return;
  led_at_ = now.boot;
  if (std::exchange(leader_, replica_.leader()) != replica_.leader()) trusted_from_ = now.boot;
}

void Service::add_mark(Now now, LogIndex index) {
  if (marks_.size() < marks_max) marks_.push_back({now.boot, index});
}

void Service::take_status(Now now, SiteId site) {
  are_findings_old_ = true;
  const codec::SiteStatus* status = site == replica_.leader() ? leader_status() : nullptr;
  if (!status || status->halted_at) return;
  const bool commits = status->service_problem == 0 && !status->services.empty();
  if (!commits) return;
  follow_leader(now);
  add_mark(now, status->commit);
}

void Service::excuse(Now now) { led_at_ = trusted_from_ = now.boot; }

bool Service::reaches_leader(Now now) const {
  const BootTime leader_contact_at =
      std::max(shell_.links.acknowledged_at(replica_.leader()), trusted_from_);
  return now.boot - leader_contact_at <= settings_.site_unreachable * 2;
}

/// Without such a quorum every commit waits for a slow disk, and moving clients gains nothing.
/// Compared with a hung disk, a slow one is sound.
bool Service::has_sound_quorum_elsewhere() const {
  if (!leader_status()) return false;  // a leader hands over first
  const auto is_sound_voter = [this](const Member& member) {
    const auto peer = peers_.all().find(member.site);
    if (!member.voter || peer == peers_.all().end() || !peer->second.status) return false;
    if (peer->second.status->disk_slow && !shell_.syncs.is_hung()) return false;
    return problem(member.site) == ServiceProblem::none;
  };
  const auto sound = std::ranges::count_if(replica_.members(), is_sound_voter);
  return static_cast<std::size_t>(sound) > replica::voters(replica_.members()) / 2;
}

ServiceProblem Service::examine(Now now) const {
  if (settings_.is_quarantined() || is_refused_) return ServiceProblem::quarantined;
  if (halting_.is_halted()) return ServiceProblem::halted;
  if (room_.directory().version == 0) return ServiceProblem::not_founded;
  if (shell_.syncs.is_stalled() && has_sound_quorum_elsewhere())
    return ServiceProblem::disk_stalled;
  const bool is_current = current_at_ && now.boot - current_at_ <= delay_max();
  if (!replica_.leader()) {
    const bool may_be_electing =
        problem_ == ServiceProblem::none &&
        now.boot - led_at_ < std::max(election_time, settings_.raft.election_min);
    return is_current && may_be_electing ? ServiceProblem::none : ServiceProblem::no_leader;
  }
  const BootTime waiting = proposals_.waiting_since();
  const codec::SiteStatus* leader = leader_status();
  const bool is_leader_stuck = leader && leader->service_problem != 0 && !leader->services.empty();
  const bool commits = is_current && !is_leader_stuck && room_.level() >= level_min &&
                       (!waiting || now.boot - waiting <= delay_max()) &&
                       (replica_.is_leader() || reaches_leader(now));
  return commits ? ServiceProblem::none : ServiceProblem::not_committing;
}

void Service::housekeep(Now now) {
  is_refused_ = peers_.refuse_us(now);
  are_findings_old_ = true;
  follow_leader(now);
  if (shell_.leads) add_mark(now, replica_.last_index());
  // All proposals timed out, and none is left whose commit could show that the problem is over.
  const BootTime waiting = proposals_.waiting_since();
  const bool needs_probe = waiting && proposals_.count() == 0 && room_.directory().version > 0;
  if (needs_probe && replica_.leader()) local_(now, Tick{}, [](const Answer&) {});
  probe_stalled_disk(now);
}

/// A stall ends when no write has been slow for a while. Without these writes, that would also
/// happen on a quiet night, and the centre would enter and leave service by turns.
void Service::probe_stalled_disk(Now now) {
  if (problem_ != ServiceProblem::disk_stalled || now.boot < disk_probe_at_) return;
  disk_probe_at_ = now.boot + replica::stall_shown / 2;
  local_(now, Tick{}, [](const Answer&) {});
}

bool Service::update(Now now) {
  const bool led = leads_;
  follow_leader(now);
  if (shell_.leads && !current_at_ && marks_.empty()) add_mark(now, replica_.last_index());
  for (; !marks_.empty() && marks_.front().index <= room_.applied(); marks_.pop_front()) {
    current_at_ = std::max(current_at_, marks_.front().at);
  }
  const ServiceProblem found = examine(now);
  const bool has_changed = std::exchange(problem_, found) != found;
  if (found == ServiceProblem::none) {
    served_at_ = now.boot;
  } else {
    current_at_ = {};  // only new evidence brings it back
  }
  note_cut_off(now);
  const bool have_peers_changed = std::exchange(are_findings_old_, false) && examine_peers(now);
  return has_changed || (shell_.leads && (have_peers_changed || !led));
}

void Service::note_cut_off(Now now) {
  const bool is_out = problem_ != ServiceProblem::none && now.boot - started_at_ >= election_time;
  if (std::exchange(is_cut_off_, is_out) == is_out || settings_.local_room) return;
  if (!is_out) return telemetry::log_info("in_service");
  const bool has_served = served_at_ > started_at_;
  telemetry::log(has_served ? telemetry::LogLevel::warning : telemetry::LogLevel::info,
                 "out_of_service", {{"problem", problem_name(problem_)}});
}

// The other centres.

ServiceProblem Service::examine_peer(Now now, const PeerView& peer) const {
  if (actors::is_refused(peer)) return ServiceProblem::quarantined;
  // Not last_contact, which a new leader resets.
  const bool is_in_contact =
      peer.level_received_at && now.boot - peer.level_received_at < settings_.site_unreachable;
  if (!is_in_contact) return ServiceProblem::unreachable;
  if (!peer.status || now.boot - peer.status_at > settings_.site_unreachable * 2) {
    return ServiceProblem::unreachable;
  }
  if (peer.status->halted_at) return ServiceProblem::halted;
  return problem_numbered(peer.status->service_problem);
}

/// @return true: the findings differ from the last ones.
bool Service::examine_peers(Now now) {
  std::vector<codec::SiteService> found;
  for (const auto& [site, peer] : peers_.all()) {
    if (found.size() == limits::sites_count) break;
    const ServiceProblem problem = examine_peer(now, peer);
    SiteId via = peer.status ? peer.status->via : SiteId{};
    if (!via && replica_.is_leader()) via = shell_.links.relay_to(site);
    if (problem == ServiceProblem::unreachable) via = {};
    found.push_back({site, static_cast<std::uint8_t>(problem), via});
  }
  return std::exchange(findings_, std::move(found)) != findings_;
}

/// The leader's if it has one, else this node's own.
codec::SiteService Service::finding(SiteId site) const {
  const codec::SiteStatus* leader = leader_status();
  const codec::SiteService* found = leader ? find_service(leader->services, site) : nullptr;
  if (!found) found = find_service(findings_, site);
  constexpr auto unknown = static_cast<std::uint8_t>(ServiceProblem::unreachable);
  return found ? *found : codec::SiteService{site, unknown, {}};
}

ServiceProblem Service::problem(SiteId site) const {
  return site == settings_.self ? problem_ : problem_numbered(finding(site).problem);
}

SiteId Service::relay_of(SiteId site) const {
  return site == replica_.leader() ? SiteId{} : finding(site).via;
}

void Service::report(codec::SiteStatus& status) const {
  status.service_problem = static_cast<std::uint8_t>(problem_);
  status.via = shell_.links.relay_to(replica_.leader());
  if (shell_.leads) status.services = findings_;
}

NodeMode Service::mode() const {
  if (settings_.is_quarantined() || is_refused_) return NodeMode::quarantined;
  return halting_.is_halted() ? NodeMode::halted : NodeMode::connected;
}

void Service::log_majority(Now now) {
  const bool is_lost = is_cut_off_ && (is_refused_ || !replica_.leader());
  if (is_lost == is_loss_logged_) return;
  std::vector<std::string> missing;
  for (const auto& [id, peer] : peers_.all()) {
    if (peers_.is_silent(now, peer)) missing.push_back(shell_.centre_name(id));
  }
  if (is_lost && missing.empty()) return;  // an election, or this node was too busy to hear anybody
  is_loss_logged_ = is_lost;
  if (!is_lost) return telemetry::log_warning("majority_found");
  telemetry::log_warning("majority_lost", {{"missing", support::join(missing, ", ")}});
}

}  // namespace vigie::actors
