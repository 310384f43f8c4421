#include "messages/workflow/birth_date.hpp"

#include <gtest/gtest.h>

#include "messages/support/timestamps.hpp"

namespace vigie::presentation {
namespace {

using Texts = std::vector<std::string>;

std::string reading_of(std::string_view typed) {
  const auto date =
      read_birth_date(typed, *support::parse_timestamp("2026-03-01T08:00Z"), Language::english);
  if (!date) return date.error().what;
  return date->years ? date->text + ", " + std::to_string(*date->years) : date->text;
}

TEST(BirthDates, AreReadInTheUsualSpellings) {
  for (const char* typed : {"1959-04-03", "1959/4/3", "19590403", "03/04/1959", "3.4.1959",
                            "03 04 1959", "03041959", "3 avril 1959", "3 Apr 1959"}) {
    EXPECT_EQ(birth_dates_in(typed), Texts{"19590403"}) << typed;
  }
  EXPECT_EQ(birth_dates_in("1er août 1959"), Texts{"19590801"});
  EXPECT_EQ(birth_dates_in("3/4/19"), (Texts{"19190403", "20190403"}));
  EXPECT_EQ(birth_dates_in("290200"), Texts{"20000229"});
  for (const char* typed : {"", "04/13/1959", "30/02/1959", "3 jui 1959", "3/4/959", "99999999"}) {
    EXPECT_EQ(birth_dates_in(typed), Texts{}) << typed;
  }
}

TEST(BirthDates, FourDigitsAreAYear) {
  EXPECT_EQ(reading_of("1920"), "1920, 106");
  EXPECT_EQ(reading_of(" 1959 "), "1959, 67");
  EXPECT_EQ(birth_dates_in("1920"), Texts{});
}

TEST(BirthDates, AnOrderTakesTheLatestDayThatHasPassed) {
  for (const char* typed :
       {"030459", "3/4/59", "3 avril 59", "195904031230", "1959-04-03T00:00Z"}) {
    EXPECT_EQ(reading_of(typed), "19590403, 66") << typed;
  }
  EXPECT_EQ(reading_of("010326"), "20260301, 0");
  EXPECT_EQ(reading_of("020326"), "19260302, 99");
}

TEST(BirthDates, SeparatorsMayBeMissingIfOneReadingRemains) {
  for (const char* typed :
       {"15459", "1541959", "1504/1959", "154 59", "15/041959", "15.459", "15 0459"}) {
    EXPECT_EQ(reading_of(typed), "19590415, 66") << typed;
  }
  for (const std::string typed : {"1121959", "2010-04", "12/59", "04/1959", "1504195"}) {
    EXPECT_TRUE(reading_of(typed).starts_with(typed + ": ")) << reading_of(typed);
  }
}

TEST(BirthDates, WordsAreKeptAndImpossibleDatesRefused) {
  for (const char* typed :
       {"", "vers 1950", "environ 80 ans", "vers mars 1950", "1950 ou 51", "1?/04/1959"}) {
    EXPECT_EQ(reading_of(typed), typed);
  }
  EXPECT_EQ(reading_of("30 février 1959"), "30 février 1959: no such date");
  EXPECT_EQ(reading_of("30459"), "30459: no such date");
  EXPECT_EQ(reading_of("3459"), "3459: is in the future");
  EXPECT_EQ(reading_of("3/4/1859"), "3/4/1859: is more than 130 years ago");
}

}  // namespace
}  // namespace vigie::presentation
