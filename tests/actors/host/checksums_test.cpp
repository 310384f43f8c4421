// Commands that change in a node's memory never reach a waiting room.
#include <gtest/gtest.h>

#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

/// "sealed A" becomes "sealed B": the command stays well-formed.
std::string damaged(std::string bytes) {
  if (const auto at = bytes.find("sealed A"); at != std::string::npos) bytes[at + 7] = 'B';
  return bytes;
}

void expect_intact_everywhere(Cluster& c) {
  ASSERT_TRUE(c.agrees());
  for (const SiteId site : three_sites) {
    const auto& exams = c.host(site).room().state().exams();
    ASSERT_EQ(exams.size(), 1u);
    for (const auto& [id, slot] : exams.slots()) EXPECT_EQ(slot.record.request.sealed, "sealed A");
  }
}

TEST(Checksums, TheLeaderRefusesAProposalThatChangedOnItsWay) {
  Cluster c;
  c.elect();
  int changed = 0;
  c.on_delivery = [&](SiteId, SiteId, codec::PeerFrame& frame) {
    for (std::string& proposal : frame.proposals) {
      if (changed++ == 0) proposal = damaged(proposal);
    }
  };
  c.run(1_s);
  const auto answers = c.local(c.follower(), one("A"));
  c.require([&] { return !answers->empty(); });
  EXPECT_EQ(changed, 2);
  expect_intact_everywhere(c);
}

TEST(Checksums, ALeaderWithADamagedEntryRestartsFromItsJournal) {
  Cluster c;
  c.elect();
  const SiteId leader = c.leader(), behind = c.follower();
  c.kill(behind);
  const auto answers = c.local(leader, one("A"));
  c.require([&] { return !answers->empty(); });
  auto& entry = const_cast<LogEntry&>(c.host(leader).replica().log().at(answers->front().index));
  entry.payload = Payload(damaged(entry.payload.bytes()));
  c.start(behind);
  ASSERT_TRUE(c.run_until([&] { return !c.at(leader).is_up(); }));
  EXPECT_EQ(c.at(leader).left_with, 75);
  c.start(leader);
  c.elect();
  expect_intact_everywhere(c);
}

}  // namespace
}  // namespace vigie::actors::test
