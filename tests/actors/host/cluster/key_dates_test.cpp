// Keys begin and end while nodes run and nobody changes the directory.
#include <gtest/gtest.h>

#include "tests/actors/host/cluster.hpp"

namespace vigie::actors::test {
namespace {

constexpr SiteId entry_centre = lyon;

/// Three centres that are founded with dates in Anne's key.
struct Dated {
  explicit Dated(Millis from, Millis until) : c(with(from, until)) {
    c.elect();
    c.require([&] { return c.host(entry_centre).room().directory().version == 1; });
  }
  static Options with(Millis from, Millis until) {
    Options options;
    const UtcTime begin = minute_before(Cluster().now().utc);
    options.change_founding = [=](Directory& d) {
      for (Key& key : d.keys) {
        if (key.person != p_anne) continue;
        if (from > 0_ms) key.from = begin + from;
        if (until > 0_ms) key.until = begin + until;
      }
    };
    return options;
  }
  static UtcTime minute_before(UtcTime now) { return now - Millis{now.value % (1_min).value}; }
  Cluster c;
};

TEST(KeyDates, AKeyThatEndsIsTurnedAwayAndItsSessionEndsWithTheLease) {
  Dated d(0_ms, 3_min);
  Client anne(d.c, p_anne, Role::reader, room::test::bordeaux);
  ASSERT_TRUE(anne.attach(entry_centre));
  d.c.say(entry_centre, anne.connection, p_anne, Subscribe{1, Desk::all, {}, {}});
  d.c.require([&] { return !d.c.at(entry_centre).subscribed.empty(); });
  anne.renew(1);
  d.c.require([&] { return !anne.acks(1).empty(); });
  EXPECT_EQ(anne.acks(1)[0].second.code, Errc::ok);
  const std::size_t before = d.c.at(entry_centre).key_turns;
  const UtcTime end = d.c.host(entry_centre).directory().key(room::test::key_of(p_anne))->until;
  d.c.require([&] { return d.c.now().utc >= end + 2_s; }, 5_min);
  EXPECT_EQ(d.c.at(entry_centre).key_turns, before + 1) << "the listener is notified once";
  EXPECT_EQ(d.c.at(entry_centre).subscribed.back().wish.desk, Desk::none);
  anne.renew(2);
  d.c.require([&] { return !anne.acks(2).empty(); });
  EXPECT_EQ(anne.acks(2)[0].second.code, Errc::unauthorised);
  const Answer refused = anne.ask(SetReader{ReaderMode::free, AcceptMode::manual});
  EXPECT_EQ(refused.code, Errc::unknown_key);
  EXPECT_EQ(refused.reason.why, Why::key_ended);
  d.c.say(entry_centre, 99, p_anne, Hello{"test", 1, 1, "later"});
  d.c.require([&] { return !d.c.heard<Complaint>(99).empty(); });
  EXPECT_EQ(d.c.heard<Complaint>(99)[0].second.code, Errc::unknown_key);
  d.c.require(
      [&] { return !d.c.host(entry_centre).room().state().sessions().find(anne.session)->live; },
      2_min);
}

TEST(KeyDates, AKeyThatBeginsIsLetIn) {
  Dated d(3_min, 0_ms);
  Client early(d.c, p_anne, Role::reader, room::test::bordeaux);
  EXPECT_FALSE(early.attach(entry_centre, 2_s));
  const UtcTime begin = d.c.host(entry_centre).directory().key(room::test::key_of(p_anne))->from;
  d.c.require([&] { return d.c.now().utc >= begin + 2_s; }, 5_min);
  EXPECT_GE(d.c.at(entry_centre).key_turns, 1u);
  Client anne(d.c, p_anne, Role::reader, room::test::bordeaux);
  EXPECT_TRUE(anne.attach(entry_centre));
}

}  // namespace
}  // namespace vigie::actors::test
