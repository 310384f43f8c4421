#include "actors/core/transport/channel.hpp"

#include <gtest/gtest.h>

#include "tests/actors/core/transport/line.hpp"

namespace vigie::transport {
namespace {

constexpr std::size_t kibibyte = 1024, mebibyte = 1024 * 1024;

/// Misplaced bytes show: the pattern's period is prime, and `salt` shifts it.
std::string patterned(std::size_t size, std::size_t salt = 0) {
  std::string period;
  for (std::size_t i = 0; i < 251; ++i) period += static_cast<char>((i + salt) % 251);
  std::string bytes;
  while (bytes.size() < size) bytes += period;
  bytes.resize(size);
  return bytes;
}

std::int64_t percent_used(const LineShape& shape, std::size_t bytes, Millis took) {
  return static_cast<std::int64_t>(bytes) * 100'000 / (shape.bytes_per_second * took.value);
}

TEST(Channel, KeepsAnyLineBusyWithoutDelayingHeartbeats) {
  for (const std::int64_t rate : {32'000, 64'000, 250'000}) {
    for (const Millis round_trip : {2_ms, 20_ms, 220_ms, 600_ms}) {
      for (const Millis target : {250_ms, 750_ms}) {  // of the wan and overseas profiles
        SCOPED_TRACE(std::to_string(rate) + " B/s, " + std::to_string(round_trip.value) +
                     " ms, target " + std::to_string(target.value));
        Line line({rate, round_trip, target});
        const auto bytes = static_cast<std::size_t>(rate) * 32;
        line.send(Lane::log, std::string(bytes, 'x'));
        const Millis took = line.run_until_received(Lane::log, 1, 60_s);
        EXPECT_GE(percent_used(line.shape, bytes, took), 75);
        EXPECT_LT(line.longest_wait, target * 3) << "the election timeout is four times the target";
        EXPECT_EQ(line.piece_bytes, bytes);
      }
    }
  }
}

TEST(Channel, TheQueueDoesNotGrowDuringALongTransfer) {
  Line line({});
  line.send(Lane::log, std::string(8 * mebibyte, 'x'));
  const Millis took = line.run_until_received(Lane::log, 1, 400_s);
  EXPECT_GE(percent_used(line.shape, 8 * mebibyte, took), 85);
  EXPECT_LT(line.longest_wait, 750_ms);
}

TEST(Channel, AFastLineIsFilledWithinAFewRoundTrips) {
  for (const Millis round_trip : {2_ms, 20_ms, 220_ms}) {
    Line line({125'000'000, round_trip});
    line.send(Lane::log, std::string(8 * mebibyte, 'x'));
    EXPECT_LT(line.run_until_received(Lane::log, 1, 10_s), (round_trip + 2_ms) * 14 + 70_ms);
    EXPECT_GE(line.sender().window().bytes(), 2 * mebibyte);
  }
}

TEST(Channel, LightTrafficTravelsWholeAndAsksForNoReply) {
  Line line({125'000'000, 20_ms});
  for (int i = 0; i < 2000; ++i) {
    ASSERT_TRUE(line.sender().try_whole(line.now, {0, 700, 0, 0})) << i;
    ASSERT_FALSE(line.sender().flow(line.now, true).wants_reply) << i;
    ASSERT_TRUE(line.sender().is_in_transit(Lane::log));
    line.run(100_ms);
  }
  line.run(1_s);
  EXPECT_FALSE(line.sender().is_in_transit(Lane::log));
}

TEST(Channel, SmallFramesCannotFloodASlowLineEither) {
  Line line({});
  std::size_t whole = 0;
  while (line.sender().try_whole(line.now, {0, kibibyte, 0, 0})) whole += kibibyte;
  EXPECT_EQ(whole, Window::bytes_initial);
}

TEST(Channel, AWindowFromAFastPastIsNotKept) {
  Line line({125'000'000, 20_ms});
  line.send(Lane::log, std::string(8 * mebibyte, 'x'));
  line.run(15_s);
  EXPECT_LE(line.sender().window().bytes(), 32 * kibibyte);
}

TEST(Channel, FollowsALineThatBecomesSlowerOrLonger) {
  Line line({250'000, 20_ms});
  line.send(Lane::log, std::string(8 * mebibyte, 'x'));
  line.run(10_s);
  line.shape.bytes_per_second = 32'000;
  line.shape.round_trip = 600_ms;
  line.run(40_s);
  line.longest_wait = {};
  const std::size_t before = line.piece_bytes;
  line.run(30_s);
  EXPECT_GE(percent_used(line.shape, line.piece_bytes - before, 30_s), 75);
  EXPECT_LT(line.longest_wait, 750_ms);
}

TEST(Channel, AnOrderOvertakesADirectory) {
  Line line({});
  line.send(Lane::large_proposals, std::string(3 * mebibyte, 'd'));
  line.run(10_s);
  line.send(Lane::proposals, "order");
  EXPECT_LT(line.run_until_received(Lane::proposals, 1, 10_s), 1500_ms);
}

TEST(Channel, ATransferResumesWhereItStoppedAfterEachOutage) {
  Line line({});
  const std::string entry = patterned(mebibyte);
  line.send(Lane::log, entry);
  int outages = 0;
  for (; outages < 20 && line.run_until_received(Lane::log, 1, 8_s) > 8_s; ++outages) {
    line.cut();
    line.run(8_s);
    line.reconnect();
  }
  ASSERT_EQ(line.received[Lane::log].size(), 1u);
  EXPECT_TRUE(line.received[Lane::log][0] == entry);
  EXPECT_GE(outages, 4);
  EXPECT_LT(line.piece_bytes, entry.size() + static_cast<std::size_t>(outages) * 40 * kibibyte);
}

// The peer's first frame echoes a stamp from before the outage, which looks like a long round trip.
TEST(Channel, TheLengthOfAnOutageDoesNotDelayWhatIsSentAfterIt) {
  for (const Millis outage : {10_s, 5_min, 1_h, 24_h, 24_h * 60}) {
    for (const Millis round_trip : {20_ms, 220_ms, 600_ms}) {
      Millis longest;
      for (Millis sent_after; sent_after < 1500_ms; sent_after = sent_after + 10_ms) {
        Line line({250'000, round_trip});
        line.run(3_s);
        line.cut();
        line.now = line.now + outage - 1_ms;
        line.reconnect();
        line.run(sent_after);
        line.send(Lane::log, std::string(32 * kibibyte, 'x'));
        longest = std::max(longest, line.run_until_received(Lane::log, 1, 10_s));
      }
      EXPECT_LT(longest.value, (round_trip * 5 + 500_ms).value)
          << "outage " << outage.value << " ms, round trip " << round_trip.value << " ms";
    }
  }
}

TEST(Channel, AbandonsWhatDoesNotProgressAndProposalsFirst) {
  Line line({});
  line.send(Lane::log, patterned(mebibyte));
  line.run(2_s);
  line.cut();
  line.send(Lane::proposals, "order");
  line.run(7_s);
  EXPECT_FALSE(line.sender().holds(Lane::proposals));
  EXPECT_TRUE(line.sender().holds(Lane::log));
  line.run(60_s);
  EXPECT_FALSE(line.sender().holds(Lane::log));
  line.reconnect();
  line.send(Lane::log, "next");
  line.run(3_s);
  EXPECT_TRUE(line.received[Lane::log] == std::vector<std::string>{"next"});
  EXPECT_TRUE(line.received[Lane::proposals].empty());
}

TEST(Channel, ALaneHoldsABoundedAmount) {
  Line line({});
  for (int i = 0; i < 5; ++i) line.send(Lane::archive, std::string(8 * mebibyte, 'x'));
  EXPECT_EQ(line.sender().credit(Lane::archive), 0u);
  line.shape = {125'000'000, 2_ms};
  line.run(2_s);
  EXPECT_EQ(line.received[Lane::archive].size(), 2u);
}

// Whatever happens, transfers arrive intact, in order and at most once. Once the faults end, every
// new transfer arrives, and nothing is held for ever.
TEST(Channel, DeliversIntactAndInOrderUnderLossDisorderAndRestarts) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937_64 random(seed);
    const auto below = [&](unsigned bound) { return static_cast<unsigned>(random() % bound); };
    Line line({250'000, Millis{2 + below(200)}, 250_ms, 100_ms, below(20), below(20)}, seed);
    std::map<Lane, std::vector<std::string>> sent;
    const auto send = [&](Lane lane) {
      sent[lane].push_back(std::to_string(sent[lane].size()) + patterned(below(60'000), seed));
      line.send(lane, sent[lane].back());
    };
    const auto expect_a_subsequence = [&] {
      for (auto& [lane, all] : line.received) {
        auto at = sent[lane].begin();
        for (const std::string& one : all) {
          at = std::find(at, sent[lane].end(), one);
          ASSERT_TRUE(at++ != sent[lane].end());
        }
      }
      line.received.clear();
    };
    for (int round = 0; round < 30; ++round) {
      const auto lane = static_cast<Lane>(below(lane_count));
      send(lane);
      line.run(Millis{below(400)});
      const unsigned fault = below(20);
      if (fault == 0) line.sender().cancel(lane);
      if (fault == 1) line.cut();
      if (fault >= 2 && fault <= 5) line.reconnect();
      if (fault != 6) continue;
      expect_a_subsequence();  // the new process may be sent what the old one had just received
      line.restart_receiver();
    }
    line.shape.lost_percent = line.shape.disordered_percent = 0;
    line.reconnect();
    line.run(1_s);
    for (std::size_t lane = 0; lane < lane_count; ++lane) send(static_cast<Lane>(lane));
    line.run(12_s);
    for (const auto& [lane, all] : sent) {
      ASSERT_FALSE(line.received[lane].empty());
      EXPECT_TRUE(line.received[lane].back() == all.back());
      EXPECT_FALSE(line.sender().is_in_transit(lane));
    }
    expect_a_subsequence();
  }
}

TEST(Transfers, ImpossiblePiecesAndPositionsChangeNothing) {
  TransferReceiver receiver;
  EXPECT_FALSE(receiver.take({Lane::log, {0, 0}, 2, 0, "too long"}));
  EXPECT_FALSE(receiver.take({Lane::log, {0, 1}, 2, 0, "b"}));
  EXPECT_FALSE(receiver.has_partial());
  TransferSender sender;
  sender.push("abc");
  EXPECT_FALSE(sender.confirm({0, 3}, 0));
  EXPECT_FALSE(sender.confirm({2, 0}, 0));
  EXPECT_EQ(sender.unsent_bytes(), 3u);
}

}  // namespace
}  // namespace vigie::transport
