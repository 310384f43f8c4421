#include "actors/core/budget/fair_queue.hpp"

#include <gtest/gtest.h>

#include <random>
#include <string>

namespace vigie::budget {
namespace {

constexpr PublicKey anne{1}, bruno{2};
constexpr BootTime start{1'000'000};
constexpr Limits limits{1_s, 4, 10};

std::string pop_all(FairQueue<char>& queue, BootTime now = start) {
  std::string order;
  while (const auto next = queue.pop(now)) order += next->second;
  return order;
}

void push_all(FairQueue<char>& queue, const Source& source, const std::string& items) {
  for (const char item : items) queue.push(start, source, item);
}

TEST(FairQueue, KeysTakeTurnsAndSoDoTheConnectionsOfOneKey) {
  FairQueue<char> queue(limits);
  push_all(queue, {anne, 1}, "abc");
  push_all(queue, {anne, 2}, "x");
  push_all(queue, {bruno, 3}, "12");
  EXPECT_EQ(pop_all(queue), "a1x2bc");
  EXPECT_EQ(queue.next_due(), std::nullopt);
}

TEST(FairQueue, AKeyInDebtWaitsAlone) {
  FairQueue<char> queue(limits);
  queue.charge(start, anne, 1'250'000);
  EXPECT_FALSE(queue.is_slowed(start, anne)) << "nothing of it waits";
  push_all(queue, {anne, 1}, "a");
  push_all(queue, {bruno, 2}, "1");
  EXPECT_TRUE(queue.is_slowed(start, anne));
  EXPECT_FALSE(queue.is_slowed(start, bruno));
  EXPECT_EQ(pop_all(queue), "1");
  EXPECT_EQ(queue.next_due(), start + 250_ms);
  EXPECT_EQ(pop_all(queue, start + 249_ms), "");
  EXPECT_EQ(pop_all(queue, start + 250_ms), "a");
}

TEST(FairQueue, ReconnectingClearsNoDebtAndNoDebtLastsLong) {
  FairQueue<char> queue(limits);
  push_all(queue, {anne, 1}, "a");
  queue.charge(start, anne, 3'600'000'000);
  queue.drop(1);
  push_all(queue, {anne, 2}, "b");
  EXPECT_EQ(queue.next_due(), start + 2_s);
  EXPECT_EQ(pop_all(queue, start + 2_s), "b");
}

TEST(FairQueue, ALaneThatCannotRunHoldsUpNoOther) {
  FairQueue<char> queue(limits, [](const Source& source) { return source.lane == 0; });
  push_all(queue, {anne, 1, 1}, "x");
  push_all(queue, {anne, 1, 0}, "ab");
  EXPECT_EQ(pop_all(queue), "ab");
  EXPECT_EQ(queue.next_due(), std::nullopt);
}

TEST(FairQueue, OneKeyCanFillTheFreeSpaceButNotAnothers) {
  FairQueue<char> queue(limits);
  push_all(queue, {anne, 1}, "abcdefghi");
  push_all(queue, {anne, 2}, "x");
  EXPECT_FALSE(queue.is_full(anne));
  push_all(queue, {bruno, 3}, "1234");
  EXPECT_TRUE(queue.is_full(anne));
  EXPECT_FALSE(queue.is_full(bruno));
  EXPECT_EQ(queue.largest_backlog(anne).connection, 1u);
  queue.drop(1);
  EXPECT_FALSE(queue.is_full(anne));
  EXPECT_EQ(pop_all(queue), "x1234");
}

TEST(FairQueue, AFloodGetsItsBudgetAndAModestKeyNeverWaits) {
  FairQueue<int> queue(limits);
  std::mt19937 random(7);
  std::int64_t flood_us = 0;
  constexpr Millis length = 20_s;
  for (BootTime now = start; now < start + length; now = now + 1_ms) {
    queue.push(now, {anne, 1 + random() % 5}, 1000 + static_cast<int>(random() % 9000));
    if (random() % 20 == 0) queue.push(now, {bruno, 9}, 2000);
    while (const auto next = queue.pop(now)) {
      queue.charge(now, next->first.key, next->second);
      if (next->first.key == anne) flood_us += next->second;
    }
    ASSERT_EQ(queue.backlog({bruno, 9}).count, 0u);
  }
  EXPECT_NEAR(static_cast<double>(flood_us), static_cast<double>((length + 1_s).value * 1000),
              11'000);
}

}  // namespace
}  // namespace vigie::budget
