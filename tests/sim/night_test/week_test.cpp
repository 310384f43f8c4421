#include "tests/sim/night/week.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace vigie::night {
namespace {

/// With so many readers that no exam queues, every alert comes from the workflow itself.
Result<AlertCounts> well_staffed_day(double exams, VitalHabit habit) {
  return run_week({.exams_per_day = exams, .bursts = false}, {.floor = 40}, habit);
}

TEST(Week, AttentiveStaffWithEnoughReadersHaveAQuietDay) {
  const auto counts = well_staffed_day(1000, VitalHabit::first_result);
  ASSERT_TRUE(counts) << counts.error().what;
  std::ostringstream table;
  counts->print(table);
  SCOPED_TRACE(table.str());
  for (const Cohort cohort : {Cohort::on_board, Cohort::off_board}) {
    EXPECT_EQ(counts->count(Counted::pages, cohort), 0U);
    EXPECT_LE(counts->per_100(Counted::duty_head, cohort), 2);
    EXPECT_GT(counts->count(Counted::questions, cohort, "scan"), 0U);
  }
  EXPECT_LT(counts->per_100(Counted::calls, Cohort::on_board), 28);
  EXPECT_NEAR(counts->per_100(Counted::calls, Cohort::off_board), 40, 6);
}

TEST(Week, AP0PastItsTargetSoundsUnlessItsReaderDefersIt) {
  const auto signing = well_staffed_day(150, VitalHabit::sign);
  const auto deferring = well_staffed_day(150, VitalHabit::defer);
  ASSERT_TRUE(signing && deferring);
  EXPECT_GT(signing->per_100(Counted::duty_head, Cohort::on_board, "p0 report"), 10);
  EXPECT_LE(deferring->per_100(Counted::duty_head, Cohort::on_board, "p0 report"), 2);
}

TEST(Week, TooFewReadersCausePages) {
  const auto counts = run_week({.exams_per_day = 100}, {.floor = 1, .cap = 1}, VitalHabit::defer);
  ASSERT_TRUE(counts) << counts.error().what;
  EXPECT_GT(counts->count(Counted::pages, Cohort::on_board, "p1 reader"), 0U);
  EXPECT_GE(counts->count(Counted::exams, Cohort::mass_casualty), 4U);
}

}  // namespace
}  // namespace vigie::night
