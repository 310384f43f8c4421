// What a roster import may remove, and the checks of the roster that results.
#include <fmt/core.h>

#include <algorithm>
#include <random>
#include <set>

#include "nodes/office/tables/typed_values.hpp"
#include "tests/nodes/office/tables/samples.hpp"

namespace vigie::tables {
namespace {

// Readers 1 and 3 belong to Lyon, 2 to Marseille and 4 to Bordeaux.
std::string guard(std::size_t reader, int day, const std::string& hours = "18h-8h",
                  const std::string& centre = "") {
  return fmt::format("{}/{}/2027;{};{};{}\n", day > 28 ? day - 28 : day, day > 28 ? 3 : 2, hours,
                     staffed().people.at(reader - 1).rpps, centre);
}

/// All guard hours of February 2027, which begins on a Monday, shared by two readers.
std::string february(std::size_t first_reader, const std::string& centre = "",
                     const std::set<int>& omitted = {}) {
  std::string rows;
  for (int day = 1; day <= 28; ++day) {
    if (!omitted.contains(day))
      rows += guard(first_reader + (day % 2 ? 0 : 2), day, (day - 1) % 7 < 5 ? "18h-8h" : "8h-8h",
                    centre);
  }
  return rows;
}

const Directory& unplanned() {
  static const Directory directory = [] {
    Directory d = staffed();
    for (Person& person : d.people) person.home_hours = 0;
    return d;
  }();
  return directory;
}

ImportPlan reviewed(const Directory& directory, const std::string& rows,
                    const ImportOptions& options = into_roster) {
  return plan_of(directory, "Date;Horaires;RPPS;Centre\n" + rows, options);
}

const Directory& planned() {
  static const Directory directory =
      reviewed(unplanned(), february(1) + february(2, "bordeaux")).directory;
  return directory;
}

ImportOptions stating(int first, int last, const Texts& centres = {}) {
  ImportOptions options = into_roster;
  options.period =
      *typed_days("", fmt::format("{}/2/2027", first), "", fmt::format("{}/2/2027", last));
  options.centres = centres;
  return options;
}

auto shifts_at(const ImportPlan& plan, const char* centre) {
  return std::ranges::count(plan.directory.roster, staffed().site_named(centre)->id, &Shift::site);
}

TEST(RosterReview, AnOrdinaryMonthIsQuietAndShownInWholeWeeks) {
  for (const ImportOptions& options : {into_roster, stating(1, 28, {"Lyon"})}) {
    for (const Directory* before : {&unplanned(), &planned()}) {
      const auto preview = preview_of(reviewed(*before, february(1), options), 1, Language::french);
      EXPECT_EQ(preview.warning_count + preview.problem_count + preview.removals_to_confirm, 0U);
      ASSERT_EQ(preview.calendar.size(), 28U);
      EXPECT_EQ(preview.calendar[5].label, "sam. 06/02/2027");
      EXPECT_EQ(preview.calendar[5].entries.at(0).hours, "08h00–08h00");
    }
  }
}

TEST(RosterScope, AVisitingReaderRemovesNothingAtHome) {
  for (const std::set<int>& nights : {std::set{3}, {1, 9, 11, 17, 25}}) {
    std::string rows = february(1, "", nights);
    for (const int day : nights) rows += guard(4, day);
    const ImportPlan plan = reviewed(planned(), rows);
    EXPECT_EQ(plan.changes.size(), 2 * nights.size());
    EXPECT_EQ(shifts_at(plan, "lyon"), 28);
    EXPECT_EQ(shifts_at(plan, "bordeaux"), 28);
    EXPECT_EQ(plan.warnings.size(), 1U);
    EXPECT_FALSE(reviewed(plan.directory, rows).has_effect());
    const ImportPlan stated = reviewed(planned(), rows, stating(1, 28, {"LYS"}));
    expect_warnings(stated, {});
    EXPECT_EQ(stated.directory.roster, plan.directory.roster);
  }
}

TEST(RosterScope, OneRowAtAnotherCentreOnlyAdds) {
  const std::string rows = guard(1, 3, "18h-8h", "bordeaux") + february(1, "lyon", {3});
  const ImportPlan plan = reviewed(planned(), rows, stating(1, 28));
  expect_warnings(plan, {"D2: the file is not the roster of bordeaux"});
  EXPECT_EQ(shifts_at(plan, "bordeaux"), 29);
  EXPECT_EQ(reviewed(planned(), rows, stating(1, 28, {"lyon", "bordeaux"})).removals_to_confirm,
            28U);
  expect_problems(reviewed(planned(), rows, stating(1, 28, {"paris"})), {"0: \"paris\" is not"});
}

TEST(RosterScope, ASmallSecondTableDoesNotCoverAnotherCentre) {
  const std::string more =
      "\nRenforts\nDate;Début;Fin;RPPS;Centre\n2/2/2027;18h;23h;99900070014;bordeaux\n";
  const ImportPlan plan = reviewed(planned(), february(1) + more);
  EXPECT_EQ(texts_of(plan.problems), Texts{});
  EXPECT_EQ(shifts_at(plan, "bordeaux"), 29);
}

TEST(RosterScope, LargeRemovalsAndThoseBeyondTheFileNeedConsent) {
  EXPECT_EQ(reviewed(planned(), guard(1, 1) + guard(1, 5)).removals_to_confirm, 3U);
  EXPECT_EQ(reviewed(planned(), february(2, "lyon") + february(1, "bordeaux")).removals_to_confirm,
            56U);
  EXPECT_EQ(reviewed(planned(), february(1, "", {28})).removals_to_confirm, 1U);
  EXPECT_EQ(reviewed(planned(), february(1, "", {28}), stating(1, 28)).removals_to_confirm, 0U);
  EXPECT_EQ(reviewed(planned(), february(1, "", {9, 10})).removals_to_confirm, 0U);
}

TEST(RosterScope, AStatedPeriodOfSplitNightsRunsFromEveningToMorning) {
  const auto night = [](int day, std::size_t late) {
    return guard(1, day, "18h-0h") + guard(late, day + 1, "0h-8h", "lyon");
  };
  const Directory before = reviewed(unplanned(), night(1, 3) + night(2, 3)).directory;
  EXPECT_EQ(reviewed(before, night(2, 4), stating(2, 2)).directory.roster,
            reviewed(unplanned(), night(1, 3) + night(2, 4)).directory.roster);
}

TEST(RosterScope, WithoutConsentAnyFileRemovesLittleAndOnlyWhereItWasNamed) {
  int with_consent = 0, without_consent = 0;
  for (unsigned seed = 0; seed < 80; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    const auto below = [&](int limit) { return static_cast<int>(random() % 1000) % limit; };
    const int first = 1 + below(seed % 2 ? 3 : 14), last = 28 - below(seed % 2 ? 3 : 14),
              rarity = 2 + below(12);
    std::set<int> omitted;
    for (int day = 1; day <= 28; ++day) {
      if (day < first || day > last || (day != first && day != last && below(rarity) == 0))
        omitted.insert(day);
    }
    ImportOptions options = below(2) ? stating(first, last) : into_roster;
    if (below(2)) options.centres = {"lyon"};
    const std::string visitor =
        guard(first % 2 ? 4 : 2, first, "18h-8h", below(2) ? "bordeaux" : "");
    const ImportPlan plan = reviewed(planned(), february(1, "", omitted) + visitor, options);
    ASSERT_EQ(texts_of(plan.problems), Texts{});
    ++(plan.removals_to_confirm > 0 ? with_consent : without_consent);
    if (plan.removals_to_confirm > 0) continue;
    int removed = 0;
    for (const Shift& shift : planned().roster) {
      if (std::ranges::count(plan.directory.roster, shift) > 0) continue;
      const auto day = (shift.from - new_year_2027).value / (24_h).value - 30;
      EXPECT_TRUE(first <= day && day <= last);
      if (shift.site == SiteId{1}) {
        ++removed;
      } else {  // only a short list of corrections may be meant for both centres
        EXPECT_TRUE(options.centres.empty() && omitted.size() > 23);
      }
    }
    EXPECT_LE(removed, std::max(2, (last - first + 1) / 5));
  }
  EXPECT_GT(std::min(with_consent, without_consent), 15);
}

TEST(RosterReview, WarnsOfGuardHoursWithoutAReader) {
  expect_beginnings(
      reviewed(unplanned(), february(1, "", {1, 13, 28}) + guard(1, 13, "20h-8h")).gaps,
      {"0: nobody is on guard: Mon 2027-02-01 18h00 – 08h00",
       "0: nobody is on guard: Sat 2027-02-13 08h00 – 20h00",
       "0: nobody is on guard: Sun 2027-02-28 08h00 – 08h00"});
  expect_beginnings(
      reviewed(planned(), february(1, "", {9})).gaps,
      {"0: lyon has no reader, unlike on its other days: Tue 2027-02-09 18h00 – 08h00"});
  expect_beginnings(reviewed(planned(), february(1, "", {2, 9, 16, 23})).gaps, {});
  Directory western = unplanned();
  western.groups.at(0).sites = {SiteId{2}};
  expect_beginnings(reviewed(western, february(1)).gaps, {"0: no reader of the group"});
}

TEST(RosterReview, FindsHalfNightsOnTheWrongDateInAnyOrderOfRows) {
  for (const char* evening : {"18h-0h", "18h-1h", "18h-23h59"}) {
    for (const int days_later : {0, 1}) {
      std::string evenings, mornings, mixed;
      for (int day = 1; day <= 28; ++day) {
        evenings += guard(1, day, evening);
        mornings += guard(3, day + days_later, "0h-8h");
        mixed += guard(1, day, evening) + guard(4, day + days_later, "0h-8h");
      }
      for (const std::string& rows : {evenings + mornings, mixed}) {
        EXPECT_EQ(reviewed(unplanned(), rows).warnings.empty(), days_later == 1) << rows;
      }
    }
  }
}

TEST(RosterReview, WarnsOfMoreThanADayOnGuard) {
  const Directory saturday = reviewed(unplanned(), guard(1, 6, "8h-8h", "bordeaux")).directory;
  const ImportPlan plan = reviewed(saturday, guard(1, 7, "8h-12h"));
  ASSERT_EQ(plan.warnings.size(), 1U);
  EXPECT_TRUE(plan.warnings[0].cause.english.ends_with(
      "more than 24 hours: Sat 2027-02-06 08h00 – Sun 2027-02-07 12h00"));
  expect_warnings(reviewed(saturday, guard(1, 7)), {});
  expect_warnings(reviewed(unplanned(), "30/10/2027;8h-8h;99900070014\n"),
                  {"B2: the clocks go back"});
}

TEST(RosterReview, WarnsOfAReaderWithoutAValidPrivilegeInEitherImport) {
  const ImportPlan expiry = plan_of(
      planned(), "Nom;RPPS;Habilitations\nRadiologue neuro;99900070014;TDM, expire le 26/02/2027\n",
      into_directory);
  expect_warnings(expiry, {"0: Radiologue neuro has no valid privilege for 2 shifts"});
  const ImportPlan plan = reviewed(expiry.directory, february(1));
  expect_warnings(plan, {"26: Radiologue neuro has no valid privilege for 2 shifts"});
  EXPECT_FALSE(plan.gaps.empty());
}

}  // namespace
}  // namespace vigie::tables
