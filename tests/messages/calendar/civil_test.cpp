#include "messages/calendar/civil.hpp"

#include <gtest/gtest.h>

namespace vigie::calendar {
namespace {

TEST(Civil, CountsDaysAndKnowsNoOthers) {
  EXPECT_EQ(day_number(1970, 1, 1), 0);
  EXPECT_EQ(day_number(2026, 2, 28), 20'512);
  EXPECT_EQ(day_number(2026, 2, 29), std::nullopt);
  EXPECT_EQ(day_number(2026, -1, 1), std::nullopt);
}

TEST(Civil, ShowsWhatAClockShows) {
  const auto is = [](UtcTime at, Millis ahead, const std::string& wanted) {
    const CivilTime t = civil_time(at, ahead);
    EXPECT_EQ(digits(t.year, 4) + digits(t.month, 2) + digits(t.day, 2) + ' ' + digits(t.hour, 2) +
                  digits(t.minute, 2) + digits(t.second, 2) + '.' + digits(t.ms, 3),
              wanted);
  };
  is(UtcTime{1'709'251'199'007}, {}, "20240229 235959.007");
  is(UtcTime{1'709'251'199'007}, 4_h, "20240301 035959.007");
  is(UtcTime{0}, Millis{} - 10_h, "19691231 140000.000");
}

TEST(Civil, LegalTimeChangesOnTheLastSundaysAtOneUtc) {
  struct Case {
    std::int64_t utc_s;
    Millis ahead;
  };
  for (const Case& c : {Case{1'774'745'999, 1_h},  // 2026-03-29 00:59:59
                        Case{1'774'746'000, 2_h},  // 01:00:00
                        Case{1'792'889'999, 2_h},  // 2026-10-25 00:59:59
                        Case{1'792'890'000, 1_h},  // 01:00:00
                        Case{1'709'251'200, 1_h},  // 2024-03-01, a leap year
                        Case{1'711'846'799, 1_h},  // 2024-03-31 00:59:59
                        Case{1'711'846'800, 2_h}, Case{1'735'689'600, 1_h}}) {
    EXPECT_EQ(legal_time_ahead(UtcTime{c.utc_s * 1000}), c.ahead) << c.utc_s;
  }
}

}  // namespace
}  // namespace vigie::calendar
