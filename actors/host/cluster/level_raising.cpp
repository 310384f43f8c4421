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
  std::size_t ready_voters = 0;
  for (const Member& member : replica_.members()) {
    const Level level = supported_by(now, member.site);
    of_all = std::min(of_all, level);
    if (member.voter && level >= level_min) ++ready_voters;
  }
  if (shell_.leads && of_all >= level_min) return of_all;
  // A follower asks too, because a leader of 0.4.0 would wait for the absent members.
  return ready_voters > replica::voters(replica_.members()) / 2 ? level_min : Level{};
}

void LevelRaising::work(Now now) {
  if (room_.level() == level_max || is_proposing_ || now.boot < retry_at_) return;
  if (room_.directory().version == 0 || halting_.is_halted() || !peers_.is_caught_up()) return;
  const Level level = reachable_level(now);
  if (level <= room_.level()) return;
  telemetry::log_info("level_raised", {{"from", room_.level()}, {"to", level}});
  is_proposing_ = true;
  Proposal proposal;
  proposal.key = shell_.own_key;
  proposal.command = SetLevel{level};
  Pending pending;
  pending.done = [this, now](const Answer& answer) {
    is_proposing_ = false;
    if (answer.code == Errc::ok || answer.code == Errc::stopping) return;
    retry_at_ = now.boot + 10_s;
    if (room_.level() < level_min)
      telemetry::log_error("level_not_raised", {{"code", errc_name(answer.code)}});
  };
  proposals_.propose(now, std::move(proposal), std::move(pending));
}

}  // namespace vigie::actors
