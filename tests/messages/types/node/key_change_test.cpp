#include "messages/types/node/key_change.hpp"

#include <gtest/gtest.h>

#include "messages/types/base/limits.hpp"

namespace vigie {
namespace {

constexpr PersonId anna{5}, bruno{6};
constexpr UtcTime day{1'767'225'600'000};

Directory directory() {
  Directory d;
  d.keys = {{{3}, PublicKey{3}, {}, {1}}, {{9}, PublicKey{9}, bruno, {}, false, true}};
  return d;
}

/// Anna is the administrator; her key has id 4.
Directory with_people() {
  Directory d = directory();
  d.sites.resize(1);
  d.sites[0].id = {1};
  d.sites[0].code = "LYS";
  d.people.resize(2);
  d.people[0].id = anna;
  d.people[0].roles.add(Role::administrator);
  d.people[1].id = bruno;
  d.keys.push_back({{4}, PublicKey{4}, anna, {}});
  EXPECT_TRUE(d.normalise());
  return d;
}

ChangeKey revocation(PublicKey key) { return {key, {}, {}, {}, false, true}; }

Errc refusal_of(Directory d, const ChangeKey& change) {
  const auto id = change_key(d, change, day);
  return id ? Errc::ok : id.error().code;
}

TEST(KeyChange, ANewKeyHasTheNextIdAndItsDates) {
  Directory d = with_people();
  const auto id = change_key(d, {PublicKey{7}, anna, day, day + 24_h, true}, day);
  ASSERT_TRUE(id);
  EXPECT_EQ(*id, KeyId{10}) << "revoked ones keep theirs";
  const Key expected{{10}, PublicKey{7}, anna, {}, true, false, day, day + 24_h};
  EXPECT_EQ(d.keys.back(), expected);
  EXPECT_EQ(d.version, 1u);
}

TEST(KeyChange, TheSameKeyAgainChangesItsDatesOnly) {
  Directory d = with_people();
  ASSERT_TRUE(change_key(d, {PublicKey{7}, anna, day, day + 24_h}, day));
  const Directory before = d;
  EXPECT_EQ(*change_key(d, {PublicKey{7}, anna, {}, day + 24_h}, day), KeyId{10});
  EXPECT_EQ(d, before);
  EXPECT_EQ(*change_key(d, {PublicKey{7}, anna, {}, day + 48_h}, day), KeyId{10});
  EXPECT_EQ(d.keys.back().from, day);
  EXPECT_EQ(d.keys.back().until, day + 48_h);
  EXPECT_EQ(d.keys.size(), before.keys.size());
  EXPECT_EQ(d.version, before.version + 1);
}

TEST(KeyChange, WhatIsRevokedOrAnothersIsRefused) {
  Directory d = with_people();
  EXPECT_EQ(refusal_of(d, {PublicKey{9}, bruno, {}, day}), Errc::bad_value) << "it stays revoked";
  EXPECT_EQ(refusal_of(d, {PublicKey{3}, anna, {}, day}), Errc::bad_value) << "a centre's";
  ASSERT_TRUE(change_key(d, {PublicKey{7}, anna, {}, day}, day));
  EXPECT_EQ(refusal_of(d, {PublicKey{7}, bruno, {}, day}), Errc::bad_value);
  EXPECT_EQ(refusal_of(d, {PublicKey{7}, anna, {}, day, true}), Errc::bad_value);
}

TEST(KeyChange, BadValuesAreRefused) {
  const Directory d = with_people();
  EXPECT_EQ(refusal_of(d, {PublicKey{7}, {99}, {}, day}), Errc::unknown_person);
  EXPECT_EQ(refusal_of(d, {PublicKey{}, bruno, {}, day}), Errc::bad_value);
  EXPECT_EQ(refusal_of(d, {PublicKey{7}, bruno, day, day}), Errc::bad_value);
  EXPECT_EQ(refusal_of(d, {PublicKey{7}, bruno, {}, day + 1_s}), Errc::bad_value);
}

TEST(KeyChange, ARevokedKeyStaysListed) {
  Directory d = with_people();
  ASSERT_TRUE(change_key(d, {PublicKey{7}, anna, {}, day}, day));
  EXPECT_EQ(*change_key(d, revocation(PublicKey{7}), day), KeyId{10});
  EXPECT_TRUE(d.keys.back().revoked);
  EXPECT_EQ(d.keys.size(), 4u);
  EXPECT_EQ(refusal_of(d, revocation(PublicKey{3})), Errc::bad_value) << "a centre's";
  EXPECT_EQ(refusal_of(d, revocation(PublicKey{77})), Errc::not_found);
}

TEST(KeyChange, TheLastLastingAdministratorKeyIsNeitherRevokedNorDated) {
  Directory d = with_people();
  EXPECT_EQ(refusal_of(d, revocation(PublicKey{4})), Errc::bad_value);
  EXPECT_EQ(refusal_of(d, {PublicKey{4}, anna, {}, day + 24_h}), Errc::bad_value);
  ASSERT_TRUE(change_key(d, {PublicKey{7}, anna, {}, {}}, day));
  EXPECT_EQ(refusal_of(d, revocation(PublicKey{4})), Errc::ok);
}

TEST(KeyChange, AFullDirectoryTakesNoNewKeyButStillRevokes) {
  Directory d = with_people();
  for (std::uint32_t id = 100; d.keys.size() < limits::keys_count; ++id) {
    d.keys.push_back({{id}, PublicKey{1}, bruno, {}});
  }
  EXPECT_EQ(refusal_of(d, {PublicKey{7}, bruno, {}, day}), Errc::limit_reached);
  EXPECT_EQ(refusal_of(d, revocation(PublicKey{1})), Errc::ok);
}

Directory with_a_centre() {
  Directory d = directory();
  Site site;
  site.id = {1};
  site.name = "lyon";
  site.node_key = PublicKey{3};
  d.sites = {site};
  d.keys.push_back({{10}, PublicKey{10}, anna, {}, true, false, {}, day + 48_h});
  return d;
}

TEST(Rotation, APersonsNextKeyHasTheOldOnesEndAndTheOldOneEndsSooner) {
  Directory d = with_a_centre();
  const auto id = rotate_key(d, {{10}, PublicKey{7}, day + 24_h}, day + 5_s);
  ASSERT_TRUE(id) << id.error().what;
  const Key expected{{11}, PublicKey{7}, anna, {}, true, false, day, day + 48_h};
  EXPECT_EQ(*d.key(*id), expected);
  EXPECT_EQ(d.key({10})->until, day + 24_h);
  const Directory before = d;
  EXPECT_EQ(*rotate_key(d, {{10}, PublicKey{7}, day + 12_h}, day), *id) << "said twice";
  EXPECT_EQ(d, before);
  ASSERT_TRUE(rotate_key(d, {*id, PublicKey{8}, day + 72_h}, day));
  EXPECT_EQ(d.key(*id)->until, day + 48_h) << "no key lives longer for it";
}

TEST(Rotation, ACentreHasTwoKeysUntilOneIsRetired) {
  Directory d = with_a_centre();
  EXPECT_FALSE(rotate_key(d, {{3}, {}, {}}, day)) << "its only one";
  const auto fresh = rotate_key(d, {{3}, PublicKey{7}, {}}, day);
  ASSERT_TRUE(fresh) << fresh.error().what;
  EXPECT_EQ(d.node_keys({1}), (std::vector{PublicKey{3}, PublicKey{7}}));
  EXPECT_EQ(d.sites[0].node_key, PublicKey{3}) << "as those know it who know one only";
  EXPECT_FALSE(rotate_key(d, {{3}, PublicKey{8}, {}}, day)) << "a third";
  ASSERT_TRUE(rotate_key(d, {{3}, {}, {}}, day));
  EXPECT_EQ(d.node_keys({1}), std::vector{PublicKey{7}});
  EXPECT_EQ(d.sites[0].node_key, PublicKey{7});
  EXPECT_FALSE(rotate_key(d, {*fresh, {}, {}}, day)) << "the one that is left";
}

TEST(Rotation, WhatIsOverOrAnothersTakesNoPlace) {
  const Directory before = with_a_centre();
  Directory d = before;
  EXPECT_FALSE(rotate_key(d, {{9}, PublicKey{7}, day}, day)) << "revoked";
  EXPECT_FALSE(rotate_key(d, {{10}, PublicKey{7}, day + 96_h}, day + 48_h)) << "has ended";
  EXPECT_FALSE(rotate_key(d, {{10}, PublicKey{3}, day + 24_h}, day)) << "a centre's";
  EXPECT_FALSE(rotate_key(d, {{10}, PublicKey{9}, day + 24_h}, day)) << "revoked, of another";
  EXPECT_FALSE(rotate_key(d, {{10}, PublicKey{10}, day + 24_h}, day)) << "itself";
  EXPECT_FALSE(rotate_key(d, {{10}, PublicKey{7}, {}}, day)) << "both for ever";
  EXPECT_FALSE(rotate_key(d, {{10}, {}, {}}, day)) << "a person's, without another";
  EXPECT_EQ(rotate_key(d, {{77}, PublicKey{7}, day}, day).error().code, Errc::not_found);
  EXPECT_EQ(d, before);
}

TEST(EndingKeys, AreTheLastOfEachPerson) {
  Directory d = with_a_centre();
  const auto ending = [&](UtcTime now) {
    std::vector<std::uint32_t> ids;
    for (const Key* key : d.ending_keys(now)) ids.push_back(key->id.value);
    return ids;
  };
  EXPECT_EQ(ending(day), std::vector{10u});
  EXPECT_EQ(ending(day + 48_h), std::vector<std::uint32_t>{}) << "over";
  d.keys.push_back({{11}, PublicKey{11}, anna, {}, true, false, day, day + 72_h});
  EXPECT_EQ(ending(day), std::vector{11u}) << "who has the next one needs none";
  d.keys.push_back({{12}, PublicKey{12}, anna, {}, true});
  EXPECT_EQ(ending(day), std::vector<std::uint32_t>{});
}

}  // namespace
}  // namespace vigie
