#include "actors/supervisor/restart_table.hpp"

#include <gtest/gtest.h>

namespace vigie::actors {
namespace {

TEST(RestartTable, AnActorThatRarelyFailsIsAlwaysRestarted) {
  RestartTable table;
  BootTime now{1'000'000};
  for (int i = 0; i < 100; ++i) {
    EXPECT_TRUE(table.may_restart(Child::reader, now));
    now = now + 13_s;
  }
}

TEST(RestartTable, EachActorHasItsOwnLimit) {
  RestartTable table;
  BootTime now{1'000'000};
  for (const Child child : all_children) {
    for (std::size_t i = 0; i < restarts_max; ++i) {
      EXPECT_TRUE(table.may_restart(child, now));
      now = now + 1_s;
    }
    EXPECT_FALSE(table.may_restart(child, now));
  }
}

}  // namespace
}  // namespace vigie::actors
