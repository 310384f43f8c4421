// Connections between nodes that are far apart.
#include "nodes/site/link_times.hpp"

#include <gtest/gtest.h>

namespace vigie::site {
namespace {

using settings::Profile, settings::timing_of;

TEST(LinkTimes, PingsTakeLittleOfASlowLine) {
  constexpr std::int64_t peers = 8, bytes_per_interval = 4 * 93, line_bytes_per_second = 32'000;
  for (const Profile profile : {Profile::wan, Profile::overseas}) {
    const link::Heartbeat ping = peer_heartbeat(timing_of(profile));
    EXPECT_LT(peers * bytes_per_interval * 1000 / ping.interval.value, line_bytes_per_second / 20);
    EXPECT_GE(ping.timeout, timing_of(profile).election_max) << "a slow line is not a broken one";
  }
  const link::Heartbeat lan = peer_heartbeat(timing_of(Profile::lan));
  EXPECT_LE(lan.interval + lan.timeout, 800_ms) << "a frozen neighbour is noticed at once";
}

TEST(LinkTimes, AHandshakeOverseasMayLoseAPacket) {
  EXPECT_GE(handshake_time(timing_of(Profile::wan)), 600_ms * 5 + 1_s);
  EXPECT_GE(handshake_time(timing_of(Profile::overseas)), 600_ms * 5 + 1_s);
  EXPECT_LE(handshake_time(timing_of(Profile::overseas)), 6_s) << "strangers are not kept longer";
}

}  // namespace
}  // namespace vigie::site
