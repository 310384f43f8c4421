// How long the connections between nodes may be silent, by the federation's own timing: a line that
// is slow is not a line that is broken.
#pragma once

#include <algorithm>

#include "config/settings/settings.hpp"
#include "nodes/link/link.hpp"

namespace vigie::site {

/// Both ends of two connections to each peer send pings, and answer them. At the pace of a LAN that
/// would take half of a slow line. Elections and relays do not wait for these timeouts.
inline link::Heartbeat peer_heartbeat(const settings::Timing& timing) {
  const link::Heartbeat lan = link::LinkSettings{}.peer_heartbeat;
  if (timing.election_max <= lan.timeout) return lan;
  return {timing.election_max, timing.election_max};
}

/// Five round trips of TCP and CURVE, beside other traffic and with one packet lost. Bounded,
/// because an unauthenticated client holds a connection for as long.
inline Millis handshake_time(const settings::Timing& timing) {
  return std::clamp(timing.election_max * 2, link::LinkSettings{}.handshake, 6_s);
}

}  // namespace vigie::site
