#include "actors/host/cluster/level_raising.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/replica/members.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {

Level LevelRaising::supported_by(Now now, SiteId site) const {
  if (site == settings_.self) return level_max;
  const auto peer = peers_.all().find(site);
  if (peer == peers_.all().end()) return {};
  const BootTime heard_at = peer->second.level_received_at;
  return heard_at && now.boot - heard_at < settings_.site_unreachable ? peer->second.level
                                                                      : Level{};
}

Level LevelRaising::reachable_level(Now now) const {
  // A local room otherwise keeps the level of its opening, so that every centre can import from it.
  if (settings_.local_room) return level_min;
  Level of_all = level_max;
  for (const Member& member : replica_.members())
    of_all = std::min(of_all, supported_by(now, member.site));
  // A centre that rejoins is no member for a moment. One that a recovery gave up is not heard.
  for (const auto& [site, peer] : peers_.all()) {
    if (const Level level = supported_by(now, site)) of_all = std::min(of_all, level);
  }
  if (shell_.leads && of_all >= level_min) return of_all;
  // A follower asks too, because a leader of 0.4.0 would wait for the absent members.
  const auto is_ready_voter = [&](const Member& member) {
    return member.voter && supported_by(now, member.site) >= level_min;
  };
  const auto ready = std::ranges::count_if(replica_.members(), is_ready_voter);
  return std::cmp_greater(ready, replica::voters(replica_.members()) / 2) ? level_min : Level{};
}

void LevelRaising::work(Now now) {
  if (room_.level() == level_max || is_proposing_ || now.boot < retry_at_) return;
  if (room_.directory().version == 0 || halting_.is_halted() || !peers_.is_caught_up()) return;
  const Level level = reachable_level(now);
  if (level <= room_.level()) return;
  is_proposing_ = true;
  Proposal proposal;
  proposal.key = shell_.own_key;
  proposal.command = SetLevel{level};
  Pending pending;
  pending.done = [this, now, from = room_.level(), level](const Answer& answer) {
    is_proposing_ = false;
    if (answer.code == Errc::stopping) return;
    if (answer.code == Errc::ok) {
      const char* const which = settings_.local_room ? "local" : "shared";
      return telemetry::log_info("level_raised", {{"from", from}, {"to", level}, {"room", which}});
    }
    retry_at_ = now.boot + 10_s;
    if (room_.level() < level_min)
      telemetry::log_error("level_not_raised", {{"code", errc_name(answer.code)}});
  };
  proposals_.propose(now, std::move(proposal), std::move(pending));
}

}  // namespace vigie::actors
