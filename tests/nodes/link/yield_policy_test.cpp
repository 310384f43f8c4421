#include "nodes/link/yield_policy.hpp"

#include <gtest/gtest.h>

namespace vigie::link {
namespace {

/// Wake-ups under load until it gives way again.
int pause(YieldPolicy& way) {
  int wakes = 0;
  for (way.on_received(10'000); !way.is_due(); way.on_received(10'000)) ++wakes;
  return wakes;
}

TEST(YieldPolicy, IsDueAtEachWakeUpWhileTheTurnComesBackSoon) {
  YieldPolicy way;
  for (int i = 0; i < 100; ++i) {
    EXPECT_EQ(pause(way), 0);
    way.took(300);
  }
}

TEST(YieldPolicy, ALoneExamWaitsForNobodyBeforeOrAfterARush) {
  YieldPolicy way;
  way.on_received(800);
  EXPECT_FALSE(way.is_due());
  way.on_received(10'000);
  int times = 0;
  for (int i = 0; i < 1000; ++i) {
    times += way.is_due() ? 1 : 0;
    way.on_received(800);
  }
  EXPECT_EQ(times, 64);
}

TEST(YieldPolicy, OneLateTurnCostsLittleAndManyMakeItSeldom) {
  YieldPolicy way;
  way.took(3000);
  EXPECT_EQ(pause(way), 8);
  way.took(100);
  EXPECT_EQ(pause(way), 0);
  for (int i = 0; i < 20; ++i) way.took(3000);
  EXPECT_EQ(pause(way), 8192);
}

TEST(YieldPolicy, ComesBackOnceTheOthersAreGone) {
  YieldPolicy way;
  for (int i = 0; i < 20; ++i) way.took(3000);
  EXPECT_EQ(pause(way), 8192);
  for (int i = 0; i < 14; ++i) way.took(100);
  way.took(3000);
  EXPECT_EQ(pause(way), 8);
}

}  // namespace
}  // namespace vigie::link
