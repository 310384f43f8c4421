// Entries that change in a node's memory.
#include "actors/core/replica/checksum.hpp"

#include "tests/actors/core/replica/cluster.hpp"

namespace vigie::replica {
namespace {

/// Gives `entry` a payload of its own with one bit changed, as a fault in that node's memory would.
void flip_bit(const LogEntry& entry) {
  std::string bytes = entry.payload.bytes();
  bytes[0] ^= 1;
  const_cast<LogEntry&>(entry).payload = Payload(std::move(bytes));
}

TEST(Checksum, NoticesEveryChangedBit) {
  for (const std::size_t size : {1u, 17u, 300u}) {
    LogEntry entry{{7}, {3}, EntryKind::command, Payload(std::string(size, 'x'))};
    entry.checksum = checksum_of(entry);
    ASSERT_TRUE(is_intact(entry));
    for (std::size_t bit = 0; bit < 8 * size + 64 + 64 + 8; ++bit) {
      LogEntry changed = entry;
      std::string bytes = entry.payload.bytes();
      if (bit < 64) {
        changed.index.value ^= std::uint64_t{1} << bit;
      } else if (bit < 128) {
        changed.term.value ^= std::uint64_t{1} << (bit - 64);
      } else if (bit < 136) {
        changed.kind = static_cast<EntryKind>(1u ^ (1u << (bit - 128)));
      } else {
        char& byte = bytes[(bit - 136) / 8];
        byte = static_cast<char>(byte ^ (1 << (bit % 8)));
      }
      changed.payload = Payload(std::move(bytes));
      ASSERT_FALSE(is_intact(changed)) << "bit " << bit << " of " << size << " bytes";
    }
  }
}

TEST(Checksum, ALeaderWithADamagedEntryStepsDownAndInfectsNobody) {
  Cluster c(3);
  c.elect(1);
  c.isolate(3);
  ASSERT_TRUE(c.propose(1, "left"));
  c.deliver();
  flip_bit(c[1].log().at(LogIndex{2}));
  c.heal();
  c.run(3_s);
  EXPECT_EQ(c[1].damaged(), LogIndex{2});
  EXPECT_EQ(c[1].role(), Role::follower);
  EXPECT_EQ(c[3].damaged_appends(), 1u);
  EXPECT_EQ(c.leader(), 2);
  EXPECT_EQ(c[3].log().at(LogIndex{2}).payload.bytes(), "left");
}

TEST(Checksum, DamageAtTheFollowerCostsOnlyARepetition) {
  Cluster c(3);
  c.elect(1);
  ASSERT_TRUE(c.propose(1, "left"));
  for (const Envelope& e : c.net()) {
    if (const auto* append = body<Append>(e)) flip_bit(append->entries.at(0));
  }
  c.run(1_s);
  EXPECT_TRUE(c[1].is_leader());
  for (const int n : {2, 3}) {
    EXPECT_EQ(c[n].damaged_appends(), 1u);
    EXPECT_EQ(c.site(n).applied.back().payload.bytes(), "left");
  }
}

TEST(Checksum, ADamagedEntryIsNeverHandedToTheStateMachine) {
  Cluster c(3);
  c.elect(1);
  ASSERT_TRUE(c[1].propose(
      c.now(), {{EntryKind::command, Payload("intact")}, {EntryKind::command, Payload("left")}}));
  const Output sent = c[1].take_output();
  c[1].persisted(c.now(), sent.write_no);
  flip_bit(c[1].log().at(LogIndex{3}));
  c[1].step(c.now(), SiteId{2}, {SiteId{1}, c[1].term(), AppendAnswer{true, LogIndex{3}, {}, {}}});
  ASSERT_EQ(c[1].commit(), LogIndex{3});
  EXPECT_EQ(c[1].take_output().committed.size(), 1u);
  EXPECT_EQ(c[1].damaged(), LogIndex{3});
  EXPECT_FALSE(c[1].has_output());
}

TEST(Checksum, AnEntryOfAnOlderLeaderGetsOneOnArrival) {
  Cluster c(3);
  c.elect(1);
  ASSERT_TRUE(c.propose(1, "x"));
  for (Envelope& e : c.net()) {
    if (auto* append = std::get_if<Append>(&e.message.body)) append->entries.at(0).checksum = 0;
  }
  c.deliver();
  EXPECT_EQ(c[2].log().at(LogIndex{2}).checksum, c[1].log().at(LogIndex{2}).checksum);
}

}  // namespace
}  // namespace vigie::replica
