// The simulated network's bandwidth, heartbeat and one-way faults, without any production code.
#include "tests/sim/network.hpp"

#include <gtest/gtest.h>

#include <array>

namespace vigie::sim {
namespace {

class RecordingNode final : public NodeSide {
 public:
  bool is_running() const override { return true; }
  bool is_paused() const override { return false; }
  std::uint64_t life() const override { return 1; }
  void peer_frame(SiteId, std::string bytes, const Promise&) override { received += bytes.front(); }
  void peer_link(SiteId other, bool up) override {
    changes += (up ? "+" : "-") + std::to_string(other.value);
  }
  void client_frame(Connection, const PublicKey&, std::string) override {}
  void client_gone(Connection) override {}

  std::string received;  ///< the first byte of each frame
  std::string changes;   ///< "-3+3": the connection to centre 3 was lost and came back
};

/// Three connected centres. The third is on 256 kbit/s, which carries about 30 kB a second.
class ThinNetwork : public testing::Test {
 protected:
  ThinNetwork() {
    for (std::uint16_t i = 1; i <= 3; ++i) network_.connect({i}, nodes_[i]);
    for (std::uint16_t i = 1; i <= 3; ++i) network_.process_started({i});
    pass(1 * second);
    for (RecordingNode& node : nodes_) node.changes.clear();
    network_.throttle({3}, 256'000, 0);
  }
  static Profile profile() {
    Profile p;
    p.ping_every = 1 * second;
    p.ping_timeout = 2 * second;
    return p;
  }
  void pass(Time span) {
    const Time end = world_.now() + span;
    while (world_.step(end)) {
    }
  }
  void send(std::uint16_t from, std::uint16_t to, const std::string& names, std::size_t bytes) {
    for (const char name : names) network_.send_peer({from}, {to}, std::string(bytes, name), {});
  }

  World world_{nullptr};
  std::array<RecordingNode, 4> nodes_;
  Network network_{world_, profile(), 3, Chance(1)};
};

TEST_F(ThinNetwork, SmallFramesQueueInOrderAndKeepTheConnectionAlive) {
  send(1, 3, "abcdefghij", 15'000);
  pass(4'700 * ms);
  EXPECT_EQ(nodes_[3].received, "abcdefghi");
  pass(400 * ms);
  EXPECT_EQ(nodes_[3].received, "abcdefghij");
  EXPECT_EQ(nodes_[1].changes, "");
}

TEST_F(ThinNetwork, AFrameThatOutlastsTheHeartbeatCutsItsConnectionAndLosesTheQueue) {
  send(1, 3, "a", 150'000);
  send(1, 3, "b", 100);
  pass(10 * second);
  EXPECT_EQ(nodes_[3].received, "");
  EXPECT_EQ(nodes_[1].changes, "-3+3");
  EXPECT_EQ(nodes_[3].changes, "");
  send(1, 3, "c", 100);
  pass(1 * second);
  EXPECT_EQ(nodes_[3].received, "c");
}

TEST_F(ThinNetwork, ConnectionsShareADirectionAndDirectionsAreIndependent) {
  send(1, 3, "a", 20'000);
  send(2, 3, "b", 20'000);
  send(3, 1, "c", 20'000);
  send(1, 2, "d", 1'000'000);
  pass(1 * second);
  EXPECT_EQ(nodes_[3].received, "");
  EXPECT_EQ(nodes_[1].received, "c");
  EXPECT_EQ(nodes_[2].received, "d");
  pass(500 * ms);
  EXPECT_EQ(nodes_[3].received, "ab");
}

TEST_F(ThinNetwork, RemovingTheLineDeliversItsQueueFirst) {
  send(1, 3, "ab", 40'000);
  pass(100 * ms);
  network_.throttle({}, 0, 0);
  send(1, 3, "c", 100);
  pass(10 * ms);
  EXPECT_EQ(nodes_[3].received, "abc");
}

TEST_F(ThinNetwork, ABlockBreaksOneConnectionAndAOneWayCutBreaksBoth) {
  network_.block({1}, {2}, true);
  send(1, 2, "a", 100);
  pass(5 * second);
  send(2, 1, "b", 100);
  pass(1 * second);
  EXPECT_EQ(nodes_[2].received + nodes_[1].received, "b");
  EXPECT_EQ(nodes_[1].changes + nodes_[2].changes, "-2");
  EXPECT_TRUE(network_.can_send({2}, {1}));

  network_.block({1}, {2}, false);
  pass(1 * second);
  network_.cut({1}, {2}, true);
  pass(5 * second);
  EXPECT_EQ(nodes_[1].changes + " " + nodes_[2].changes, "-2+2-2 -1");
  EXPECT_FALSE(network_.can_send({2}, {1}));
}

}  // namespace
}  // namespace vigie::sim
