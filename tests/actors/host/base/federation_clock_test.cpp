// Federation time over restarts (design D3).
#include "actors/host/base/federation_clock.hpp"

#include <gtest/gtest.h>

namespace vigie::actors {
namespace {

constexpr FedTime stamp{1'700'000'000'000};
constexpr Now start{{5'000}, {1'700'000'500'000}};
Now later(Millis span) { return {start.boot + span, start.utc + span}; }
std::string mark(const std::string& machine) {
  return ClockMark{machine, start.boot - 4_s, stamp}.text();
}

TEST(FederationClock, TheVeryFirstStampIsUtc) {
  const FederationClock clock("m", "", {}, start);
  EXPECT_EQ(clock.at(start).value, start.utc.value);
}

TEST(FederationClock, GoesOnFromTheNewestStampByTheBootClock) {
  FederationClock clock("m", "", {}, start);
  clock.heard(stamp, later(1_s));
  EXPECT_EQ(clock.at(later(3_s)), stamp + 2_s);
  clock.heard(stamp - 1_s, later(3_s));  // an older one says nothing
  EXPECT_EQ(clock.at(later(3_s)), stamp + 2_s);
}

TEST(FederationClock, ARestartedProcessGoesOnFromItsMark) {
  const FederationClock clock("m", mark("m"), stamp, start);
  EXPECT_EQ(clock.at(later(1_s)), stamp + 5_s);
}

TEST(FederationClock, AMarkThatIsOlderThanTheLogTakesNothingBack) {
  const FederationClock clock("m", mark("m"), stamp + 60_s, start);
  EXPECT_EQ(clock.at(start), stamp + 60_s);
}

TEST(FederationClock, AfterABootOneClockCountsOnlyWithinAWeekAfterTheLog) {
  const std::string marks[] = {mark("other"), "", "rubbish", "12", "12 x m"};
  for (const std::string& text : marks) {
    FederationClock clock("m", text, stamp, start);
    for (const Millis wall : {2_h, 24_h * 400, 2_h * -1}) {
      clock.guess(stamp + wall, start);
      EXPECT_EQ(clock.at(start), wall == 2_h ? stamp + wall : stamp) << text;
    }
    EXPECT_EQ(clock.mark(start), "");
  }
  EXPECT_TRUE(FederationClock("", mark(""), stamp, start).is_guess());
}

TEST(FederationClock, CatchingUpDoesNotSetItBack) {
  FederationClock clock("m", mark("m"), stamp, start);
  clock.heard(stamp + 1_s, later(1_h));
  EXPECT_EQ(clock.at(later(1_h)), stamp + 1_h + 4_s);
}

TEST(FederationClock, ALocalRoomThatAnOlderReleaseLeftAheadIsMovedBack) {
  const FedTime shared = stamp - 24_h * 400;
  const ClockStep step = FederationClock("m", mark("m"), stamp, start).step_to(shared, start);
  EXPECT_EQ(step.change, 24_h * -400 - 4_s);
  EXPECT_TRUE(step.since > shared + 24_h && step.since < stamp - 24_h);
}

TEST(FederationClock, WhatTheLeaderStampsCountsMoreThanAGuessByUtc) {
  FederationClock clock("m", "", stamp, start);
  clock.guess({start.utc.value}, start);
  ASSERT_EQ(clock.at(start).value, start.utc.value);
  clock.heard(stamp + 10_s, start);
  EXPECT_EQ(clock.at(later(1_s)), stamp + 11_s);
}

TEST(FederationClock, IsMarkedOnceASecondAndReadsItsOwnMark) {
  FederationClock clock("a b-c", "", {}, start);
  EXPECT_EQ(clock.mark(start), "");
  clock.set(stamp, start);
  const auto first = ClockMark::parse(clock.mark(start));
  ASSERT_TRUE(first);
  EXPECT_EQ(first->machine_boot, "a b-c");
  EXPECT_EQ(first->boot, start.boot);
  EXPECT_EQ(first->at, stamp);
  EXPECT_EQ(clock.mark(later(999_ms)), "");
  EXPECT_NE(clock.mark(later(1_s)), "");
}

}  // namespace
}  // namespace vigie::actors
