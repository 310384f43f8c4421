// What each departure from Raft gains, in simulated time (ops/docs/replication.md). Each test
// prints its result; `ops/check planted` prints the result without the rule.
#include <iostream>

#include "tests/actors/core/replica/delayed_cluster.hpp"

namespace vigie::replica {
namespace {

constexpr Millis trial_max = 120_s;

/// Runs `trial` with 50 seeds, each on a cluster that has a leader, and limits the mean result.
void expect_mean(int voters, const Network& network, std::int64_t limit, const char* unit,
                 const std::function<std::int64_t(DelayedCluster&)>& trial) {
  constexpr int seeds = 50;
  std::int64_t sum = 0;
  for (int seed = 0; seed < seeds; ++seed) {
    DelayedCluster d(voters, network, static_cast<std::uint64_t>(seed));
    ASSERT_LE(d.run_until_settled(trial_max), trial_max);
    d.run(1_s + Millis{d.below(network.heartbeat.value)});
    ASSERT_TRUE(d.c.propose(d.c.leader(), "warm-up"));
    d.run(1_s);
    sum += trial(d);
  }
  const std::int64_t mean = sum / seeds;
  std::cout << "mean " << mean << ' ' << unit << '\n';
  EXPECT_LE(sum, limit * seeds) << "VIOLATION: mean " << mean << ' ' << unit;
}

/// From a follower's proposal, which takes one link delay to the leader, until it applies it.
std::int64_t commit_ms(DelayedCluster& d) {
  const int follower = d.c.leader() % 3 + 1;
  const LogIndex index = *d.c.propose(d.c.leader(), "order");
  const auto is_applied = [&] { return d.c[follower].applied() >= index; };
  return (d.network().delay_min + d.run_until(is_applied, trial_max)).value;
}

/// From the leader's crash, which closes its connections, until the next leader commits.
std::int64_t failover_ms(DelayedCluster& d) {
  const int leader = d.c.leader();
  const std::vector<Progress> peers = d.c[leader].peers();
  d.c.crash(leader);
  const Millis noticed = d.network().delay_max;
  d.run(noticed);
  for (const Progress& peer : peers) {
    d.c[peer.member.site.value].peer_lost(d.c.now(), d.c.site(leader).id());
  }
  return (noticed + d.run_until_settled(trial_max)).value;
}

TEST(Gain, CommitAtAFollower) { expect_mean(3, wan, 25, "ms", commit_ms); }

TEST(Gain, MessagesPerCommit) {
  expect_mean(3, wan, 170, "messages for 20 commits", [](DelayedCluster& d) {
    const std::int64_t before = d.messages;
    for (int i = 0; i < 20; ++i) {
      EXPECT_TRUE(d.c.propose(d.c.leader(), "order"));
      d.run(50_ms);
    }
    return d.messages - before;
  });
}

TEST(Gain, LargeEntryOnSlowLinks) {
  expect_mean(3, wan, 0, "elections", [](DelayedCluster& d) {
    d.bytes_per_ms = 32;
    const Term before = d.c[1].term();
    EXPECT_TRUE(d.c.propose(d.c.leader(), std::string(128'000, 'x')));
    d.run(5_s);
    return static_cast<std::int64_t>(d.c[1].term().value - before.value);
  });
}

TEST(Gain, Failover) { expect_mean(3, wan, 150, "ms", failover_ms); }

TEST(Gain, FailoverOverseas) { expect_mean(3, overseas, 1'000, "ms", failover_ms); }

TEST(Gain, FailoverWithOneSlowDisk) {
  expect_mean(3, wan, 8'000, "ms", [](DelayedCluster& d) {
    d.write_time[d.c.leader() % 3 + 1] = 3_s;
    return failover_ms(d);
  });
}

// The disks differ: if they are equally slow, late votes are enough.
TEST(Gain, FailoverWithSlowDisks) {
  expect_mean(5, wan, 12'000, "ms", [](DelayedCluster& d) {
    for (auto& [site, time] : d.write_time) time = 1_s + Millis{d.below(4'001)};
    return failover_ms(d);
  });
}

}  // namespace
}  // namespace vigie::replica
