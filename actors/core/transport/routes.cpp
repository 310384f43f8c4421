#include "actors/core/transport/routes.hpp"

#include <algorithm>
#include <utility>

namespace vigie::transport {

// Peers send their status once a second, so an acknowledgement can be two seconds old.
Routes::Routes(Millis election_min, Millis election_max)
    : heartbeat_timeout_(std::max(election_min, 1_s)), timeout_(std::max(election_max, 3500_ms)) {}

Routes::Peer& Routes::peer(BootTime now, SiteId site) {
  const auto [at, is_new] = peers_.try_emplace(site);
  if (is_new) at->second.trusted_from = now;
  return at->second;
}

void Routes::link_changed(BootTime now, SiteId site, bool is_up) {
  Peer& changed = peer(now, site);
  changed.is_link_down = !is_up;
  if (!is_up) return;
  changed.via = {};
  changed.trusted_from = now;
}

void Routes::acknowledged(BootTime now, SiteId site, BootTime at, Millis round_trip) {
  Peer& from = peer(now, site);
  if (from.via) return;
  from.confirmed_at = std::max(from.confirmed_at, at);
  from.round_trip = round_trip;
}

void Routes::reported(BootTime now, SiteId site, bool receives_from_us,
                      std::vector<SiteId> reaches) {
  Peer& from = peer(now, site);
  from.reported_at = now;
  from.reaches = std::move(reaches);
  // An earlier report may still refer to frames from before the failure.
  const bool is_news = now - from.relayed_from > timeout_ + 1500_ms;
  if (from.via && receives_from_us && is_news && !from.is_link_down) {
    from.via = {};
    from.trusted_from = now;
  }
}

void Routes::excuse(BootTime now) {
  for (auto& [site, other] : peers_) other.trusted_from = now;
}

SiteId Routes::choose(BootTime now, SiteId site, bool has_heartbeats) {
  Peer& to = peer(now, site);
  if (has_heartbeats && !to.has_heartbeats) to.trusted_from = now;
  to.has_heartbeats = has_heartbeats;
  if (!to.via) {
    const Millis silence = now - std::max(to.confirmed_at, to.trusted_from);
    if (!to.is_link_down && silence <= (has_heartbeats ? heartbeat_timeout_ : timeout_)) return {};
    to.relayed_from = now;
  }
  return to.via = best_relay(now, to.via, site);
}

/// The current relay for as long as it works; else the nearest.
SiteId Routes::best_relay(BootTime now, SiteId current, SiteId to) const {
  SiteId best;
  Millis shortest;
  for (const auto& [site, relay] : peers_) {
    if (site == to || !can_relay(now, relay, to)) continue;
    if (site == current) return site;
    if (best && relay.round_trip >= shortest) continue;
    best = site;
    shortest = relay.round_trip;
  }
  return best;
}

bool Routes::is_reached(BootTime now, const Peer& other) const {
  return !other.via && !other.is_link_down && is_recent(now, other.confirmed_at);
}

bool Routes::can_relay(BootTime now, const Peer& relay, SiteId to) const {
  return is_reached(now, relay) && is_recent(now, relay.reported_at) &&
         std::ranges::contains(relay.reaches, to);
}

SiteId Routes::via(SiteId site) const {
  const auto at = peers_.find(site);
  return at == peers_.end() ? SiteId{} : at->second.via;
}

bool Routes::is_receiving(BootTime now, SiteId site) const {
  const auto at = peers_.find(site);
  return at != peers_.end() && is_recent(now, at->second.received_at);
}

std::vector<SiteId> Routes::reached(BootTime now) const {
  std::vector<SiteId> sites;
  for (const auto& [site, other] : peers_) {
    if (is_reached(now, other)) sites.push_back(site);
  }
  return sites;
}

}  // namespace vigie::transport
