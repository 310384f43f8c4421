// What a lone survivor's log gets: every node that applies it later makes the same of it.
#include "nodes/vigie/journal/single_node_recovery.hpp"

#include <gtest/gtest.h>

#include "actors/core/replica/members.hpp"
#include "actors/core/room/room.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::cli {
namespace {

using room::test::lyon, room::test::bordeaux, room::test::marseille;

/// Three centres, at `level`, after two entries.
room::Room founded(Level level) {
  room::Room room;
  room::Effects effects;
  Proposal proposal;
  proposal.key = room::test::key_of(lyon);
  proposal.door = lyon;
  proposal.command = ApplyDirectory{room::test::three_centres()};
  EXPECT_EQ(room.apply({1}, {1000}, proposal, effects).code, Errc::ok);
  proposal.command = SetLevel{level};
  EXPECT_EQ(room.apply({2}, {1000}, proposal, effects).code, Errc::ok);
  return room;
}

storage::Recovered folder_of(const std::string& site) {
  storage::Recovered found;
  found.identity = {"test", site, {1, 2}, {5}};
  found.hard = {{7}, bordeaux};
  found.first_index = {1};
  found.last_index = {2};
  return found;
}

/// Applies what was planned, as the node does that reads it in its log.
void apply_all(room::Room& room, const std::vector<LogEntry>& entries) {
  for (const LogEntry& entry : entries) {
    EXPECT_EQ(entry.index, next(room.applied()));
    EXPECT_EQ(entry.term, Term{8}) << "a new one";
    if (entry.kind == EntryKind::configuration) {
      room.apply_members(entry.index, *replica::decode_members(entry.payload.bytes()));
      continue;
    }
    const auto payload = codec::split_entry_payload(entry.payload.bytes());
    room::Effects effects;
    const auto proposal = codec::decode_proposal(payload->proposal);
    EXPECT_EQ(room.apply(entry.index, payload->at, *proposal, effects).code, Errc::ok);
  }
}

Membership membership(const room::Room& room, SiteId site) {
  return room.directory().site(site)->membership;
}

TEST(SingleNodeRecovery, IsTheOnlyMemberOfTheNextGenerationAndTheOthersHaveNoVote) {
  for (const Level level : {Level{2}, Level{5}, level_max}) {
    SingleNodeRecovery survivor(folder_of("lyon"), founded(level), {});
    const auto batch = survivor.go_on({}, 0xffa1b2c3, std::nullopt);
    ASSERT_TRUE(batch) << batch.error().what;
    EXPECT_EQ(to_text(*batch->generation), "1-a1b2c3");
    EXPECT_EQ(*batch->hard, (HardState{{8}, lyon}));
    room::Room room = founded(level);
    apply_all(room, batch->entries);
    EXPECT_EQ(room.state().scalars().members, (std::vector<Member>{{lyon, true, 0, 0}}));
    EXPECT_EQ(membership(room, lyon), Membership::founding);
    EXPECT_EQ(membership(room, bordeaux), Membership::learner);
    EXPECT_EQ(membership(room, marseille), Membership::learner);
    EXPECT_EQ(room.directory().site(bordeaux)->generation, 1) << "its old life is over";
  }
}

TEST(SingleNodeRecovery, MayHaveANewKeyAndMayHaveHadNoVote) {
  PublicKey key{};
  key[0] = 7;
  SingleNodeRecovery survivor(folder_of("marseille"), founded(level_max), {});
  const auto batch = survivor.go_on(Generation{3u << 24}, 1, key);
  ASSERT_TRUE(batch) << batch.error().what;
  EXPECT_EQ(to_text(*batch->generation), "4-000001") << "after the newest that it knows";
  room::Room room = founded(level_max);
  apply_all(room, batch->entries);
  EXPECT_EQ(room.state().scalars().members, (std::vector<Member>{{marseille, true, 0, 1}}));
  EXPECT_EQ(membership(room, marseille), Membership::voter);
  EXPECT_EQ(room.directory().site(marseille)->node_key, key);
  EXPECT_EQ(other_centres(room.directory(), "marseille"),
            (std::vector<std::string>{"lyon", "bordeaux"}));
}

TEST(SingleNodeRecovery, GoesOnAfterTheLastEntryWhereNothingElseTellsTheTerm) {
  storage::Recovered restored = folder_of("lyon");
  restored.hard = {};
  const auto batch =
      SingleNodeRecovery(restored, founded(level_max), {9}).go_on({}, 1, std::nullopt);
  ASSERT_TRUE(batch) << batch.error().what;
  EXPECT_EQ(*batch->hard, (HardState{{10}, lyon}));
  EXPECT_EQ(batch->entries.front().term, Term{10});
}

TEST(SingleNodeRecovery, OfNoCentreOfTheFederationIsRefused) {
  SingleNodeRecovery survivor(folder_of("nantes"), founded(level_max), {});
  EXPECT_EQ(survivor.go_on({}, 1, std::nullopt).error().code, Errc::not_found);
}

}  // namespace
}  // namespace vigie::cli
