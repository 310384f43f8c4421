// What a leader sends while the transport to a peer is slow.
#include "tests/actors/core/replica/cluster.hpp"

namespace vigie::replica {
namespace {

class SlowPeer : public ::testing::Test {
 protected:
  void SetUp() override {
    c_.elect(1);
    c_.lose = [this](const Envelope& e) {
      const bool is_data = body<Append>(e) != nullptr || body<SnapshotChunk>(e) != nullptr;
      if (is_data && e.message.to == SiteId{3}) withheld_.push_back(e);
      return is_data && e.message.to == SiteId{3};
    };
  }
  void report(const LinkState& link) {
    c_[1].set_link(c_.now(), SiteId{3}, link);
    c_.settle(1);
    c_.deliver();
  }
  void propose(int count, std::size_t bytes) {
    for (int i = 0; i < count; ++i) ASSERT_TRUE(c_.propose(1, std::string(bytes, 'x')));
    c_.deliver();
  }
  void let_through(std::size_t number) {
    c_.step(3, 1, Message(withheld_.at(number).message));
    c_.deliver();
  }

  Cluster c_{3};
  std::vector<Envelope> withheld_;  ///< the data for site 3
};

TEST_F(SlowPeer, IsSentNoMoreThanItsCredit) {
  report({0, true, true});
  propose(20, 960);
  EXPECT_TRUE(withheld_.empty());
  report({5'500, true, true});
  ASSERT_EQ(withheld_.size(), 1u);
  EXPECT_EQ(body<Append>(withheld_[0])->entries.size(), 5u);
}

TEST_F(SlowPeer, IsSentNothingTwiceWhileItIsInTransitEvenOverAReconnection) {
  propose(1, 100'000);
  report({SIZE_MAX, true, true});
  c_.run(2_s);
  c_[1].peer_lost(c_.now(), SiteId{3});
  c_[1].peer_up(c_.now(), SiteId{3});
  c_.run(2_s);
  EXPECT_EQ(withheld_.size(), 1u);
  report({});  // the transport has given up
  c_.lose = {};
  c_.run(1_s);
  EXPECT_EQ(c_.match(1, 3), c_[1].last_index());
}

TEST_F(SlowPeer, IsNeverProbedWithALargeEntry) {
  c_[1].peer_lost(c_.now(), SiteId{3});
  propose(1, 100'000);
  c_.run(1_s);
  ASSERT_GT(withheld_.size(), 2u);
  for (const Envelope& e : withheld_) EXPECT_TRUE(body<Append>(e)->entries.empty());
}

TEST_F(SlowPeer, ContinuesItsSnapshotAndIsNotSentAChunkThatItHolds) {
  propose(8, 1);
  c_.site(1).compact(c_.now(), 0);
  withheld_.clear();
  c_[1].peer_up(c_.now(), SiteId{3});
  report({});
  let_through(0);
  ASSERT_EQ(body<SnapshotChunk>(withheld_.back())->number, 1u);
  withheld_.clear();
  c_[1].peer_up(c_.now(), SiteId{3});
  report({});
  ASSERT_EQ(body<SnapshotChunk>(withheld_.at(0))->number, 1u);
  c_[3].set_chunk_held(c_[1].term());
  c_.run(3_s);
  EXPECT_EQ(withheld_.size(), 1u);
  c_[3].set_chunk_held({});
  c_.run(500_ms);
  EXPECT_GT(withheld_.size(), 1u);
}

}  // namespace
}  // namespace vigie::replica
