// The level at which a federation is founded, and how older data rises.
#include <gtest/gtest.h>

#include "messages/codec/proposal_codec.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

bool are_all_at(Cluster& c, Level level) {
  return std::ranges::all_of(three_sites,
                             [&](SiteId site) { return c.host(site).room().level() == level; });
}

/// `site` appears to run a release that supports `level`.
void limit_to(Cluster& c, SiteId site, Level level) {
  c.on_delivery = [site, level](SiteId from, SiteId, codec::PeerFrame& frame) {
    if (from == site) frame.header.level = level;
  };
}

TEST(Levels, TheFirstDirectoryIsAppliedAtTheNewestLevel) {
  Cluster c({.change_founding = [](Directory& d) { d.keys.back().until = {6'000'000'000'000}; }});
  c.require([&] { return c.host(lyon).room().directory().version > 0; });
  EXPECT_EQ(c.host(lyon).room().level(), level_max);
  c.run(5_s);
  EXPECT_EQ(c.host(lyon).room().directory().version, 1u);
  EXPECT_TRUE(c.host(lyon).room().directory().keys.back().until) << "level 1 drops it";
}

TEST(Levels, TheFoundingWaitsWhileAFounderRunsAnOlderRelease) {
  Cluster c;
  c.on_delivery = [](SiteId, SiteId, codec::PeerFrame& frame) { frame.header.level = level_min; };
  c.run(15_s);
  for (SiteId site : three_sites) EXPECT_EQ(c.host(site).room().directory().version, 0u);
  c.on_delivery = {};
  EXPECT_TRUE(c.run_until([&] { return static_cast<bool>(c.leader()); }, 20_s));
}

TEST(Levels, TheNewestLevelWaitsForEveryMember) {
  Cluster c({.founding_level = level_min});
  c.on_delivery = [](SiteId, SiteId, codec::PeerFrame& frame) { frame.header.level = level_min; };
  c.elect();
  const SiteId older = c.follower();
  limit_to(c, older, level_min);
  c.run(10_s);
  EXPECT_TRUE(are_all_at(c, level_min));
  c.on_delivery = nullptr;
  c.require([&] { return are_all_at(c, level_max); });
  EXPECT_TRUE(c.agrees());
}

/// Three stopped centres, as the first release founded them.
struct OldData : Cluster {
  explicit OldData(const std::function<void(Directory&)>& change = [](Directory&) {}) {
    Proposal founding;
    Directory first = directory();
    first.version = 1;
    change(first);
    founding.command = ApplyDirectory{std::move(first)};
    const std::string payload =
        codec::make_entry_payload({now().utc.value}, codec::encode_proposal(founding));
    storage::WriteBatch batch;
    batch.hard = HardState{Term{1}, lyon};
    batch.entries = {{LogIndex{1}, Term{1}, EntryKind::command, Payload(payload)}};
    batch.values = {{"commit", "1"}};
    for (const SiteId site : three_sites) {
      kill(site);
      const storage::Identity identity{"test", std::to_string(site.value), {0, site.value}, {}};
      const auto journal = storage::open_memory(at(site).disk, storage::OpenMode::write, identity);
      EXPECT_TRUE(journal && (*journal)->write(batch));
    }
  }
};

TEST(Levels, OldDataRisesWithoutAnAbsentMemberAndOnlyThenServes) {
  OldData c;
  c.start(lyon);
  c.run(1_ms);
  ASSERT_EQ(c.host(lyon).room().directory().version, 1u);
  ASSERT_EQ(c.host(lyon).room().level(), Level{1});
  const auto early = c.local(lyon, one("EARLY"));
  c.start(bordeaux);
  c.require([&] { return !early->empty(); });
  EXPECT_EQ(early->front().code, Errc::ok);
  const auto& events = c.at(lyon).events;
  EXPECT_LT(std::ranges::find(events, EventKind::level_set, &Event::kind),
            std::ranges::find(events, EventKind::request_submitted, &Event::kind));
  c.run(10_s);
  EXPECT_EQ(c.host(bordeaux).room().level(), level_min);
  EXPECT_TRUE(c.host(bordeaux).is_in_service());
  c.start(marseille);
  c.require([&] { return are_all_at(c, level_max); });
  EXPECT_TRUE(c.agrees());
}

TEST(Levels, OnlyAnAdministratorCanActWhileOldDataCannotRise) {
  OldData c([](Directory& first) {  // no node's key is valid, so each SetLevel is refused
    for (Key& key : first.keys) key.revoked = static_cast<bool>(key.node);
  });
  for (const SiteId site : three_sites) c.start(site);
  c.run(5_s);
  const SiteId site = c.follower();
  ASSERT_EQ(c.host(site).room().level(), Level{1});
  EXPECT_FALSE(c.host(site).is_in_service());
  EXPECT_FALSE(Client(c, p_regulator, Role::regulator).attach(site));
  Client administrator(c, p_admin, Role::administrator);
  ASSERT_TRUE(administrator.attach(site));
  EXPECT_EQ(administrator.ask(ChangeSite{SiteChange::add, new_site(nantes)}).code, Errc::ok);
  EXPECT_EQ(administrator.ask(SetLevel{level_min}).code, Errc::ok);
  EXPECT_TRUE(c.run_until([&] { return c.host(site).is_in_service(); }));
}

TEST(Levels, APeerFromBeforeTheLastReleaseMakesNoQuorum) {
  OldData c;
  c.start(lyon);
  c.start(bordeaux);
  limit_to(c, bordeaux, Level{11});
  const auto order = c.local(lyon, one("A"));
  c.require([&] { return !order->empty(); }, 20_s);
  EXPECT_EQ(order->front().code, Errc::no_leader);
  EXPECT_FALSE(c.host(lyon).is_in_service());
  EXPECT_EQ(c.host(lyon).room().level(), Level{1});
}

}  // namespace
}  // namespace vigie::actors::test
