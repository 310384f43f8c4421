// A leader whose disk is slow hands over, and does not get leadership back at once (faults F6).
#include <gtest/gtest.h>

#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

class SlowDisk : public ::testing::Test {
 protected:
  void SetUp() override { c_.elect(); }

  /// Work for `span`, during which each sync of the slow ones takes two seconds. @return when
  /// somebody else led first.
  std::optional<Millis> work(Millis span, const std::set<SiteId>& slow) {
    const SiteId before = c_.leader();
    const BootTime begun = c_.now().boot;
    std::optional<Millis> moved;
    for (int tick = 0; c_.now().boot - begun < span; ++tick) {
      for (SiteId site : slow) c_.at(site).disk_held = tick % 10 != 0;
      if (const SiteId leads = c_.leader()) {
        last_ = c_.local(leads, one("w" + std::to_string(++number_)));
        if (leads != before && !moved) moved = c_.now().boot - begun;
      }
      c_.run(200_ms);
    }
    for (SiteId site : three_sites) c_.at(site).disk_held = false;
    return moved;
  }

  Cluster c_;
  int number_ = 0;
  std::shared_ptr<std::vector<Answer>> last_;
};

TEST_F(SlowDisk, OfALeaderMovesLeadershipWithinFifteenSeconds) {
  const SiteId slow = c_.leader();
  const auto moved = work(20_s, {slow});
  ASSERT_TRUE(moved);
  EXPECT_GE(*moved, 10_s);
  EXPECT_LE(*moved, 15_s);
  EXPECT_NE(c_.leader(), slow);
  EXPECT_TRUE(c_.agrees(30_s));
}

TEST_F(SlowDisk, OfEveryVoterMovesNothing) {
  const Term term = c_.host(c_.leader()).replica().term();
  EXPECT_FALSE(work(40_s, {lyon, bordeaux, marseille}));
  EXPECT_EQ(c_.host(c_.leader()).replica().term(), term);
}

TEST_F(SlowDisk, OfAFollowerMovesNothing) { EXPECT_FALSE(work(30_s, {c_.follower()})); }

TEST_F(SlowDisk, ThatIsQuickAgainDoesNotGetLeadershipBackWithinAMinute) {
  const SiteId slow = c_.leader();
  ASSERT_TRUE(work(20_s, {slow}));
  ASSERT_TRUE(c_.host(slow).node().own_status().disk_slow);
  const SiteId other = c_.leader();
  (void)work(30_s, {other});  // now that one's is slow: it goes to the third
  EXPECT_NE(c_.leader(), slow);
  EXPECT_NE(c_.leader(), other);
  (void)work(65_s, {});
  EXPECT_FALSE(c_.host(slow).node().own_status().disk_slow);
}

TEST_F(SlowDisk, ForAShortTimeMovesNothing) {
  EXPECT_FALSE(work(6_s, {c_.leader()}));
  EXPECT_FALSE(work(20_s, {}));
}

class StalledDisk : public SlowDisk {
 protected:
  void SetUp() override {
    c_.require([&] { return all_in_service(c_); });
  }

  /// @return Whether all centres stayed in service while an order came at each `interval`.
  bool all_serve_for(Millis span, Millis interval = 500_ms) {
    bool have_stayed = true;
    for (Millis passed; passed < span; passed = passed + 100_ms) {
      if (passed.value % interval.value == 0) c_.local(lyon, one(std::to_string(++number_)));
      c_.run(100_ms);
      have_stayed = have_stayed && all_in_service(c_);
    }
    return have_stayed;
  }
};

TEST_F(StalledDisk, TakesItsCentreOutOfServiceAndMovesItsClients) {
  const SiteId site = c_.follower();
  Client anne(c_, p_anne, Role::reader, lyon);
  ASSERT_TRUE(anne.attach(site));
  c_.at(site).disk_held = true;
  all_serve_for(18_s, 6_s);
  for (const SiteId by : three_sites)
    EXPECT_EQ(c_.host(by).node().service.problem(site), ServiceProblem::disk_stalled);
  anne.renew(1);
  c_.run(10_s);
  EXPECT_EQ(anne.acks(1).at(0).second.code, Errc::timeout);
  EXPECT_TRUE(is_unreachable(c_.host(c_.leader()), site)) << "another centre sends its reports";
  c_.at(site).disk_held = false;
  EXPECT_TRUE(c_.run_until([&] { return all_in_service(c_); }, 25_s));
}

TEST_F(StalledDisk, AtMostCentresTakesNoneOutOfService) {
  for (const SiteId quick : {SiteId{}, c_.leader()}) {
    for (const Millis interval : {500_ms, 25_s}) {
      for (const SiteId site : three_sites) c_.at(site).write_time = site == quick ? 0_s : 2_s;
      EXPECT_TRUE(all_serve_for(60_s, interval));
      for (const SiteId site : three_sites) c_.at(site).write_time = {};
      EXPECT_TRUE(all_serve_for(70_s, 10_s));
    }
  }
}

TEST_F(StalledDisk, ForTwelveSecondsTakesNoneOutOfService) {
  const SiteId site = c_.follower();
  c_.at(site).disk_held = true;
  EXPECT_TRUE(all_serve_for(12_s, 3_s));
  c_.at(site).disk_held = false;
  EXPECT_TRUE(all_serve_for(70_s, 10_s));
}

TEST_F(StalledDisk, StaysOutOfServiceThroughAQuietNight) {
  const SiteId site = c_.follower();
  c_.at(site).write_time = 1500_ms;
  all_serve_for(20_s);
  EXPECT_FALSE(c_.run_until([&] { return c_.host(site).is_in_service(); }, 3_min));
}

TEST_F(StalledDisk, ThatHangsStaysOutOfServiceBesideASlowOne) {
  const SiteId site = c_.follower();
  c_.at(site).disk_held = true;
  c_.at(third_site(site, c_.leader())).write_time = 1500_ms;
  all_serve_for(25_s, 5_s);
  EXPECT_EQ(c_.host(site).node().service.problem(), ServiceProblem::disk_stalled);
}

}  // namespace
}  // namespace vigie::actors::test
