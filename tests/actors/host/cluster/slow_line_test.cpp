// One centre behind 256 kbit/s and a round trip of 600 ms.
#include <gtest/gtest.h>

#include "messages/codec/directory_codec.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

constexpr std::int64_t line_bytes_per_second = 32'000;

struct SlowLine {
  explicit SlowLine(Options options) : c(overseas(std::move(options))) {
    c.require([&] { return c.leader() && c.host(c.leader()).room().level() == level_max; }, 60_s);
    leader = c.leader();
    far = c.follower();
    term = c.host(leader).replica().term();
    c.throttle(far, line_bytes_per_second, 300_ms);
    c.run(40_s);  // until the round trip is measured again
  }
  static Options overseas(Options options) {
    options.is_overseas = true;
    options.change_founding = [](Directory& d) { close_exams_quickly(d); };
    return options;
  }
  void submit(const std::string& name, int count, bool closes) {
    for (int i = 0; i < count; ++i) {
      Submit large = one(name + std::to_string(i));
      large.requests[0].images_complete = false;  // so that it may be cancelled
      large.requests[0].sealed.resize(8000, '.');
      c.local(leader, large);
      if (closes) c.local(leader, Cancel{{{}, large.requests[0].key}, "test"});
      c.run(10_ms);
    }
    c.run(3_s);
  }
  /// Starts `far`, which must catch up with at least 70 % of the line.
  void expect_catch_up(std::int64_t bytes) {
    const LogIndex end = c.host(leader).replica().commit();
    c.start(far);
    const Millis limit = Millis{bytes * 1000 / line_bytes_per_second} * 100 / 70;
    const auto is_done = [&] { return c.host(far).room().applied() >= end; };
    EXPECT_FALSE(c.run_until([&] { return c.host(far).is_in_service(); }, limit / 2));
    EXPECT_TRUE(c.run_until(is_done, limit / 2));
    EXPECT_TRUE(c.run_until([&] { return all_in_service(c); }));
    EXPECT_EQ(c.host(far).replica().term(), term) << "there was no election";
  }

  Cluster c;
  SiteId leader, far;
  Term term;
};

TEST(SlowLine, ACentreCatchesUpOnTheLog) {
  SlowLine s({});
  s.c.kill(s.far);
  s.submit("missed", 200, false);
  s.expect_catch_up(200 * 8400);
}

TEST(SlowLine, ACentreCatchesUpBySnapshotAndArchive) {
  SlowLine s({.snapshot_log_bytes = 64 * 1024, .trailing_bytes = 16 * 1024});
  s.c.kill(s.far);
  s.submit("closed", 150, true);
  s.submit("open", 100, false);
  ASSERT_GT(s.c.host(s.leader).replica().log().base(), LogIndex{300});
  s.expect_catch_up(250 * 8400);
  EXPECT_GE(s.c.at(s.far).fresh, 2u) << "it came by a snapshot";
}

TEST(SlowLine, ALargeDirectoryTravelsOnceEachWayAndOrdersOvertakeIt) {
  SlowLine s({});
  Directory large = s.c.host(s.far).directory();
  ++large.version;
  for (std::uint32_t i = 0; i < 6000; ++i) {
    const std::string name = "reader-" + std::to_string(i) + std::string(40, 'x');
    large.people.push_back(room::test::person(PersonId{1000 + i}, name, Role::reader));
  }
  const std::size_t bytes = codec::encode_directory(large).size();
  ASSERT_GT(bytes, limits::entry_bytes);
  const Millis one_way{static_cast<std::int64_t>(bytes) * 1000 / line_bytes_per_second};
  const auto applied = s.c.local(s.far, ApplyDirectory{large});
  s.c.run(one_way / 2);
  const auto order = s.c.local(s.far, one("urgent"));
  ASSERT_TRUE(s.c.run_until([&] { return !order->empty(); }, 4_s));
  EXPECT_EQ(order->front().code, Errc::ok);
  ASSERT_TRUE(s.c.run_until([&] { return !applied->empty(); }, one_way * 2 + 5_s));
  EXPECT_EQ(applied->front().code, Errc::ok) << applied->front().text;
  s.c.run(20_s);
  EXPECT_LT(s.c.host(s.leader).replica().log().bytes(), bytes * 3 / 2) << "it is in the log once";
  EXPECT_TRUE(all_in_service(s.c));
  EXPECT_EQ(s.c.host(s.far).replica().term(), s.term);
}

}  // namespace
}  // namespace vigie::actors::test
