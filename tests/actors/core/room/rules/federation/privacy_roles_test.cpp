// The roles, keys and directory rules of level 9 (D10, D18), and what a room below it does.
#include "messages/types/node/key_change.hpp"
#include "tests/actors/core/room/large_directory.hpp"
#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {
namespace {

Proposal login_with(KeyId key, PersonId person, Role role, SessionId session) {
  Proposal p;
  p.key = key;
  p.door = bordeaux;
  p.command = Attach{session, {1}, person, role, bordeaux, "P1", AcceptMode::manual};
  return p;
}

Directory with_administrator_at_bordeaux() {
  Directory d = three_centres();
  std::ranges::find(d.people, p_admin, &Person::id)->site = bordeaux;
  return d;
}

Directory next_directory(const Night& night) {
  Directory d = night.room.directory();
  ++d.version;
  return d;
}

TEST(Concentrator, CarriesNoAdministratorAuditorOrBoard) {
  Night night(with_privacy(with_administrator_at_bordeaux()));
  for (const auto& [person, role] :
       {std::pair{p_admin, Role::administrator}, std::pair{p_auditor, Role::auditor},
        std::pair{p_board, Role::board}}) {
    const Answer answer = night.apply(login_with(key_of(p_hub), person, role, {person.value}));
    EXPECT_EQ(answer.code, Errc::unauthorised) << name_of(role);
    EXPECT_EQ(answer.reason.why, Why::role_not_carried);
    EXPECT_EQ(night.apply(login_with(key_of(person), {}, role, {person.value})).code, Errc::ok);
  }
  EXPECT_EQ(night.apply(login_with(key_of(p_hub), p_anne, Role::reader, {77})).code, Errc::ok);
}

TEST(Concentrator, LosesTheAdministratorsSessionWhenTheLevelRises) {
  Night night(with_administrator_at_bordeaux(), Level{8});
  Proposal p = login_with(key_of(p_hub), p_admin, Role::administrator, {77});
  ASSERT_EQ(night.apply(p).code, Errc::ok) << "level 8 is frozen";
  p.session = {77};
  p.incarnation = {1};
  p.request = {1};
  p.command = SetLevel{Level{9}};
  ASSERT_EQ(night.apply(p).code, Errc::ok);
  p.request = {2};
  p.command = ChangeKey{added_key(1), p_admin, {}, {}};
  EXPECT_EQ(night.apply(p).code, Errc::unauthorised);
}

struct LimitedKey : ::testing::Test {
  LimitedKey() {
    Directory d = next_directory(night);
    std::ranges::find(d.people, p_admin, &Person::id)->roles.add(Role::observer);
    EXPECT_EQ(administrator().say(ApplyDirectory{d}).code, Errc::ok);
    EXPECT_EQ(confirm(1, Role::observer), Errc::ok);
  }
  Errc confirm(std::uint32_t number, Role role) {
    return administrator()
        .say(ChangeKey{added_key(number), p_admin, {}, {}, false, false, role})
        .code;
  }
  const Key& key(std::uint32_t number) {
    return *night.room.directory().key_with(added_key(number));
  }
  Actor& administrator() { return night.actor(p_admin, Role::administrator, lyon); }

  Night night;
};

TEST_F(LimitedKey, ActsInItsRoleOnlyAndSoDoesItsSuccessor) {
  const Answer refused = night.apply(login_with(key(1).id, {}, Role::administrator, {77}));
  EXPECT_EQ(refused.code, Errc::unauthorised);
  EXPECT_EQ(refused.text, "this key is limited to the role observer");
  Proposal p = login_with(key(1).id, {}, Role::observer, {77});
  ASSERT_EQ(night.apply(p).code, Errc::ok);
  p.session = {77};
  p.incarnation = {1};
  p.request = {1};
  p.command = RotateKey{{}, added_key(2), UtcTime{1'800'000'000'000}};
  ASSERT_EQ(night.apply(p).code, Errc::ok);
  EXPECT_EQ(key(2).role, Role::observer);
}

TEST_F(LimitedKey, IsNotWidenedByConfirmingItAgain) {
  EXPECT_EQ(confirm(1, Role::none), Errc::ok);
  EXPECT_EQ(confirm(1, Role::administrator), Errc::bad_value);
  EXPECT_EQ(key(1).role, Role::observer);
  EXPECT_EQ(confirm(2, Role::reader), Errc::bad_value) << "not a role of that person";
}

TEST_F(LimitedKey, EndsTheRightsOfASessionInAnotherRole) {
  Directory d = next_directory(night);
  std::ranges::find(d.keys, key_of(p_admin), &Key::id)->role = Role::observer;
  EXPECT_FALSE(has_administrator(d, {}));
  EXPECT_EQ(administrator().say(ApplyDirectory{d}).reason.why, Why::last_administrator);
  d.keys.push_back({{9999}, {9, 9, 9}, p_admin, {}});
  ASSERT_EQ(administrator().say(ApplyDirectory{d}).code, Errc::ok);
  EXPECT_EQ(confirm(2, Role::none), Errc::unauthorised);
}

TEST_F(LimitedKey, AndTheRulesSurviveASnapshotAndADirectoryFromAnOlderClient) {
  Directory d = next_directory(night);
  d.rules.need_to_know = d.rules.second_factor = true;
  d.rules.keep_closed = 30;
  ASSERT_EQ(administrator().say(ApplyDirectory{d}).code, Errc::ok);
  const auto loaded = through_snapshot(night.room);
  ASSERT_TRUE(loaded) << loaded.error().what;
  EXPECT_TRUE(loaded->directory() == night.room.directory());
  const Directory whole = next_directory(night);
  Directory older = whole;
  drop_level_9_fields(older);
  ASSERT_EQ(administrator().say(ApplyDirectory{older, true}).code, Errc::ok);
  EXPECT_TRUE(night.room.directory() == whole);
  ++older.version;
  ASSERT_EQ(administrator().say(ApplyDirectory{older, false}).code, Errc::ok);
  EXPECT_FALSE(needs_level_9(night.room.directory()));
}

TEST(PrivacyLevel, AFirstDirectoryThatNeedsItStartsThere) {
  Directory d = with_privacy();
  d.keys.back().until = {1'800'000'000'000};
  Room room;
  Effects out;
  Proposal founding;
  founding.command = ApplyDirectory{d};
  ASSERT_EQ(room.apply({1}, FedTime{begin.value}, founding, out).code, Errc::ok);
  EXPECT_EQ(room.level(), Level{9});
  ASSERT_TRUE(d.normalise());
  EXPECT_TRUE(room.directory() == d);
  const auto loaded = through_snapshot(room);
  ASSERT_TRUE(loaded) << loaded.error().what;
  EXPECT_TRUE(loaded->directory() == d);
}

// An older node decodes neither the new fields nor the new roles in an attach.
TEST(PrivacyLevel, BelowItTheRoomDoesWhatAnOlderNodeDoes) {
  Night newer(three_centres(), Level{8}), older(three_centres(), Level{8});
  Directory d = with_privacy(next_directory(newer));
  d.rules.need_to_know = true;
  d.keys.back().role = Role::board;
  ASSERT_EQ(newer.node(lyon, ApplyDirectory{d}).code, Errc::ok);
  drop_level_9_fields(d);
  ASSERT_EQ(older.node(lyon, ApplyDirectory{d}).code, Errc::ok);
  EXPECT_EQ(newer.apply(login_with(key_of(p_auditor), {}, Role::auditor, {7})).code,
            older.apply(login_with(key_of(p_auditor), {}, Role::none, {7})).code);
  for (const Command& command : {Command{WitnessAudit{lyon}}, Command{Forget{{1}, 90}},
                                 Command{StoreAccount{added_key(1), {}, "x"}}}) {
    const UnknownCommand unknown{static_cast<std::uint16_t>(command.index())};
    EXPECT_EQ(newer.node(lyon, command).text, older.node(lyon, unknown).text);
  }
  EXPECT_EQ(newer.room.digest(), older.room.digest());
  EXPECT_EQ(first_snapshot_chunk(newer.room).at(8), 7) << "the format";
}

TEST(AuditWitness, IsTakenFromItsOwnCentreAndChangesNothing) {
  Night witnessed, idle;
  EXPECT_EQ(witnessed.node(lyon, WitnessAudit{lyon, 5}).code, Errc::ok);
  EXPECT_EQ(witnessed.node(lyon, WitnessAudit{bordeaux, 5}).code, Errc::unauthorised);
  idle.tick(), idle.tick();
  EXPECT_EQ(witnessed.room.digest(), idle.room.digest());
}

}  // namespace
}  // namespace vigie::room::test
