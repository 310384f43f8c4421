#include "messages/types/node/key_change.hpp"

#include <gtest/gtest.h>

namespace vigie {
namespace {

constexpr PersonId anna{5}, bruno{6};
constexpr UtcTime day{1'767'225'600'000};

Directory directory() {
  Directory d;
  d.keys = {{{3}, PublicKey{3}, {}, {1}}, {{9}, PublicKey{9}, bruno, {}, false, true}};
  return d;
}

TEST(KeyChange, ANewKeyHasTheNextIdAndItsDates) {
  Directory d = directory();
  const auto id = confirm_key(d, {PublicKey{7}, anna, day, day + 24_h, true});
  ASSERT_TRUE(id);
  EXPECT_EQ(*id, KeyId{10}) << "revoked ones keep theirs";
  const Key expected{{10}, PublicKey{7}, anna, {}, true, false, day, day + 24_h};
  EXPECT_EQ(d.keys.back(), expected);
}

TEST(KeyChange, TheSameKeyAgainChangesItsDatesOnly) {
  Directory d = directory();
  ASSERT_TRUE(confirm_key(d, {PublicKey{7}, anna, day, day + 24_h}));
  const Directory before = d;
  EXPECT_EQ(*confirm_key(d, {PublicKey{7}, anna, {}, day + 24_h}), KeyId{10});
  EXPECT_EQ(d, before);
  EXPECT_EQ(*confirm_key(d, {PublicKey{7}, anna, {}, day + 48_h}), KeyId{10});
  EXPECT_EQ(d.keys.back().from, day);
  EXPECT_EQ(d.keys.back().until, day + 48_h);
  EXPECT_EQ(d.keys.size(), 3u);
}

TEST(KeyChange, WhatIsRevokedOrAnothersIsRefused) {
  Directory d = directory();
  EXPECT_FALSE(confirm_key(d, {PublicKey{9}, bruno, {}, day})) << "it stays revoked";
  EXPECT_FALSE(confirm_key(d, {PublicKey{3}, anna, {}, day})) << "a centre's";
  ASSERT_TRUE(confirm_key(d, {PublicKey{7}, anna, {}, day}));
  EXPECT_FALSE(confirm_key(d, {PublicKey{7}, bruno, {}, day}));
  EXPECT_FALSE(confirm_key(d, {PublicKey{7}, anna, {}, day, true})) << "no concentrator's";
  EXPECT_EQ(d.keys.size(), 3u);
}

TEST(KeyChange, ARevokedKeyStaysListed) {
  Directory d = directory();
  ASSERT_TRUE(confirm_key(d, {PublicKey{7}, anna, {}, day}));
  ASSERT_TRUE(revoke_key(d, {10}));
  EXPECT_TRUE(d.keys.back().revoked);
  EXPECT_EQ(d.keys.size(), 3u);
  EXPECT_EQ(revoke_key(d, {3}).error().code, Errc::bad_value) << "a centre's";
  EXPECT_EQ(revoke_key(d, {77}).error().code, Errc::not_found);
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

TEST(Rotation, ACentreHasTwoKeysUntilOneIsSaidToBeOver) {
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
