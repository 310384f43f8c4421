#include "messages/calendar/holidays.hpp"

#include <gtest/gtest.h>

namespace vigie::calendar {
namespace {

using namespace std::chrono_literals;

TEST(Holidays, EasterFallsWhereTheAlmanacHasIt) {
  // Earliest and latest possible, and years around now.
  EXPECT_EQ(easter(1818y), std::chrono::sys_days{1818y / 3 / 22});
  EXPECT_EQ(easter(1943y), std::chrono::sys_days{1943y / 4 / 25});
  EXPECT_EQ(easter(2008y), std::chrono::sys_days{2008y / 3 / 23});
  EXPECT_EQ(easter(2024y), std::chrono::sys_days{2024y / 3 / 31});
  EXPECT_EQ(easter(2025y), std::chrono::sys_days{2025y / 4 / 20});
  EXPECT_EQ(easter(2026y), std::chrono::sys_days{2026y / 4 / 5});
  EXPECT_EQ(easter(2027y), std::chrono::sys_days{2027y / 3 / 28});
  EXPECT_EQ(easter(2038y), std::chrono::sys_days{2038y / 4 / 25});
}

TEST(Holidays, AreElevenAYearInFrance) {
  for (const std::chrono::year year : {2025y, 2026y, 2027y}) {
    int count = 0;
    for (std::chrono::sys_days day = year / 1 / 1;
         day < std::chrono::sys_days{(year + std::chrono::years{1}) / 1 / 1};
         day += std::chrono::days{1}) {
      count += is_holiday(french_holidays(), day) ? 1 : 0;
    }
    EXPECT_EQ(count, 11) << year;
  }
  EXPECT_TRUE(is_holiday(french_holidays(), 2026y / 5 / 25));   // Whit Monday
  EXPECT_FALSE(is_holiday(french_holidays(), 2026y / 4 / 3));   // Good Friday
  EXPECT_FALSE(is_holiday(french_holidays(), 2026y / 4 / 27));  // Mayotte's
}

TEST(Holidays, AreReadAsTheyAreWritten) {
  const auto is = [](std::string_view text, std::chrono::sys_days day) {
    const auto holiday = parse_holiday(text);
    return holiday && is_holiday({*holiday}, day);
  };
  EXPECT_TRUE(is("12-26", 2026y / 12 / 26));
  EXPECT_TRUE(is("good-friday", 2026y / 4 / 3));
  EXPECT_TRUE(is("easter-2", 2026y / 4 / 3));
  EXPECT_TRUE(is("easter+39", 2026y / 5 / 14));
  EXPECT_TRUE(is("whit-monday", 2026y / 5 / 25));
  EXPECT_TRUE(is("02-29", 2028y / 2 / 29));
  for (const char* bad : {"", "13-01", "02-30", "00-10", "1-2", "12-2x", "easter", "easter+",
                          "easter*3", "easter+999", "noel", "12/26"}) {
    EXPECT_FALSE(parse_holiday(bad)) << bad;
  }
}

TEST(Holidays, OfACalendarStandOnceEach) {
  const auto alsace = parse_holidays({"france", "good-friday", "12-26"});
  ASSERT_TRUE(alsace);
  EXPECT_EQ(alsace->size(), 13u);
  EXPECT_FALSE(parse_holidays({"france", "12-26", "france"}));
  EXPECT_FALSE(parse_holidays({"12-26", "12-26"}));
}

}  // namespace
}  // namespace vigie::calendar
