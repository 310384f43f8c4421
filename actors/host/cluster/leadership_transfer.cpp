#include "actors/host/cluster/leadership_transfer.hpp"

#include <algorithm>
#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr Millis pause_least = 1_s, pause_most = 60_s;

}  // namespace

bool LeadershipTransfer::is_listed(SiteId site) const {
  const Member* listed = replica::find_member(settings_.raft.members, site);
  return listed && listed->voter;
}

/// An absent member may not know a centre that joined meanwhile. It ignores that centre, and so
/// cannot learn of it while that centre leads. Every member knows the centres of the site files.
bool LeadershipTransfer::may_be_unknown(SiteId site) const {
  return is_any_peer_silent_ && !is_listed(site);
}

bool LeadershipTransfer::is_fit() const {
  return !halting_.is_halted() && !is_disk_slow_ && !may_be_unknown(settings_.self);
}

/// By the last status received.
bool LeadershipTransfer::is_fit(SiteId site) const {
  if (may_be_unknown(site)) return false;
  const auto peer = peers_.all().find(site);
  if (peer == peers_.all().end() || !peer->second.status) return true;
  return !peer->second.status->halted_at && !peer->second.status->disk_slow;
}

void LeadershipTransfer::yield(Now now) {
  const auto& peers = peers_.all();
  is_any_peer_silent_ = std::any_of(peers.begin(), peers.end(), [&](const auto& peer) {
    return peers_.is_silent(now, peer.second);
  });
  std::vector<SiteId> unfit;
  for (const auto& [site, peer] : peers) {
    if (!is_fit(site)) unfit.push_back(site);
  }
  replica_.prefer_others_than(std::move(unfit));
  const bool was_slow = std::exchange(is_disk_slow_, shell_.syncs.is_slow(now.boot));
  if (is_disk_slow_ && !was_slow) telemetry::log_warning("disk_slow", {{"leads", shell_.leads}});
  metrics_.storage.slow.set(is_disk_slow_ ? 1 : 0);
  if (!replica_.is_leader() || is_fit() || replica_.is_transferring()) return;
  if (!hand_over(now, false)) return;
  const char* why = halting_.is_halted() ? "halted"
                    : is_disk_slow_      ? "slow disk"
                                         : "an absent centre may not know this one";
  telemetry::log_warning("leadership_yielded", {{"why", why}});
}

bool LeadershipTransfer::hand_over(Now now, bool even_to_unfit) {
  if (now.boot < next_at_) return false;
  const bool found = offer(now, true) || (even_to_unfit && offer(now, false));
  if (!found) return false;
  const bool came_back = now.boot - next_at_ < pause_most;
  pause_ = came_back ? std::clamp(pause_ * 2, pause_least, pause_most) : pause_least;
  next_at_ = now.boot + pause_;
  return true;
}

/// Tries the voters in turn, starting after the last one tried.
bool LeadershipTransfer::offer(Now now, bool to_fit) {
  std::vector<SiteId> voters;
  for (const replica::Progress& peer : replica_.peers()) {
    if (peer.member.voter) voters.push_back(peer.member.site);
  }
  std::sort(voters.begin(), voters.end());
  std::rotate(voters.begin(), std::upper_bound(voters.begin(), voters.end(), heir_), voters.end());
  for (SiteId site : voters) {
    const bool may = replica_.is_caught_up(site) && is_fit(site) == to_fit;
    if (!may || !replica_.transfer(now.boot, site)) continue;
    heir_ = site;
    return true;
  }
  return false;
}

}  // namespace vigie::actors
