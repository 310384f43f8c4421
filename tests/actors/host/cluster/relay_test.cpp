// One broken link takes no centre out, and a relay admits nobody who would be refused directly.
#include <gtest/gtest.h>

#include "actors/host/queries/node_view.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

class Relay : public ::testing::Test {
 protected:
  void SetUp() override {
    c_.elect();
    c_.run(5_s);
    leader_ = c_.leader();
    far_ = c_.follower();
    third_ = third_site(leader_, far_);
  }
  /// Runs for `span`, and checks all the while that everybody sees everybody in service.
  void expect_service_for(Millis span) {
    EXPECT_FALSE(c_.run_until(
        [&] { return !all_in_service(c_) || is_unreachable(c_.host(leader_), far_); }, span));
  }

  Cluster c_;
  SiteId leader_, far_, third_;
};

TEST_F(Relay, CarriesACentreOverAnyBreakOfItsLinkToTheLeaderAndThenEnds) {
  const Term term = c_.host(leader_).replica().term();
  int round = 0;
  for (const bool is_noticed : {true, false}) {
    for (const auto& [to_leader, from_leader] :
         {std::pair{true, false}, {false, true}, {true, true}}) {
      SCOPED_TRACE("round " + std::to_string(++round));
      if (to_leader) c_.block(far_, leader_, is_noticed);
      if (from_leader) c_.block(leader_, far_, is_noticed);
      const auto answers = c_.local(far_, one("R" + std::to_string(round)));
      expect_service_for(4_s);
      ASSERT_EQ(answers->size(), 1u);
      EXPECT_EQ(answers->front().code, Errc::ok);
      expect_service_for(8_s);
      for (const SiteId site : three_sites)
        EXPECT_EQ(c_.host(site).node().service.relay_of(far_), third_);
      c_.unblock_all(is_noticed);
      expect_service_for(10_s);
      for (const SiteId site : three_sites)
        EXPECT_FALSE(c_.host(site).node().service.relay_of(far_));
    }
  }
  EXPECT_EQ(c_.host(far_).replica().term(), term) << "there was no election";
}

TEST_F(Relay, CarriesLargeEntriesAndARestartedNode) {
  c_.kill(far_);
  for (int i = 0; i < 20; ++i) {
    Submit large = one("L" + std::to_string(i));
    large.requests[0].sealed.resize(limits::sealed_bytes, '.');
    c_.local(leader_, large);
  }
  c_.block(far_, leader_, false);
  c_.block(leader_, far_, false);
  c_.run(1_s);
  c_.start(far_);
  EXPECT_TRUE(c_.agrees(15_s));
  ASSERT_TRUE(c_.run_until([&] { return all_in_service(c_); }));
  const replies::Status status = node_status(c_.host(third_).node(), c_.now());
  EXPECT_EQ(status.sites.at(far_.value - 1u).via, c_.host(third_).directory().site(third_)->name);
}

TEST_F(Relay, DoesNotAdmitANodeThatTheDestinationRefuses) {
  const Term term = c_.host(leader_).replica().term();
  const auto relay = [&](const std::function<void(codec::PeerHeader&)>& change) {
    codec::PeerFrame inner = frame_of(c_, far_, leader_);
    inner.raft.push_back({leader_, {999}, replica::Heartbeat{}});
    change(inner.header);
    codec::PeerFrame envelope = frame_of(c_, third_, leader_);
    envelope.relayed = transport::Relayed{far_, leader_, codec::encode_peer(inner)};
    c_.deliver_frame(leader_, third_, envelope);
    return c_.host(leader_).replica().term();
  };
  EXPECT_EQ(relay([](codec::PeerHeader& h) { h.mode = NodeMode::quarantined; }), term);
  EXPECT_EQ(relay([](codec::PeerHeader& h) { h.federation ^= 1; }), term) << "another generation";
  EXPECT_EQ(relay([](codec::PeerHeader& h) { h.instance = {7, 7}; }), term) << "a wiped node";
  EXPECT_EQ(relay([&](codec::PeerHeader& h) { h.site = third_; }), term);
  EXPECT_EQ(relay([](codec::PeerHeader&) {}), Term{999});
}

TEST_F(Relay, DoesNotDelayTheFailoverAfterTheLeadersDeath) {
  // The cluster reports a death at once; a heartbeat still in flight must not arrive after that.
  for (const SiteId site : {far_, third_}) c_.block(leader_, site, false);
  c_.kill(leader_);
  EXPECT_TRUE(c_.run_until([&] { return static_cast<bool>(c_.leader()); }, 50_ms));
}

}  // namespace
}  // namespace vigie::actors::test
