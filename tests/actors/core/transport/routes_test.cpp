#include "actors/core/transport/routes.hpp"

#include <gtest/gtest.h>

#include <set>

namespace vigie::transport {
namespace {

constexpr SiteId target{2}, near_relay{4}, far_relay{3};

class Routing : public ::testing::Test {
 protected:
  void SetUp() override { pass(2_s); }

  /// Each second the peers report, and those in `hearing_` acknowledge.
  void pass(Millis span) {
    for (const BootTime end = now_ + span; now_ < end; now_ = now_ + 1_s) {
      for (const SiteId site : {target, near_relay, far_relay}) {
        const bool is_receiving = receiving_.contains(site);
        if (is_receiving)
          routes_.acknowledged(now_, site, now_, site == far_relay ? 220_ms : 20_ms);
        routes_.reported(now_, site, is_receiving,
                         reaching_.contains(site) ? std::vector{target} : std::vector<SiteId>{});
        routes_.choose(now_, site, site == target && has_heartbeats_);
      }
    }
  }

  BootTime now_{1'000'000};
  Routes routes_{1_s, 2_s};
  bool has_heartbeats_ = false;
  std::set<SiteId> receiving_{target, near_relay, far_relay};
  std::set<SiteId> reaching_{near_relay, far_relay};
};

TEST_F(Routing, AHealthyPathIsNeverLeft) {
  pass(60_s);
  EXPECT_FALSE(routes_.via(target));
  EXPECT_EQ(routes_.reached(now_).size(), 3u);
}

TEST_F(Routing, ALostConnectionIsRelayedAtOnceByTheNearestPeer) {
  routes_.link_changed(now_, target, false);
  EXPECT_EQ(routes_.choose(now_, target, false), near_relay);
  EXPECT_EQ(routes_.reached(now_).size(), 2u) << "it does not offer a second hop";
  pass(30_s);
  EXPECT_EQ(routes_.via(target), near_relay);
  routes_.link_changed(now_, target, true);
  EXPECT_FALSE(routes_.choose(now_, target, false));
}

TEST_F(Routing, ASilentFailureIsNoticedSoonerWhereHeartbeatsFlow) {
  receiving_.erase(target);
  pass(3_s);
  EXPECT_FALSE(routes_.via(target));
  pass(1_s);
  EXPECT_EQ(routes_.via(target), near_relay);
  receiving_.insert(target);
  has_heartbeats_ = true;
  pass(8_s);
  ASSERT_FALSE(routes_.via(target)) << "it returns without any event of the connection";
  receiving_.erase(target);
  pass(2_s);
  EXPECT_EQ(routes_.via(target), near_relay);
}

TEST_F(Routing, ARelayThatFailsOnEitherSideIsReplaced) {
  receiving_.erase(target);
  pass(5_s);
  reaching_.erase(near_relay);
  pass(2_s);
  EXPECT_EQ(routes_.via(target), far_relay);
  reaching_.insert(near_relay);
  pass(5_s);
  EXPECT_EQ(routes_.via(target), far_relay) << "a working relay is kept";
  receiving_ = {};
  pass(5_s);
  EXPECT_FALSE(routes_.via(target)) << "the direct path is all that is left to try";
}

TEST_F(Routing, ThisNodesOwnStallIsNoFailureOfAPath) {
  now_ = now_ + 10_s;
  routes_.excuse(now_);
  routes_.acknowledged(now_, near_relay, now_, 20_ms);
  routes_.reported(now_, near_relay, true, {target});
  EXPECT_FALSE(routes_.choose(now_, target, false));
}

}  // namespace
}  // namespace vigie::transport
