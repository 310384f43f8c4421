// What a lone survivor's log gets: every node that applies it later makes the same of it.
#include "nodes/vigie/journal/single_node_recovery.hpp"

#include <gtest/gtest.h>

#include <random>

#include "actors/core/replica/members.hpp"
#include "actors/core/room/room.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/vigie/journal/centre_keys.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::cli {
namespace {

using room::test::lyon, room::test::bordeaux, room::test::marseille;

constexpr UtcTime recovery_time{1'800'000'000'000};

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
    const auto batch = survivor.go_on({}, 0xffa1b2c3, recovery_time, std::nullopt);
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
  const auto batch = survivor.go_on(Generation{3u << 24}, 1, recovery_time, key);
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
  const auto batch = SingleNodeRecovery(restored, founded(level_max), {9})
                         .go_on({}, 1, recovery_time, std::nullopt);
  ASSERT_TRUE(batch) << batch.error().what;
  EXPECT_EQ(*batch->hard, (HardState{{10}, lyon}));
  EXPECT_EQ(batch->entries.front().term, Term{10});
}

TEST(SingleNodeRecovery, OfNoCentreOfTheFederationIsRefused) {
  SingleNodeRecovery survivor(folder_of("nantes"), founded(level_max), {});
  EXPECT_EQ(survivor.go_on({}, 1, recovery_time, std::nullopt).error().code, Errc::not_found);
}

TEST(SingleNodeRecovery, ReplacesTheKeyOfACentreThatIsAlreadyTheLastVoter) {
  const auto first = SingleNodeRecovery(folder_of("lyon"), founded(level_max), {})
                         .go_on({}, 1, recovery_time, std::nullopt);
  room::Room room = founded(level_max);
  apply_all(room, first->entries);
  SingleNodeRecovery again(folder_of("lyon"), std::move(room), {});
  const PublicKey key{7, 7};
  const auto batch = again.go_on({}, 2, recovery_time, key);
  ASSERT_TRUE(batch) << batch.error().what;
  EXPECT_EQ(again.directory().node_keys(lyon), std::vector{key});
  EXPECT_EQ(again.directory().site(lyon)->membership, Membership::voter);
  EXPECT_EQ(again.directory().site(bordeaux)->membership, Membership::learner);
}

/// The exam that Marseille creates first after the same backup is recovered at `now`.
ExamId first_exam_after_recovery(Level level, UtcTime now) {
  const auto batch =
      SingleNodeRecovery(folder_of("lyon"), founded(level), {}).go_on({}, 1, now, std::nullopt);
  room::test::Night night;
  night.room = founded(level);
  apply_all(night.room, batch->entries);
  return night.submit("A1");
}

TEST(SingleNodeRecovery, ContinuesExamNumbersPastAnEarlierRestoreOfTheSameBackup) {
  for (const Level level : {Level{2}, Level{8}, level_max}) {
    const ExamId first = first_exam_after_recovery(level, recovery_time);
    const ExamId second = first_exam_after_recovery(level, recovery_time + 60_s);
    EXPECT_GT(sequence_of(first), 1'000'000'000u) << "past the original federation's numbers";
    EXPECT_EQ(sequence_of(second) - sequence_of(first), 60 * exam_numbers_per_second);
    const Directory directory = room::test::three_centres();
    EXPECT_EQ(*parse_exam_number(directory, exam_number(directory, second)), second);
  }
}

TEST(ExamNumberSkip, NoSequenceOfBackupsAndRecoveriesRepeatsANumber) {
  struct Backup {
    std::uint64_t highest;
    UtcTime at;
  };
  std::minstd_rand random(1);
  UtcTime now = recovery_time;
  std::vector<Backup> backups{{0, now}};
  std::uint64_t ever_issued = 0;
  for (int recovery = 0; recovery < 2000; ++recovery) {
    const Backup restored = backups[random() % backups.size()];
    const std::uint64_t skipped = last_skipped_sequence(restored.highest, restored.at, now);
    ASSERT_GE(skipped, ever_issued) << recovery;
    backups.push_back({skipped, restored.at});  // made before the node has started
    const std::uint64_t seconds = 1 + random() % 600;
    ever_issued = skipped + random() % (seconds * exam_numbers_per_second);
    now = now + 1_s * static_cast<std::int64_t>(seconds);
    backups.push_back({ever_issued, now});
  }
}

TEST(ExamNumberSkip, StillMovesForwardWhenAClockIsWrong) {
  const std::uint64_t today = last_skipped_sequence(5, recovery_time, recovery_time);
  EXPECT_TRUE(is_clock_behind(recovery_time, UtcTime{1000}));
  EXPECT_FALSE(is_clock_behind(recovery_time + 1_s, recovery_time));
  EXPECT_GT(last_skipped_sequence(5, recovery_time, UtcTime{1000}), today);
  EXPECT_GE(last_skipped_sequence(2 * today, recovery_time, recovery_time + 1_h),
            2 * today + 3600 * exam_numbers_per_second);
}

TEST(ExamNumberSkip, HasNumbersLeftUntil2059WhateverTimeTheJournalHas) {
  constexpr UtcTime year_2059{2'808'604'800'000};
  constexpr UtcTime year_2100{4'102'444'800'000};
  for (UtcTime now = recovery_time; now < year_2059; now = now + 24_h * 100) {
    for (const UtcTime journal_time : {UtcTime{1000}, now - 24_h * 90, now, now + 1_h, year_2100}) {
      const std::uint64_t first = last_skipped_sequence(5, journal_time, now);
      const std::uint64_t second = last_skipped_sequence(first, journal_time, now);
      ASSERT_GT(second, first) << now.value << ' ' << journal_time.value;
      ASSERT_LE(second, skipped_sequence_max) << now.value << ' ' << journal_time.value;
    }
  }
}

/// Lyon's key {1} was replaced by {2}; Bordeaux has {3}.
Directory after_a_rotation() {
  Directory directory = room::test::three_centres();
  directory.keys = {{{1}, PublicKey{1}, {}, lyon, false, true},
                    {{2}, PublicKey{2}, {}, lyon},
                    {{3}, PublicKey{3}, {}, bordeaux}};
  return directory;
}

Result<RecoveryKeys> keys_checked(std::uint8_t own, std::uint8_t peer,
                                  std::optional<PublicKey> wanted = std::nullopt) {
  const LocalKeys local{{{"lyon", {own}}, {"bordeaux", {peer}}}, "node.key", wanted};
  return check_recovery_keys(after_a_rotation(), "lyon", local);
}

TEST(RecoveryKeys, ARevokedOrForeignNodeKeyIsRefused) {
  for (const auto& checked :
       {keys_checked(1, 3), keys_checked(3, 3), keys_checked(2, 3, PublicKey{1})}) {
    ASSERT_FALSE(checked);
    EXPECT_EQ(checked.error().code, Errc::bad_configuration);
    EXPECT_NE(checked.error().what.find("vigie key new"), std::string::npos);
  }
}

TEST(RecoveryKeys, AKeyThatIsNewerThanTheJournalIsRegistered) {
  EXPECT_EQ(keys_checked(2, 3)->new_key, std::nullopt);
  EXPECT_TRUE(keys_checked(2, 3)->warnings.empty());
  EXPECT_EQ(keys_checked(9, 3)->new_key, PublicKey{9});
  EXPECT_EQ(keys_checked(9, 3)->warnings.size(), 1u);
}

TEST(RecoveryKeys, APeerKeyThatDiffersAndMissingSettingsGiveAWarning) {
  EXPECT_NE(keys_checked(2, 8)->warnings.at(0).find("for bordeaux"), std::string::npos);
  const auto unchecked = check_recovery_keys(after_a_rotation(), "lyon", {});
  EXPECT_NE(unchecked->warnings.at(0).find("--for"), std::string::npos);
}

}  // namespace
}  // namespace vigie::cli
