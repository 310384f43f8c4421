// Elections while every write takes longer than the election timeout.
#include <array>
#include <cstdlib>
#include <map>
#include <random>

#include "tests/actors/core/replica/cluster.hpp"

namespace vigie::replica {
namespace {

/// Runs a Cluster with delays on its network and disks. A disk syncs all that waited when it began.
class DelayedCluster {
 public:
  DelayedCluster(int voters, bool is_wan, std::uint64_t seed)
      : c(voters, 0,
          [is_wan](Config& config) {
            if (!is_wan) return;
            config.heartbeat = 100_ms;
            config.election_min = 1_s;
            config.election_max = 2_s;
          }),
        voters_(voters),
        delay_max_(is_wan ? 30 : 1),
        random_(seed) {
    for (int n = 1; n <= voters; ++n) {
      c.site(n).start(random_(), c.now());
      c.hold_disk(n);
    }
  }

  /// @return how long it took until a leader had committed; more than `limit` if none did.
  Millis run_until_settled(Millis limit) {
    const BootTime begun = c.now();
    while (c.now() - begun <= limit && !(c.leader() && c[c.leader()].is_settled_leader())) step();
    return c.now() - begun;
  }
  std::int64_t below(std::int64_t bound) {
    return static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(bound));
  }

  Cluster c;
  std::map<int, Millis> write_time;

 private:
  struct Sync {
    BootTime done;
    std::size_t writes = 0;
  };
  void step() {
    c.pass(5_ms);
    while (!wire_.empty() && wire_.begin()->first <= c.now()) {
      const Envelope e = wire_.extract(wire_.begin()).mapped();
      if (c.site(e.message.to.value).is_up()) c.step(e.message.to.value, e.from.value, e.message);
    }
    for (int n = 1; n <= voters_; ++n) {
      if (!c.site(n).is_up()) continue;
      if (c[n].next_deadline() <= c.now()) c.tick(n);
      Sync& sync = syncs_[n];
      for (; sync.writes > 0 && sync.done <= c.now(); --sync.writes) c.sync_one(n);
      if (sync.writes == 0) sync = {c.now() + write_time[n], c.site(n).writes.size()};
    }
    for (Envelope& e : c.take([](const Envelope&) { return true; })) {
      wire_.emplace(c.now() + Millis{1 + below(delay_max_)}, std::move(e));
    }
  }

  int voters_;
  std::int64_t delay_max_;
  std::mt19937_64 random_;
  std::multimap<BootTime, Envelope> wire_;
  std::map<int, Sync> syncs_;
};

TEST(SlowDisks, ALeaderIsElectedWithinAMinuteWhateverTheDisksTake) {
  const char* wanted = std::getenv("VIGIE_SEEDS");
  const std::uint64_t seeds = wanted ? std::strtoull(wanted, nullptr, 10) : 72;
  for (std::uint64_t seed = 0; seed < seeds; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    const int voters = std::array{3, 5, 9}[seed % 3];
    const Millis slowest = std::array{350_ms, 1100_ms, 5_s}[seed / 3 % 3];
    const bool are_alike = seed / 9 % 2 == 0;
    DelayedCluster d(voters, seed / 18 % 2 == 0, seed);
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

}  // namespace
}  // namespace vigie::replica
