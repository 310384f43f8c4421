// A centre is in service while its own proposals commit, and all centres agree on that.
#include <gtest/gtest.h>

#include "actors/core/replica/checksum.hpp"
#include "actors/host/queries/node_view.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

class InService : public ::testing::Test {
 protected:
  void SetUp() override {
    c_.elect();
    ASSERT_TRUE(c_.run_until([&] { return all_in_service(c_); }, 1_s));
    c_.run(3_s);
    leader_ = c_.leader();
    follower_ = c_.follower();
  }
  /// `site` and every centre in service say so.
  bool becomes_out(SiteId site, Millis span) {
    const auto reports_it = [&](SiteId by) {
      const Host& host = c_.host(by);
      return !host.is_in_service() || (by != site && !host.is_in_service(site));
    };
    return c_.run_until([&] { return std::ranges::all_of(three_sites, reports_it); }, span);
  }
  bool all_come_back(Millis span = 5_s) {
    return c_.run_until([&] { return all_in_service(c_); }, span);
  }

  Cluster c_;
  SiteId leader_, follower_;
};

TEST_F(InService, AnIdleFederationIsAndWritesNothingForIt) {
  const LogIndex last = c_.host(leader_).replica().last_index();
  EXPECT_FALSE(c_.run_until([&] { return !all_in_service(c_); }, 22_s));  // until the first canary
  EXPECT_EQ(c_.host(leader_).replica().last_index(), last);
}

TEST_F(InService, AFailoverTakesOnlyTheDeadCentreOut) {
  c_.kill(leader_);
  const SiteId third = third_site(leader_, follower_);
  EXPECT_FALSE(c_.run_until([&] {
    return !c_.host(follower_).is_in_service(third) || !c_.host(third).is_in_service(follower_);
  }));
  EXPECT_EQ(c_.host(follower_).node().service.problem(leader_), ServiceProblem::unreachable);
  EXPECT_EQ(c_.host(third).node().service.problem(leader_), ServiceProblem::unreachable);
}

TEST_F(InService, ACentreThatOnlySendsOrOnlyReceivesIsNot) {
  for (const bool is_deaf : {true, false}) {
    for (const SiteId other : three_sites) {
      if (other != follower_)
        c_.block(is_deaf ? other : follower_, is_deaf ? follower_ : other, false);
    }
    EXPECT_TRUE(becomes_out(follower_, 6_s)) << is_deaf;
    EXPECT_TRUE(c_.run_until([&] { return is_unreachable(c_.host(leader_), follower_); }))
        << "its readers are offered nothing";
    EXPECT_TRUE(c_.host(leader_).is_in_service());
    for (const SiteId by : three_sites) {
      const auto row = node_status(c_.host(by).node(), c_.now()).sites.at(follower_.value - 1u);
      EXPECT_FALSE(row.in_service);
      EXPECT_NE(row.mode, replies::CentreMode::connected);
      EXPECT_NE(row.service_problem, replies::ServiceProblem::none);
    }
    c_.unblock_all(false);
    EXPECT_TRUE(all_come_back());
    EXPECT_TRUE(c_.run_until([&] { return !is_unreachable(c_.host(leader_), follower_); }));
  }
}

TEST_F(InService, ACentreWhoseProposalsAloneAreLostIsNot) {
  c_.on_delivery = [](SiteId, SiteId, codec::PeerFrame& frame) { frame.proposals.clear(); };
  c_.local(follower_, one("lost"));
  EXPECT_TRUE(becomes_out(follower_, 18_s));
  EXPECT_EQ(c_.host(leader_).node().service.problem(follower_), ServiceProblem::not_committing);
  c_.on_delivery = {};
  EXPECT_TRUE(all_come_back()) << "although no client tries again";
}

TEST_F(InService, ACentreWhoseProposalsCommitOnlyAfterTheirTimeoutIsNot) {
  std::multimap<BootTime, std::string> held;
  c_.on_delivery = [&](SiteId from, SiteId to, codec::PeerFrame& frame) {
    if (from != follower_ || to != leader_) return;
    for (const std::string& proposal : frame.proposals)
      held.emplace(c_.now().boot + 12_s, proposal);
    frame.proposals.clear();
    frame.proposal_checksums.clear();
    for (; !held.empty() && held.begin()->first <= c_.now().boot; held.erase(held.begin())) {
      frame.proposals.push_back(held.begin()->second);
      frame.proposal_checksums.push_back(replica::checksum_of(held.begin()->second));
    }
  };
  c_.local(follower_, one("late"));
  EXPECT_TRUE(becomes_out(follower_, 18_s));
  c_.on_delivery = {};
  EXPECT_TRUE(all_come_back());
}

TEST_F(InService, NobodyIsWhileAMajorityOfTheDisksHangs) {
  for (const SiteId site : three_sites) c_.at(site).disk_held = site != follower_;
  c_.local(leader_, one("stuck"));
  const auto is_out = [&](SiteId site) { return !c_.host(site).is_in_service(); };
  EXPECT_TRUE(c_.run_until([&] { return std::ranges::all_of(three_sites, is_out); }, 18_s));
  for (const SiteId site : three_sites) c_.at(site).disk_held = false;
  EXPECT_TRUE(all_come_back());
}

TEST_F(InService, SlowDisksThatStillCommitChangeNothing) {
  for (const SiteId site : three_sites) c_.at(site).write_time = 5_s;
  for (int second = 0; second < 9; ++second) {  // a leader with a slow disk may hand over later
    c_.local(follower_, one("S" + std::to_string(second)));
    ASSERT_FALSE(c_.run_until([&] { return !all_in_service(c_); }, 1_s));
  }
  c_.run(60_s);
  ASSERT_TRUE(all_come_back(60_s));
  const auto answers = c_.local(follower_, one("late"));
  EXPECT_FALSE(c_.run_until([&] { return !all_in_service(c_); }, 30_s));
  ASSERT_EQ(answers->size(), 1u);
  EXPECT_EQ(answers->front().code, Errc::ok);
}

TEST_F(InService, TwoWipedCentresThatElectEachOtherAreNot) {
  c_.cut(lyon);
  for (const SiteId wiped : {bordeaux, marseille}) {
    c_.kill(wiped);
    c_.at(wiped).disk = storage::MemoryDisk{};
    c_.at(wiped).instance = {70, wiped.value};
  }
  c_.run(1_s);
  for (const SiteId wiped : {bordeaux, marseille}) c_.start(wiped);
  c_.run(10_s);
  ASSERT_TRUE(c_.host(bordeaux).replica().leader());
  EXPECT_EQ(c_.host(bordeaux).node().service.problem(), ServiceProblem::not_founded);
  EXPECT_EQ(c_.host(bordeaux).node().service.problem(marseille), ServiceProblem::not_founded);
  EXPECT_EQ(c_.host(lyon).node().service.problem(), ServiceProblem::no_leader);
}

TEST_F(InService, ANewEmptyNodeIsNot) {
  c_.add_machine(nantes);
  EXPECT_FALSE(c_.run_until([&] { return c_.host(nantes).is_in_service(); }, 5_s));
}

}  // namespace
}  // namespace vigie::actors::test
