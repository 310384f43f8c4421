// Elections while every write takes longer than the election timeout.
#include <array>
#include <cstdlib>

#include "tests/actors/core/replica/delayed_cluster.hpp"

namespace vigie::replica {
namespace {

TEST(SlowDisks, ALeaderIsElectedWithinAMinuteWhateverTheDisksTake) {
  const char* wanted = std::getenv("VIGIE_SEEDS");
  const std::uint64_t seeds = wanted ? std::strtoull(wanted, nullptr, 10) : 72;
  for (std::uint64_t seed = 0; seed < seeds; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    const int voters = std::array{3, 5, 9}[seed % 3];
    const Millis slowest = std::array{350_ms, 1100_ms, 5_s}[seed / 3 % 3];
    const bool are_alike = seed / 9 % 2 == 0;
    DelayedCluster d(voters, seed / 18 % 2 == 0 ? jittery_wan : lan, seed);
    for (int n = 1; n <= voters; ++n) {
      d.write_time[n] = are_alike || d.below(2) == 0 ? slowest : Millis{d.below(slowest.value)};
    }
    ASSERT_LE(d.run_until_settled(60_s), 60_s);
    const int first = d.c.leader();
    d.c.crash(first);
    for (int n = 1; n <= voters && seed / 36 % 2 == 0; ++n) {
      if (n != first) d.c[n].peer_lost(d.c.now(), d.c.site(first).id());
    }
    ASSERT_LE(d.run_until_settled(60_s), 60_s);
  }
}

/// Site 1 asks for votes. Site 2's disk holds its vote back, and site 3 is down.
void begin_slow_election(Cluster& c) {
  c.crash(3);
  c.hold_disk(2);
  c.pass(c[1].config().election_max);
  c.tick(1);
  c.deliver();
  ASSERT_EQ(c[1].role(), Role::candidate);
}

TEST(SlowDisks, AVoteThatArrivesAfterTheTimeoutStillElects) {
  Cluster c(3);
  begin_slow_election(c);
  c.run(5_s);
  ASSERT_EQ(c[1].role(), Role::pre_candidate);
  c.release_disk(2);
  c.deliver();
  EXPECT_TRUE(c[1].is_leader());
  EXPECT_EQ(c[1].term(), Term{1});
}

TEST(SlowDisks, ALateVoteDoesNotElectANodeThatHasSinceFollowedALeader) {
  Cluster c(3);
  begin_slow_election(c);
  c.step(1, 3, {SiteId{1}, Term{1}, Heartbeat{}});
  c.run(5_s);
  ASSERT_EQ(c[1].role(), Role::pre_candidate);
  c.step(1, 2, {SiteId{1}, Term{1}, VoteAnswer{false, true}});
  EXPECT_FALSE(c[1].is_leader());
}

TEST(SlowDisks, AVoteOfAnEarlierTermIsNotAddedToALateOne) {
  Cluster c(5);
  const auto grant = [&](int voter, bool pre, Term term) {
    c.step(1, voter, {SiteId{1}, term, VoteAnswer{pre, true}});
  };
  const auto time_out = [&] {
    c.pass(c[1].config().election_max);
    c.tick(1);
  };
  time_out();
  for (const auto& [term, late_voter] : {std::pair{Term{1}, 2}, {Term{2}, 3}}) {
    for (const int voter : {4, 5}) grant(voter, true, term);
    ASSERT_EQ(c[1].term(), term);
    time_out();
    grant(late_voter, false, term);
    ASSERT_FALSE(c[1].is_leader());
  }
  grant(2, false, Term{2});
  EXPECT_TRUE(c[1].is_leader());
}

TEST(SlowDisks, AVoteThatIsSyncedAfterItsLeaderFailedDoesNotDelayTheNextElection) {
  for (const bool is_loss_reported : {true, false}) {
    Cluster c(3);
    const Millis election_max = c[1].config().election_max;
    c.hold_disk(2);
    c.pass(election_max);
    c.tick(1);
    c.deliver();
    ASSERT_TRUE(c[1].is_leader());
    ASSERT_EQ(c[2].leader(), SiteId{1});
    c.crash(1);
    if (is_loss_reported) c[2].peer_lost(c.now(), SiteId{1});
    c.run(7_s);
    c.release_disk(2);
    c.run(election_max * 3);
    EXPECT_TRUE(c[2].is_leader() || c[3].is_leader()) << is_loss_reported;
  }
}

TEST(SlowDisks, AVoteForACandidateThatHasFailedDoesNotDelayTheNextElection) {
  for (const bool is_synced_first : {true, false}) {
    Cluster c(3);
    begin_slow_election(c);
    c.crash(1);
    c.run(10_s);
    if (is_synced_first) c.release_disk(2);
    c[2].peer_lost(c.now(), SiteId{1});
    if (!is_synced_first) c.release_disk(2);
    c.restart(3);
    c.run(c[2].config().election_max * 3);
    EXPECT_TRUE(c[2].is_leader() || c[3].is_leader()) << is_synced_first;
  }
}

TEST(SlowDisks, TheLossOfAnotherPeerLeavesTheCandidateItsTime) {
  Cluster c(3);
  begin_slow_election(c);
  c.crash(1);
  c.run(10_s);
  c.release_disk(2);
  c[2].peer_lost(c.now(), SiteId{3});
  EXPECT_GT(c[2].next_deadline(), c.now() + 10_s);
}

TEST(SlowDisks, ACandidateDoesNotTimeOutBeforeItsOwnVoteIsSynced) {
  Cluster c(3);
  c.hold_disk(1);
  begin_slow_election(c);
  c.pass(5_s);
  c.tick(1);
  EXPECT_EQ(c[1].role(), Role::candidate);
}

}  // namespace
}  // namespace vigie::replica
