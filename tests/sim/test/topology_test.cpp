// The liveness oracle.
#include "tests/sim/topology.hpp"

#include <gtest/gtest.h>

#include "tests/sim/chance.hpp"

namespace vigie::sim {
namespace {

SiteSet first_sites(std::size_t count) { return ((1u << count) - 1) << 1; }

Topology mesh(std::size_t voters, std::size_t learners = 0) {
  Topology topology;
  topology.voters = first_sites(voters);
  topology.running = topology.healthy = first_sites(voters + learners);
  topology.open.fill(topology.running);
  topology.good = topology.open;
  return topology;
}

void break_link(Topology& topology, std::size_t from, std::size_t to) {
  topology.open[from].reset(to);
  topology.good[from].reset(to);
}

/// One character per centre: in service directly (+) or through a relay (r), out (-), either (?).
std::string verdicts(const Topology& topology, std::size_t sites) {
  const Expectations expected = expectations_of(topology);
  std::string text;
  for (std::size_t i = 1; i <= sites; ++i) {
    text += expected.relayed[i]          ? 'r'
            : expected.in_service[i]     ? '+'
            : expected.out_of_service[i] ? '-'
                                         : '?';
  }
  return text;
}

TEST(Topology, NoSingleBrokenLinkTakesACentreOut) {
  for (std::size_t a = 1; a <= 9; ++a) {
    for (std::size_t b = 1; b <= 9; ++b) {
      Topology topology = mesh(7, 2);
      break_link(topology, a, b);
      EXPECT_EQ(expectations_of(topology).in_service, first_sites(9));
      break_link(topology, b, a);
      EXPECT_EQ(expectations_of(topology).in_service, first_sites(9));
    }
  }
}

TEST(Topology, AOneWayBreakNeedsARunningRelay) {
  Topology topology = mesh(3);
  break_link(topology, 1, 2);
  EXPECT_EQ(verdicts(topology, 3), "rr+");
  topology.running.reset(3);
  EXPECT_EQ(verdicts(topology, 3), "---");
}

TEST(Topology, ACentreThatCanOnlySendIsOutOfService) {
  Topology topology = mesh(3);
  break_link(topology, 1, 3);
  break_link(topology, 2, 3);
  EXPECT_EQ(verdicts(topology, 3), "++-");
}

TEST(Topology, WipedVotersAndLearnersMakeNoQuorum) {
  Topology topology = mesh(3, 2);
  topology.wiped = first_sites(2);
  EXPECT_EQ(verdicts(topology, 5), "-----");
}

TEST(Topology, NothingIsDemandedOfAPathThroughALearner) {
  Topology topology = mesh(3, 2);
  for (std::size_t voter = 1; voter <= 3; ++voter) break_link(topology, voter, 5);
  EXPECT_EQ(verdicts(topology, 5), "++++?");
}

TEST(Topology, NoCentreIsExpectedBothInAndOutOfService) {
  Chance chance(1);
  for (int run = 0; run < 2000; ++run) {
    Topology topology = mesh(5, 1);
    for (std::uint64_t n = chance.below(20); n > 0; --n) {
      const std::uint64_t to = 1 + chance.below(6);
      break_link(topology, 1 + chance.below(6), to);
    }
    topology.running.reset(chance.below(12));
    const Expectations expected = expectations_of(topology);
    ASSERT_TRUE((expected.in_service & expected.out_of_service).none());
    ASSERT_TRUE((~topology.running & ~expected.out_of_service).none());
  }
}

}  // namespace
}  // namespace vigie::sim
