// Shifts: local times, what a file replaces, and swaps.
#include <algorithm>
#include <random>

#include "config/settings/values.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/office/tables/export.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "tests/nodes/office/tables/samples.hpp"

namespace vigie::tables {
namespace {

const std::string roster_header = "Nom;Début;Fin;Centre\n";

/// Of the first reader; `cells` follow the name.
ImportPlan one_shift(const std::string& cells, const std::string& headings = "Début;Fin") {
  return plan_of(staffed(), "Nom;" + headings + "\nRadiologue neuro;" + cells + '\n', into_roster);
}

/// In UTC: "2027-01-04T17:00 840", with the length in minutes.
Texts hours_of(const ImportPlan& plan) {
  Texts hours = texts_of(plan.problems);
  for (const Shift& shift : plan.directory.roster) {
    hours.push_back(settings::moment_text(shift.from).substr(0, 16) + ' ' +
                    std::to_string((shift.until - shift.from).value / 60'000));
  }
  return hours;
}

/// Nights of March 2027: the first reader's at Lyon, and the second's at Marseille.
std::string march_nights(const std::vector<int>& lyon, const std::vector<int>& marseille = {}) {
  std::string file = roster_header;
  for (const int day : lyon)
    file += "Radiologue neuro;" + std::to_string(day) + "/03/2027 18h;8h\n";
  for (const int day : marseille) {
    file += "Radiologue pédiatrique;" + std::to_string(day) + "/03/2027 18h;8h\n";
  }
  return file;
}

Directory with_nights(const std::vector<int>& lyon, const std::vector<int>& marseille = {}) {
  return imported(staffed(), march_nights(lyon, marseille), into_roster);
}

void set_shift(Directory& directory, Shift before, Shift after) {
  ASSERT_TRUE(change_roster(directory, before, after));
  directory.swaps.push_back({before, after});
}

TEST(RosterImport, ReadsDatesAndTimesAsPeopleWriteThem) {
  const Texts night = {"2027-01-04T17:00 840"};
  for (const char* cells :
       {"04/01/2027 18:00;05/01/2027 08:00", "4/1/27 18h;8h", "2027-01-04T18:00:00;08:00:00",
        "lundi 4 janvier 2027 à 18 h 00;8H", "04-janv.-27 18h;8", "Jan 4, 2027 6:00 PM;8 am",
        "04.01.2027 18:00 +01:00;2027-01-05T07:00Z"}) {
    EXPECT_EQ(hours_of(one_shift(cells)), night) << cells;
  }
  EXPECT_EQ(hours_of(one_shift("8h;18h;04/01/2027", "END;start;Day")), night);
  EXPECT_EQ(hours_of(one_shift("04/01/2027;18h – 8h", "Date;Horaires")), night);
  EXPECT_EQ(hours_of(one_shift("04/01/2027 18h;24h")), Texts{"2027-01-04T17:00 360"});
  const auto book = sheets::write_xlsx(
      {{"t", {{"Nom", "Date", "Début", "Fin"}, {"Dr NEURO radiologue", 46391.0, 0.75, 1.0 / 3}}}});
  EXPECT_EQ(hours_of(plan_of(staffed(), *book, into_roster)), night);
}

TEST(RosterImport, FollowsTheClocksOnTheNightsWhenTheyChange) {
  EXPECT_EQ(hours_of(one_shift("27/03/2027 18h;8h")), Texts{"2027-03-27T17:00 780"});
  EXPECT_EQ(hours_of(one_shift("10/04/2027 18h;8h")), Texts{"2027-04-10T16:00 840"});
  EXPECT_EQ(hours_of(one_shift("30/10/2027 18h;8h")), Texts{"2027-10-30T16:00 900"});
  EXPECT_EQ(hours_of(one_shift("30/10/2027 8h;8h")),
            (Texts{"2027-10-30T06:00 960", "2027-10-30T22:00 540"}));
  EXPECT_EQ(hours_of(one_shift("30/10/2027 18h;02h30 +01:00")), Texts{"2027-10-30T16:00 570"});
  expect_problems(one_shift("27/03/2027 18h;2h30"), {"C2: Sun 2027-03-28 02h30 does not exist"});
  expect_problems(one_shift("30/10/2027 18h;2h30"), {"C2: Sun 2027-10-31 02h30 occurs twice"});
  expect_problems(one_shift("10/04/2027 18:00+01:00;8h"),
                  {"B2: Sat 2027-04-10 18h00 has the offset +01:00"});
}

TEST(RosterImport, KnowsSummerTimeAfter2038) {
  EXPECT_EQ(hours_of(one_shift("10/07/2039 18h;8h")), Texts{"2039-07-10T16:00 840"});
  expect_problems(one_shift("26/03/2039 18h;2h30"), {"C2: Sun 2039-03-27 02h30 does not exist"});
}

TEST(RosterImport, CellsThatRepeatADayOrHoursMustAgree) {
  const Texts evening = {"2027-01-04T17:00 360"};
  const std::string headings = "Jour;Date;Horaires;Début;Fin";
  for (const char* cells : {"lundi;04/01/2027;18h-0h", "Lun.;04/01/2027;18h-24h;18:00;0:00",
                            "04/01/2027;04/01/2027;soirée;18h;0h", "férié;04/01/2027;18h-0h"}) {
    EXPECT_EQ(hours_of(one_shift(cells, headings)), evening) << cells;
  }
  EXPECT_EQ(hours_of(one_shift("lundi;04/01/2027 18h;0h", "Jour;Début;Fin")), evening);
  expect_problems(one_shift("mardi;04/01/2027;18h-8h;20h", headings),
                  {"B2: \"mardi\" is not the day", "D2: \"18h-8h\" contradicts"});
  expect_problems(one_shift("05/01/2027;04/01/2027;18h-8h;;6h", headings),
                  {"B2: \"05/01/2027\" is not the day", "D2: \"18h-8h\" contradicts"});
}

TEST(RosterImport, RefusesDatesThatSeemToHaveTheMonthFirst) {
  const auto nights = [](const Texts& dates) {
    std::string file = roster_header;
    for (const std::string& date : dates) file += "Radiologue neuro;" + date + " 18h;8h\n";
    return plan_of(staffed(), file, into_roster);
  };
  expect_problems(nights({"2/1/2027", "2/2/2027", "2/3/2027"}), {"B2: \"2/1/2027 18h\" and the"});
  expect_warnings(nights({"2027-01-02", "2027-02-02", "2027-03-02"}), {});
  expect_warnings(nights({"13/1/2027", "13/2/2027", "13/3/2027"}), {});
}

TEST(RosterImport, WarnsOfTheSecondHalfOfANightUnderTheEveningsDate) {
  const std::string evening =
      roster_header + "Radiologue neuro;05/05/2027 18h;0h\nRadiologue neuro;";
  expect_warnings(plan_of(staffed(), evening + "05/05/2027 0h;8h", into_roster),
                  {"B3: this shift is in the night before"});
  expect_warnings(plan_of(staffed(), evening + "06/05/2027 0h;8h", into_roster), {});
}

TEST(RosterImport, WarnsIfAReaderGoesOffGuardAtOnce) {
  const Directory published = with_nights({5});
  const ImportOptions during{Subject::roster, published.roster.at(0).from + 1_h};
  const std::string row = roster_header + "Radiologue neuro;05/03/2027 ";
  expect_warnings(
      plan_of(published, row + "22h;8h", during),
      {"0: the shift of Radiologue neuro (Fri 2027-03-05 18h00 – 08h00, lyon) is in progress"});
  expect_warnings(plan_of(published, row + "18h;6h", during), {});
}

TEST(RosterImport, UsesTheTimeOfEachCentre) {
  const Directory nine = *settings::load_directory("config/samples/federation-9/directory.toml");
  const auto reader = std::ranges::find_if(
      nine.people, [](const Person& person) { return person.roles.contains(Role::reader); });
  EXPECT_EQ(hours_of(plan_of(nine, roster_header + reader->name + ";27/03/2027 18h;8h;reunion\n",
                             into_roster)),
            Texts{"2027-03-27T14:00 840"});
}

TEST(RosterImport, ListsAllErrorsWithRowAndColumn) {
  expect_problems(
      plan_of(staffed(),
              roster_header + "Radiologue homonyme;04/01/2027 18h;8h;lyon\n"
                              "Inconnu;01/13/2027 18h;25h;paris\n"
                              "Radiologue neuro;mardi 04/01/2027 18h;8h\n"
                              "Radiologue neuro;04/01/2027 18h;04/01/2027 8h\n"
                              "Radiologue neuro;04/01/2027 18h;06/01/2027 8h\n"
                              "Radiologue neuro;04/01/2027;8h\n"
                              "Radiologue neuro;10/01/2027 18h;8h\n"
                              "Radiologue neuro;11/01/2027 7h;9h;bordeaux\n",
              into_roster),
      {"A2: several readers are named", "A3: no reader", "B3: the date \"01/13/2027 18h\"",
       "C3: \"25h\" is not", "D3: centre \"paris\"", "B4: the weekday",
       "C5: the shift does not end after", "C6: the shift lasts more than 24",
       "B7: the time is missing", "B9: Radiologue neuro is already on guard then, in row 8"});
  expect_problems(one_shift("04/01/2027 18h;8h;" + staffed().people[1].rpps, "Début;Fin;RPPS"),
                  {"A2: the RPPS number"});
}

TEST(RosterImport, ReplacesOnlyTheCentresAndDaysThatTheFileCovers) {
  const Directory march = imported(staffed(), sample("roster.csv"), into_roster);
  const std::string file = roster_header + "Radiologue neuro;26/03/2027 20h;8h;lyon\n" +
                           "Radiologue neuro;26/03/2026 20h;8h;lyon\n";
  const ImportPlan plan = plan_of(march, file, into_roster);
  ASSERT_EQ(plan.changes.size(), 3U);
  EXPECT_EQ(plan.changes[1].action, Change::Action::removed);
  EXPECT_EQ(plan.changes[1].detail.french, "ven. 26/03/2027 18h00 – 08h00, lyon");
  const auto command = std::get<PublishRoster>(import_command(march, plan, Role::duty_head));
  EXPECT_EQ(command.version, march.version);
  EXPECT_EQ(command.removed, std::vector<std::uint16_t>{3});
  EXPECT_EQ(command.added.size(), 2U);
  ImportOptions adding = into_roster;
  adding.only_adds = true;
  EXPECT_EQ(imported(march, file, adding).roster.size(), march.roster.size() + 2);
}

TEST(RosterImport, ACorrectedMonthLosesItsMovedOrDeletedFirstAndLastShifts) {
  const Directory published = with_nights({1, 6, 20}, {2, 6, 31});
  const ImportPlan plan = plan_of(published, march_nights({6, 21}, {3, 6}), into_roster);
  EXPECT_EQ(plan.directory.roster, with_nights({6, 21}, {3, 6}).roster);
  EXPECT_EQ(plan.periods.at(0).english, "lyon, Mon 2027-03-01 – Wed 2027-03-31 (Europe/Paris)");
  EXPECT_EQ(plan.warnings.size(), 4U);
  expect_warnings(
      plan_of(published, march_nights({1, 6}, {2, 6, 31}), into_roster),
      {"0: the shift of Radiologue neuro (Sat 2027-03-20 18h00 – 08h00, lyon) is removed"});
}

TEST(RosterImport, APartOfAMonthRemovesNothingOutsideItsDaysAndSaysWhatStays) {
  const Directory published = with_nights({1, 2, 3, 8, 10}, {1, 2, 3, 8, 10});
  const ImportPlan week = plan_of(published, march_nights({8, 10}, {8}), into_roster);
  EXPECT_EQ(week.directory.roster, with_nights({1, 2, 3, 8, 10}, {1, 2, 3, 8}).roster);
  EXPECT_TRUE(week.warnings.back().cause.english.ends_with("The same holds for 5 other shifts"));
  const ImportPlan addition = plan_of(with_nights({6}), march_nights({20}), into_roster);
  EXPECT_EQ(addition.directory.roster, with_nights({6, 20}).roster);
  expect_warnings(addition,
                  {"0: the shift of Radiologue neuro (Sat 2027-03-06 18h00 – 08h00, lyon) stays"});
}

TEST(RosterImport, AMonthLeavesTheEndOfThePreviousNightAndTheNextMonth) {
  const std::string others =
      "Radiologue neuro;01/03/2027 0h;8h\nRadiologue neuro;01/04/2027 18h;8h\n";
  const Directory published = imported(staffed(), march_nights({5, 31}) + others, into_roster);
  EXPECT_EQ(imported(published, march_nights({5}), into_roster).roster,
            imported(staffed(), march_nights({5}) + others, into_roster).roster);
}

TEST(RosterImport, AStatedPeriodIsReplacedExactly) {
  const Directory published = with_nights({1, 2, 3, 4, 5, 9}, {3});
  ImportOptions stated = into_roster;
  stated.period = *typed_days("from", "02/03/2027", "to", "2027-03-08");
  const ImportPlan plan = plan_of(published, march_nights({7}), stated);
  EXPECT_EQ(plan.directory.roster, with_nights({1, 7, 9}, {3}).roster);
  expect_warnings(plan, {});
  EXPECT_EQ(imported(published, "Période;02/03/2027;08/03/2027\n" + march_nights({7}), into_roster)
                .roster,
            plan.directory.roster);
  expect_problems(plan_of(published, march_nights({9}), stated),
                  {"B2: this shift is outside the stated period"});
  stated.replaces_all_centres = true;
  EXPECT_EQ(imported(published, march_nights({7}), stated).roster, with_nights({1, 7, 9}).roster);
}

TEST(RosterExport, APartOfAMonthImportedAgainChangesNothing) {
  const Directory published = with_nights({1, 2, 31});
  for (const sheets::Format format : {sheets::Format::csv, sheets::Format::xlsx}) {
    ExportOptions options{{TableKind::shifts}, format};
    options.last_day = *typed_day("to", "30/03/2027");
    const ImportPlan plan = plan_of(published, *export_tables(published, options), into_roster);
    expect_warnings(plan, {});
    EXPECT_EQ(plan.unchanged, 2U);
    EXPECT_FALSE(plan.has_effect());
  }
}

TEST(RosterImport, WarnsOfImprobableShifts) {
  expect_warnings(one_shift("13/01/2026 18h;8h"), {"B2: this shift is in the past"});
  expect_warnings(one_shift("13/01/2029 18h;8h"), {"B2: this shift is more than a year ahead"});
  expect_warnings(one_shift("16/01/2027 18h30;18h"), {"B2: this shift lasts 23 h 30 min"});
  expect_warnings(one_shift("16/01/2027 18h;18h"), {"B2: this shift lasts 24 h 0 min"});
  expect_warnings(one_shift("16/01/2027 18h;18h08"), {"B2: this shift lasts 0 h 8 min"});
  expect_warnings(one_shift("27/03/2027 8h;8h"), {});
  const auto on_sheet = [](const char* name) {
    const auto book = sheets::write_xlsx(
        {{name, {{"Nom", "Début", "Fin"}, {"Radiologue neuro", "04/01/2027 18h", "8h"}}}});
    return plan_of(staffed(), *book, into_roster);
  };
  expect_warnings(on_sheet("CHU Bordeaux"),
                  {"A2: a title or the sheet names bordeaux, but this shift is at lyon"});
  expect_warnings(on_sheet("Lyon"), {});
}

TEST(RosterImport, ShowsNamesakesWithTheirNumbers) {
  const ImportPlan plan = plan_of(staffed(), sample("roster.csv"), into_roster);
  EXPECT_EQ(plan.changes.at(0).subject, "Radiologue neuro");
  EXPECT_EQ(plan.changes.at(1).subject, "Radiologue homonyme (99900070048)");
}

TEST(RosterImport, KeepsSwapsUnlessAskedToDiscardThem) {
  const Directory published = imported(staffed(), sample("roster.csv"), into_roster);
  Directory live = published;
  const Shift first = live.roster.front();
  const Shift second{PersonId{2}, first.site, first.from, first.until};
  set_shift(live, first, second);
  const std::string between = *export_tables(live, {{TableKind::shifts}});
  set_shift(live, second, {PersonId{3}, first.site, first.from, first.until});
  set_shift(live, live.roster.back(), {});
  for (const std::string& file : {sample("roster.csv"), between}) {
    const ImportPlan plan = plan_of(live, file, into_roster);
    EXPECT_EQ(texts_of(plan.problems), Texts{});
    EXPECT_EQ(plan.changes.size(), 3U);
    EXPECT_FALSE(plan.has_effect());
  }
  expect_problems(
      plan_of(live, roster_header + "Radiologue neuro;25/03/2027 19h;8h;lyon\n", into_roster),
      {"B2: the shift of Radiologue neuro (Thu 2027-03-25 18h00 – 08h00, lyon) was withdrawn"});
  ImportOptions discarding = into_roster;
  discarding.discards_swaps = true;
  EXPECT_EQ(imported(live, sample("roster.csv"), discarding).roster, published.roster);
}

TEST(RosterImport, ASiteLeadChangesOnlyTheirCentre) {
  ImportOptions lead = into_roster;
  lead.role = Role::site_lead;
  lead.own_centre = SiteId{1};
  const Directory march = imported(staffed(), sample("roster.csv"), into_roster);
  const std::string file = sample("roster.csv") + "29/03/2027;18h;8h;Radiologue neuro;;";
  EXPECT_TRUE(plan_of(march, file + "lyon\n", lead).has_effect());
  expect_problems(plan_of(march, file + "bordeaux\n", lead), {"F9: a site lead changes only"});
}

TEST(RosterImport, AFullRosterDropsItsOldestFinishedShifts) {
  Directory full = staffed();
  for (std::int64_t hour = 0; full.roster.size() < limits::roster_count; ++hour) {
    const UtcTime from = new_year_2027 - 24_h * 365 + 1_h * hour;
    full.roster.push_back({PersonId{1}, SiteId{1}, from, from + 1_h});
  }
  for (const bool is_offline : {false, true}) {
    SCOPED_TRACE(is_offline ? "offline" : "online");
    ImportOptions options = into_roster;
    options.is_offline = is_offline;
    // A running federation also makes space for the next publication.
    const std::size_t spare = is_offline ? 0 : limits::published_shifts_count;
    const Directory after = imported(full, sample("roster.csv"), options);
    EXPECT_EQ(after.roster.size(), limits::roster_count - spare);
    EXPECT_EQ(after.roster.front(), full.roster.at(7 + spare));
    options.now = full.roster.front().from;
    expect_problems(plan_of(full, sample("roster.csv"), options),
                    {"0: 8199 shifts after the import"});
  }
}

TEST(RosterImport, ASiteLeadLeavesOtherCentresOldShiftsToTheRoom) {
  Directory full = imported(staffed(), sample("roster.csv"), into_roster);
  for (UtcTime from = new_year_2027 - 24_h * 365; full.roster.size() < limits::roster_count;
       from = from + 1_h)
    full.roster.push_back({PersonId{1}, SiteId{2}, from, from + 1_h});
  ASSERT_TRUE(sort_roster(full));
  ImportOptions lead = into_roster;
  lead.role = Role::site_lead;
  lead.own_centre = SiteId{1};
  const ImportPlan plan =
      plan_of(full, sample("roster.csv") + "29/03/2027;18h;8h;Radiologue neuro;;lyon\n", lead);
  ASSERT_EQ(texts_of(plan.problems), Texts{});
  const auto change = std::get<PublishRoster>(import_command(full, plan, lead.role));
  EXPECT_EQ(change.added.size(), 1u);
  EXPECT_TRUE(change.removed.empty());
}

TEST(RosterExport, AnyRosterAroundAClockChangeIsReadBackExactly) {
  for (unsigned seed = 0; seed < 40; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    const auto half_hours = [&](unsigned most) {
      return 30_min * static_cast<std::int64_t>(random() % most);
    };
    Directory directory = staffed();
    for (std::uint32_t person = 1; person <= 4; ++person) {
      UtcTime from = new_year_2027 + 24_h * (seed % 2 ? 85 : 302) + half_hours(48);
      for (int count = 0; count < 6; ++count) {
        const UtcTime until = from + 30_min + (random() % 4 ? half_hours(8) : 24_h - 30_min);
        directory.roster.push_back(
            {{person}, {static_cast<SiteId::rep>(1 + random() % 3)}, from, until});
        from = until + half_hours(3);
      }
    }
    ASSERT_TRUE(directory.normalise());
    const std::string file =
        *export_tables(directory, {{TableKind::shifts},
                                   seed % 8 < 2 ? sheets::Format::xlsx : sheets::Format::csv,
                                   seed % 3 ? Language::french : Language::english});
    EXPECT_EQ(imported(staffed(), file, into_roster).roster, directory.roster);
    EXPECT_EQ(plan_of(directory, file, into_roster).unchanged, directory.roster.size());
  }
}

TEST(CalendarExport, HasOneReadersShiftsAndEscapesText) {
  Directory march = imported(staffed(), sample("roster.csv"), into_roster);
  march.sites[0].display_name = "Lyon; A\nEND:VEVENT";
  const std::string text = export_calendar(march, PersonId{3}, new_year_2027, Language::french);
  EXPECT_NE(text.find("DTSTART:20270326T170000Z\r\nDTEND:20270327T070000Z\r\n"), std::string::npos)
      << text;
  EXPECT_NE(text.find("LOCATION:Lyon\\; A\\nEND:VEVENT\r\n"), std::string::npos) << text;
  EXPECT_EQ(text.find("BEGIN:VEVENT"), text.rfind("BEGIN:VEVENT"));
}

}  // namespace
}  // namespace vigie::tables
