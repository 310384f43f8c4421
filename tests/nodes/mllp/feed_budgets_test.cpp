// One hospital that sends too much, or leaks connections, beside another on the same listener.
#include "tests/nodes/mllp/door_fixture.hpp"

namespace vigie::door {
namespace {

constexpr std::size_t budget = DoorTimes{}.running_per_feed;

DoorTimes without_deadlines(std::size_t connections_reserve = DoorTimes{}.connections_reserve) {
  DoorTimes times;
  times.answer_max = times.frame_max = 1_h;
  times.yield_for = 0_ms;
  times.connections_reserve = connections_reserve;
  return times;
}

std::string many_orders(std::size_t count, const std::string& prefix = "A") {
  std::string frames;
  for (std::size_t i = 0; i < count; ++i)
    frames += hl7::frame(order(prefix + std::to_string(i), prefix + std::to_string(i)));
  return frames;
}
std::string order_of_pau() { return msh("P1", "CHPAU") + pid + order_group("P1"); }
std::string number_of(Bench& bench, std::size_t command) {
  return bench.intake.as<Submit>(command).requests.at(0).key.number;
}
bool is_accepted(Socket& socket) { return field(socket.next().value_or(""), "MSA", 1) == "AA"; }

/// Answers the commands `from` to `until`, each when it has come.
void accept_commands(Bench& bench, std::size_t from, std::size_t until) {
  for (std::size_t i = from; i < until; ++i) {
    ASSERT_TRUE(bench.intake.wait_for(i + 1)) << i;
    bench.intake.answer(i, accepted());
  }
}

TEST(FeedBudgets, AReplayWaitsUnreadWhileAnotherHospitalIsServedAndIsThenAcceptedInOrder) {
  constexpr std::size_t count = 200;
  Bench bench({alpes(), pau()}, without_deadlines());
  Socket replay = bench.connect(), other = bench.connect();
  replay.raw(many_orders(count));
  ASSERT_TRUE(bench.metrics.reaches("vigie_feed_slowed_total ch-alpes-ris", 1));
  other.message(order_of_pau());
  accept_commands(bench, budget, budget + 1);
  EXPECT_EQ(number_of(bench, budget), "P1");
  EXPECT_TRUE(is_accepted(other));
  EXPECT_TRUE(bench.metrics.reaches("vigie_feed_messages_total ch-alpes-ris", budget + 1));
  EXPECT_TRUE(bench.metrics.reaches("vigie_feed_slowed_total ch-pau-ris", 0));

  replay.finish();
  accept_commands(bench, 0, budget);
  ASSERT_TRUE(bench.metrics.reaches("vigie_feed_messages_total ch-alpes-ris", budget * 3 / 2 + 1))
      << "a backlog gets half of the places";
  accept_commands(bench, budget + 1, count + 1);
  for (std::size_t i = 0; i < count; ++i)
    ASSERT_EQ(field(replay.next().value_or(""), "MSA", 2), "A" + std::to_string(i));
}

TEST(FeedBudgets, AReplayHasOnePlaceWhileAnotherHospitalSends) {
  DoorTimes times = without_deadlines();
  times.yield_for = 1_h;
  Bench bench({alpes(), pau()}, times);
  Socket replay = bench.connect(), other = bench.connect();
  replay.raw(many_orders(20));
  ASSERT_TRUE(bench.metrics.reaches("vigie_feed_slowed_total ch-alpes-ris", 1));
  other.message(order_of_pau());
  ASSERT_TRUE(bench.intake.wait_for(budget + 1));
  accept_commands(bench, 0, budget + 1);
  for (std::size_t i = budget + 1; i <= 20; ++i) {
    ASSERT_TRUE(bench.intake.wait_for(i + 1));
    ASSERT_TRUE(is_accepted(replay));
    EXPECT_EQ(bench.intake.count(), i + 1);
    bench.intake.answer(i, accepted());
  }
}

TEST(FeedBudgets, OnlyALastingBacklogNamesItsHospital) {
  for (const bool is_lasting : {false, true}) {
    DoorTimes times = without_deadlines();
    times.backlog_after = is_lasting ? 0_ms : 1_h;
    Bench bench({alpes(), pau()}, times);
    Socket replay = bench.connect(), other = bench.connect();
    replay.raw(many_orders(20));
    ASSERT_TRUE(bench.metrics.reaches("vigie_feed_slowed_total ch-alpes-ris", 1));
    bench.door.second_passed();
    other.message(order_of_pau());  // its answer passes the listener's inbox after that second
    accept_commands(bench, budget, budget + 1);
    ASSERT_TRUE(is_accepted(other));
    const EstablishmentId replaying = bench.intake.as<Submit>(0).requests.at(0).establishment;
    EXPECT_EQ(bench.door.backlogged_hospitals(), std::vector(is_lasting ? 1 : 0, replaying));
  }
}

TEST(FeedBudgets, TheConnectionsOfAFeedShareItsBudgetInTurn) {
  constexpr std::size_t connections = 40;
  Bench bench({alpes()}, without_deadlines());
  std::vector<Socket> pool;
  for (std::size_t i = 0; i < connections; ++i) {
    pool.emplace_back(bench.connect())
        .raw(many_orders(i == 0 ? 20 : 1, "C" + std::to_string(i) + "-"));
    ASSERT_TRUE(bench.metrics.reaches("vigie_feed_slowed_total ch-alpes-ris", i + 1));
  }
  EXPECT_EQ(bench.intake.count(), budget);
  accept_commands(bench, 0, connections + 19);
  EXPECT_EQ(number_of(bench, budget + 1), "C1-0") << "before the rest of the first connection";
  for (Socket& one : pool) EXPECT_TRUE(is_accepted(one));
}

TEST(FeedBudgets, EightConnectionsThatWaitForTheirAnswersAreNotSlowed) {
  Bench bench({alpes()}, without_deadlines());
  std::vector<Socket> pool;
  for (int i = 0; i < 8; ++i) pool.emplace_back(bench.connect()).raw(many_orders(1));
  ASSERT_TRUE(bench.intake.wait_for(8));
  EXPECT_TRUE(bench.metrics.reaches("vigie_feed_slowed_total ch-alpes-ris", 0));
}

TEST(FeedBudgets, ASenderThatWritesAndClosesLosesNoOrderAndLeavesNoBacklog) {
  for (const std::size_t count : {32u, 150u}) {
    Bench bench({alpes()}, without_deadlines());
    bench.connect().raw(many_orders(count));  // the first answer then meets a closed socket
    ASSERT_TRUE(bench.intake.wait_for(budget));
    bench.intake.rule = [](const Command&) { return accepted(); };
    accept_commands(bench, 0, budget);
    EXPECT_TRUE(bench.metrics.gauge_is("vigie_connections mllp", 0));
    EXPECT_TRUE(bench.intake.wait_for(32));
    EXPECT_LE(bench.intake.count(), 64u);
  }
}

TEST(FeedBudgets, ARoomThatDoesNotAnswerResetsTheWaitingConnectionsAndFreesTheBudget) {
  DoorTimes times;
  times.answer_max = 200_ms;
  Bench bench({alpes()}, times);
  Socket first = bench.connect(), second = bench.connect();
  first.raw(many_orders(budget));
  second.raw(many_orders(1));
  EXPECT_TRUE(first.is_reset());
  EXPECT_TRUE(second.is_reset());
  bench.intake.rule = [](const Command&) { return accepted(); };
  bool is_served = false;  // each place that is still taken may cost one more reset
  for (std::size_t tries = 0; tries <= budget && !is_served; ++tries) {
    Socket again = bench.connect();
    again.raw(many_orders(1));
    is_served = is_accepted(again);
  }
  EXPECT_TRUE(is_served);
}

TEST(ConnectionShares, ALeakingPoolLosesOnlyItsOwnOldestConnections) {
  for (const bool has_spoken : {false, true}) {
    Bench bench({alpes(), pau()}, without_deadlines(4));
    bench.intake.rule = [](const Command&) { return accepted(); };
    Socket other = bench.connect();
    other.message(order_of_pau());
    ASSERT_TRUE(is_accepted(other));
    std::vector<Socket> leaked;
    for (int i = 0; i < 40; ++i) {
      leaked.emplace_back(bench.connect());
      if (!has_spoken) continue;
      leaked.back().raw(many_orders(1));
      ASSERT_TRUE(is_accepted(leaked.back()));
    }
    Socket real = bench.connect();
    real.raw(many_orders(1));
    EXPECT_TRUE(is_accepted(real));
    EXPECT_TRUE(leaked.front().is_reset());
    other.message(order_of_pau());
    EXPECT_TRUE(is_accepted(other));
  }
}

TEST(ConnectionShares, BusyConnectionsOfOneHospitalDoNotLockAnotherOut) {
  Bench bench({alpes(), pau()}, without_deadlines(0));
  std::vector<Socket> pool;
  for (std::uint64_t i = 1; i <= 20; ++i) {
    pool.emplace_back(bench.connect()).raw(many_orders(1));
    ASSERT_TRUE(bench.metrics.reaches("vigie_feed_messages_total ch-alpes-ris", i));
  }
  Socket other = bench.connect();
  other.message(order_of_pau());
  accept_commands(bench, budget, budget + 1);
  EXPECT_TRUE(is_accepted(other));
}

TEST(ConnectionShares, ManyPartialFramesOfOneHospitalDoNotCostAnotherItsLargeOne) {
  DoorTimes times = without_deadlines();
  times.held_bytes_max = 200'000;
  auto apart = pau();
  apart.listen.host = "127.0.0.2";
  Bench bench({alpes(), apart}, times);
  Socket other = Socket::to(bench.door.port_of(apart.name), apart.listen.host);
  other.raw("\x0B" + msh("P1", "CHPAU") + std::string(60'000, 'x'));
  std::vector<Socket> pool;
  for (int i = 0; i < 8; ++i)
    pool.emplace_back(bench.connect()).raw("\x0B" + msh("M1") + std::string(30'000, 'x'));
  EXPECT_TRUE(
      bench.metrics.reaches_at_least("vigie_messages_rejected_total mllp limit_reached", 3));
  other.raw("\x1C\x0D");
  EXPECT_TRUE(other.next());
}

}  // namespace
}  // namespace vigie::door
