// Each centre tries every five minutes whether orders come through.
#include <gtest/gtest.h>

#include <map>
#include <set>

#include "messages/codec/proposal_codec.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

/// Whose canary it is; 0: it is none.
SiteId canary_of(const LogEntry& entry) {
  if (entry.kind != EntryKind::command) return {};
  const auto payload = codec::split_entry_payload(entry.payload.bytes());
  const auto proposal = payload ? codec::decode_proposal(payload->proposal) : payload.error();
  const auto* order = proposal ? std::get_if<Submit>(&proposal->command) : nullptr;
  const bool is_one = order && has(order->requests.front().flags, ExamFlag::canary);
  return is_one ? proposal->door : SiteId{};
}

TEST(Canary, EachCentreSendsOneEveryFiveMinutesAndNothingStaysOfIt) {
  Cluster c;
  std::map<SiteId, std::set<LogIndex>> seen;
  c.on_delivery = [&](SiteId, SiteId, codec::PeerFrame& frame) {
    for (const replica::Message& m : frame.raft) {
      const auto* append = std::get_if<replica::Append>(&m.body);
      if (!append) continue;
      for (const LogEntry& entry : append->entries) {
        if (const SiteId from = canary_of(entry)) seen[from].insert(entry.index);
      }
    }
  };
  c.elect();
  c.run(400_s);
  for (SiteId site : three_sites) EXPECT_EQ(seen[site].size(), 2u) << site.value;
  EXPECT_EQ(c.host(lyon).room().state().exams().size(), 0u);
  EXPECT_TRUE(c.agrees());
}

}  // namespace
}  // namespace vigie::actors::test
