// The level 9 commands that change one key or one address.
#include "actors/core/room/load_room.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/actors/core/room/large_directory.hpp"

namespace vigie::room::test {
namespace {

Actor& administrator_of(Night& night) { return night.actor(p_admin, Role::administrator, lyon); }

TEST(DirectoryEdits, AreUnknownCommandsBelowLevelNine) {
  Night night(three_centres(), Level{8});
  const Answer key = administrator_of(night).say(ChangeKey{added_key(1), p_anne, {}, {}});
  const Answer site = administrator_of(night).say(MoveSite{"lyon", "10.0.0.9:7401"});
  EXPECT_EQ(key.code, Errc::unknown_command);
  EXPECT_EQ(key.text, "63");
  EXPECT_EQ(site.code, Errc::unknown_command);
  EXPECT_EQ(site.text, "64");
  EXPECT_EQ(night.room.directory().version, 1u);
}

TEST(DirectoryEdits, AConfirmedKeyLogsInUntilItIsRevoked) {
  Night night;
  ChangeKey change{added_key(1), p_anne, {}, {}};
  ASSERT_EQ(administrator_of(night).say(change).code, Errc::ok);
  EXPECT_TRUE(night.out.directory_changed);
  ASSERT_EQ(administrator_of(night).say(change).code, Errc::ok);
  EXPECT_FALSE(night.out.directory_changed) << "a repetition changes nothing";
  EXPECT_EQ(night.room.directory().version, 2u);
  Proposal login;
  login.key = night.room.directory().key_with(added_key(1))->id;
  login.door = lyon;
  login.command = Attach{{77}, {1}, {}, Role::reader, bordeaux, "P1", AcceptMode::manual};
  EXPECT_EQ(night.apply(login).code, Errc::ok);
  change.revoke = true;
  ASSERT_EQ(administrator_of(night).say(change).code, Errc::ok);
  EXPECT_EQ(night.apply(login).code, Errc::unknown_key);
}

TEST(DirectoryEdits, ARefusedChangeLeavesTheDirectoryAsItWas) {
  Night night;
  const Directory before = night.room.directory();
  const ChangeKey backwards{added_key(1), p_anne, UtcTime{120'000}, UtcTime{60'000}};
  EXPECT_EQ(administrator_of(night).say(backwards).code, Errc::bad_value);
  EXPECT_EQ(administrator_of(night).say(MoveSite{"nice", "a:1"}).code, Errc::not_found);
  EXPECT_EQ(administrator_of(night).say(MoveSite{"lyon", ""}).code, Errc::bad_value);
  EXPECT_EQ(night.room.directory(), before);
}

TEST(DirectoryEdits, AMovedCentreChangesNothingButItsAddress) {
  Night night;
  Directory expected = night.room.directory();
  expected.version = 2;
  expected.sites[0].address = "[2001:db8::1]:7401";
  const MoveSite move{"lyon", expected.sites[0].address};
  EXPECT_EQ(administrator_of(night).say(move).code, Errc::ok);
  EXPECT_EQ(administrator_of(night).say(move).code, Errc::ok);
  EXPECT_EQ(administrator_of(night).say(MoveSite{"bordeaux", move.address}).code, Errc::bad_value);
  EXPECT_EQ(night.room.directory(), expected);
}

TEST(DirectoryEdits, ARotationCannotExceedTheKeyLimit) {
  Directory full = three_centres();
  for (std::uint32_t id = 50'000; full.keys.size() < limits::keys_count; ++id) {
    full.keys.push_back({{id}, {}, p_bruno, {}});
  }
  Night night(full);
  const RotateKey rotation{key_of(lyon), added_key(1), {}};
  EXPECT_EQ(administrator_of(night).say(rotation).code, Errc::limit_reached);
}

TEST(DirectoryEdits, ALargeDirectoryComesBackFromASnapshotWithItsIndex) {
  Directory national = three_centres();
  make_national(national);
  Night night(national);
  night.room.begin_snapshot();
  const auto loaded = load_room([&](std::uint32_t) -> Result<std::string> {
    return night.room.next_snapshot_piece(limits::snapshot_chunk_bytes);
  });
  ASSERT_TRUE(loaded) << loaded.error().what;
  EXPECT_EQ(loaded->digest(), night.room.digest());
  EXPECT_EQ(loaded->directory().index.keys_by_bytes.size(), national.keys.size());
}

}  // namespace
}  // namespace vigie::room::test
