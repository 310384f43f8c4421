#include "actors/host/clients/subscriptions.hpp"

#include <gtest/gtest.h>

#include "messages/types/base/limits.hpp"
#include "tests/actors/host/part_rig.hpp"

namespace vigie::actors::test {
namespace {

constexpr Subscribe all_events{1, Desk::all, {}, {}};

TEST(Subscriptions, ALoopWaitsForItsBudgetAndDelaysNoOtherKey) {
  PartRig rig;
  Subscriptions followers(rig.shell);
  constexpr std::size_t loop = 21'000;
  for (std::size_t i = 0; i < loop; ++i) {
    followers.subscribe(rig.now, 4, key_of(p_regulator), all_events);
  }
  EXPECT_LT(rig.subscribed.size(), loop);
  followers.subscribe(rig.now, 5, key_of(p_head), all_events);
  EXPECT_EQ(rig.subscribed.back().first, 5u);
  EXPECT_EQ(rig.shell.slowed.keys().size(), 1u);
  const std::size_t served = rig.subscribed.size();
  rig.pass(1_s);
  followers.work(rig.now);
  EXPECT_EQ(rig.subscribed.size(), served + 1) << "the repetitions wait as one";
}

TEST(Subscriptions, MaySeeNothingMoreOnceTheirKeyIsRevoked) {
  PartRig rig;
  Subscriptions followers(rig.shell);
  followers.subscribe(rig.now, 4, key_of(p_regulator), all_events);
  followers.subscribe(rig.now, 5, key_of(p_head), all_events);
  ASSERT_EQ(rig.subscribed.size(), 2u);
  followers.end_blind();
  EXPECT_EQ(rig.subscribed.size(), 2u);
  for (Key& key : rig.shell.settings.founding.keys) key.revoked |= key.key == key_of(p_regulator);
  followers.end_blind();
  ASSERT_EQ(rig.subscribed.size(), 3u);
  EXPECT_EQ(rig.subscribed[2].first, 4u);
  EXPECT_EQ(rig.subscribed[2].second.desk, Desk::none);
  const auto replies = rig.sent_to_clients();
  ASSERT_EQ(replies.size(), 1u);
  EXPECT_EQ(std::get<Complaint>(replies[0].second).code, Errc::unauthorised);
}

TEST(Subscriptions, MaySeeNothingMoreOnceTheirKeyHasEnded) {
  PartRig rig;
  Subscriptions followers(rig.shell);
  followers.subscribe(rig.now, 4, key_of(p_regulator), all_events);
  for (Key& key : rig.shell.settings.founding.keys) {
    if (key.key == key_of(p_regulator)) key.until = rig.shell.keys_at + 1_s;
  }
  followers.end_blind();
  EXPECT_EQ(rig.subscribed.size(), 1u);
  rig.shell.keys_at = rig.shell.keys_at + 1_s;
  followers.end_blind();
  ASSERT_EQ(rig.subscribed.size(), 2u);
  EXPECT_EQ(rig.subscribed[1].second.desk, Desk::none);
  (void)rig.sent_to_clients();
  followers.subscribe(rig.now, 4, key_of(p_regulator), all_events);
  EXPECT_EQ(std::get<Complaint>(rig.sent_to_clients().at(0).second).code, Errc::unauthorised);
}

TEST(Subscriptions, OfARegulatorStartAgainWhenTheQualificationEnds) {
  PartRig rig;
  Directory& founding = rig.shell.settings.founding;
  founding.rules.need_to_know = true;
  std::ranges::find(founding.people, p_regulator, &Person::id)->qualifications[0].until =
      rig.shell.keys_at + 1_s;
  Subscriptions followers(rig.shell);
  followers.subscribe(rig.now, 4, key_of(p_regulator), all_events);
  followers.check_qualifications();
  EXPECT_EQ(rig.subscribed.size(), 1u);
  rig.shell.keys_at = rig.shell.keys_at + 1_s;
  followers.check_qualifications();
  ASSERT_EQ(rig.subscribed.size(), 2u);
  EXPECT_EQ(rig.subscribed[1].second.desk, Desk::all);
  EXPECT_FALSE(rig.subscribed[1].second.from) << "with a fresh view";
  EXPECT_TRUE(rig.sent_to_clients().empty());
  followers.check_qualifications();
  EXPECT_EQ(rig.subscribed.size(), 2u) << "the new access is remembered";
}

TEST(Subscriptions, AreLimitedPerConnection) {
  PartRig rig;
  Subscriptions subscriptions(rig.shell);
  const auto is_accepted = [&](Connection connection, std::uint32_t number, Desk desk) {
    subscriptions.subscribe(rig.now, connection, key_of(p_regulator), {number, desk, {}, {}});
    return rig.sent_to_clients().empty();
  };
  for (std::uint32_t n = 1; n <= limits::subscriptions_per_connection; ++n) {
    ASSERT_TRUE(is_accepted(4, n, Desk::all));
  }
  EXPECT_FALSE(is_accepted(4, 5000, Desk::all));
  EXPECT_EQ(rig.subscribed.size(), limits::subscriptions_per_connection);
  EXPECT_TRUE(is_accepted(4, 1, Desk::all)) << "it replaces its own";
  EXPECT_TRUE(is_accepted(5, 1, Desk::all)) << "another connection";
  EXPECT_TRUE(is_accepted(4, 1, Desk::none));
  EXPECT_TRUE(is_accepted(4, 5000, Desk::all)) << "there is room again";
}

TEST(Subscriptions, OfARoleNeedItsSession) {
  PartRig rig;
  Subscriptions followers(rig.shell);
  followers.subscribe(rig.now, 4, key_of(p_anne), {1, Desk::reader, {77}, {}});
  EXPECT_TRUE(rig.subscribed.empty());
  const auto replies = rig.sent_to_clients();
  ASSERT_EQ(replies.size(), 1u);
  EXPECT_EQ(std::get<Complaint>(replies[0].second).code, Errc::no_session);
}

TEST(Subscriptions, EndASubscriptionWithoutASession) {
  PartRig rig;
  Subscriptions followers(rig.shell);
  followers.subscribe(rig.now, 4, key_of(p_regulator), all_events);
  followers.subscribe(rig.now, 4, key_of(p_regulator), {1, Desk::none, {}, {}});
  ASSERT_EQ(rig.subscribed.size(), 2u);
  EXPECT_EQ(rig.subscribed[1].second.desk, Desk::none);
  EXPECT_TRUE(rig.sent_to_clients().empty());
}

}  // namespace
}  // namespace vigie::actors::test
