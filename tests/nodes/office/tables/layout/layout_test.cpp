// The layouts of layouts.txt, the choice of blocks, and the account of cells.
#include <algorithm>
#include <utility>

#include "messages/calendar/civil.hpp"
#include "messages/support/text.hpp"
#include "nodes/office/sheets/table.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "tests/nodes/office/sheets/workbooks.hpp"
#include "tests/nodes/office/tables/samples.hpp"

namespace vigie::tables {
namespace {

using CellTexts = std::vector<Texts>;

struct Layout {
  std::string title;
  std::vector<std::pair<std::string, CellTexts>> sheets = {};
  std::string shifts = {};
  Texts problems = {}, warnings = {};
};

Texts cells_of(std::string_view line) {
  Texts cells(1);
  for (const char c : line) c == ';' ? cells.emplace_back() : cells.back() += c;
  return cells;
}

std::vector<Layout> layouts() {
  std::vector<Layout> all;
  std::ifstream file("tests/nodes/office/tables/layout/layouts.txt");
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("== ")) all.push_back({line.substr(3)});
    if (all.empty() || line.starts_with("== ")) continue;
    Layout& one = all.back();
    if (line.starts_with("=> ")) {
      one.shifts = line.substr(3);
    } else if (line.starts_with("!! ") || line.starts_with("?? ")) {
      (line[0] == '!' ? one.problems : one.warnings).push_back(line.substr(3));
    } else if (line.starts_with("-- ")) {
      one.sheets.push_back({line.substr(3), {}});
    } else {
      if (one.sheets.empty()) one.sheets.push_back({"Feuil1", {}});
      one.sheets.back().second.push_back(cells_of(line));
    }
  }
  return all;
}

std::string as_csv(const CellTexts& rows) {
  std::string text;
  for (const Texts& row : rows) text += support::join(row, ";") + '\n';
  return text;
}

std::string as_workbook(const Layout& layout) {
  std::vector<sheets::Table> tables;
  for (const auto& [name, rows] : layout.sheets) {
    tables.push_back({name, {}});
    for (const Texts& row : rows) tables.back().rows.emplace_back(row.begin(), row.end());
  }
  return *sheets::write_xlsx(tables);
}

const Directory& with_named_readers() {
  static const Directory directory =
      imported(centres_only(),
               "Nom;RPPS;Centre;Habilitations\nAnne Aulne;99900000001;lyon;TDM\n"
               "Jean-Paul Buis;99900000002;lyon;TDM\nÉva Charme;99900000003;lyon;TDM\n"
               "Yann Le Genêt;99900000004;bordeaux;TDM\nIF Zoé;99900000005;bordeaux;TDM\n"
               "Marie Pin;99900000006;lyon;TDM\nLuc Pin;99900000007;lyon;TDM\n",
               into_directory);
  return directory;
}

ImportPlan roster_from(const std::string& file, const ImportOptions& options = into_roster) {
  return plan_of(with_named_readers(), file, options);
}

/// In the notation of layouts.txt; a day of another month has that month and its year.
std::string shifts_of(const ImportPlan& plan) {
  Texts texts;
  for (const Shift& shift : plan.directory.roster) {
    const auto from = calendar::civil_time(shift.from, 1_h);
    const std::string month =
        from.year == 2027 && from.month == 1 ? "" : fmt::format("/{}/{}", from.month, from.year);
    texts.push_back(fmt::format("{}{}{}{}:{}-{}", " ABCGIPP"[shift.person.value],
                                " lbm"[shift.site.value], from.day, month, from.hour,
                                calendar::civil_time(shift.until, 1_h).hour));
  }
  return support::join(texts, " ");
}

void expect_parts(const std::vector<sheets::Problem>& problems, const Texts& parts) {
  Texts found = texts_of(problems);
  for (std::size_t i = 0; i < std::min(found.size(), parts.size()); ++i) {
    if (found[i].find(parts[i]) != std::string::npos) found[i] = parts[i];
  }
  EXPECT_EQ(found, parts);
}

TEST(Layouts, GiveTheirShiftsAsWorkbooksAndAsCsv) {
  ASSERT_GT(layouts().size(), 40U);
  for (const Layout& layout : layouts()) {
    SCOPED_TRACE(layout.title);
    const ImportPlan plan = roster_from(as_workbook(layout));
    EXPECT_EQ(shifts_of(plan), layout.shifts);
    expect_parts(plan.problems, layout.problems);
    if (layout.problems.empty()) expect_parts(plan.warnings, layout.warnings);
    if (layout.sheets.size() > 1) continue;
    EXPECT_EQ(shifts_of(roster_from(as_csv(layout.sheets[0].second))), shifts_of(plan));
  }
}

/// @param place As in "file, B2:C9". @param column From 0.
bool covers(const std::string& place, std::size_t row, std::size_t column) {
  const Texts corners = support::split(place.substr(place.rfind(' ') + 1), ":");
  const auto letter = static_cast<char>('A' + column);
  return corners.front()[0] <= letter && letter <= corners.back()[0] &&
         std::stoul(corners.front().substr(1)) <= row &&
         row <= std::stoul(corners.back().substr(1));
}

/// In each cell of the table and around it. A refusal imports nothing, so it counts as a report.
void expect_markers_reported(const Directory& directory, const CellTexts& rows,
                             const ImportOptions& options) {
  const std::size_t width = std::ranges::max(rows, {}, &Texts::size).size() + 1;
  for (std::size_t at = 0; at < (rows.size() + 1) * width; ++at) {
    CellTexts marked = rows;
    marked.emplace_back();
    marked[at / width].resize(width);
    marked[at / width][at % width] = "zzq";
    const ImportPlan plan = plan_of(directory, as_csv(marked), options);
    std::string report = support::join(texts_of(plan.warnings), "\n");
    for (const Change& change : plan.changes) report += change.subject + change.detail.english;
    for (const BlockAccount& block : plan.blocks) {
      for (const auto& line : block.used) report += line.english;
      for (const auto& line : block.unused) report += line.english;
      if (!block.is_chosen && covers(block.place, at / width + 1, at % width)) report += "zzq";
    }
    EXPECT_TRUE(!plan.problems.empty() || report.find("zzq") != std::string::npos)
        << as_csv(marked) << report;
  }
}

TEST(CellAccount, AMarkerInAnyCellOfARosterIsImportedOrReported) {
  const std::vector<Layout> all = layouts();
  for (std::size_t i = 0; i < all.size(); i += 3) {  // all of them take ten seconds
    if (all[i].problems.empty())
      expect_markers_reported(with_named_readers(), all[i].sheets[0].second, into_roster);
  }
}

TEST(CellAccount, AMarkerInAnyCellOfPeopleOrHospitalsIsImportedOrReported) {
  for (const char* name : {"people.csv", "hospitals.csv"}) {
    CellTexts rows = {{"Liste"}};
    for (const std::string& line : support::split(sample(name), "\n"))
      rows.push_back(cells_of(support::trim(line)));
    ASSERT_EQ(texts_of(plan_of(staffed(), as_csv(rows), into_directory).problems), Texts{});
    expect_markers_reported(staffed(), rows, into_directory);
  }
}

TEST(Layouts, EveryTableOfPeopleOnASheetIsRead) {
  const ImportPlan plan = plan_of(
      staffed(), "Nom;Rôles\nUn;support\nTotal;1\nArrivées\nNom;Prénom;Rôles\nDeux;Léa;support\n",
      into_directory);
  expect_warnings(plan, {"A3: \"Total\" is not used"});
  EXPECT_EQ(plan.changes.size(), 2U);
}

TEST(Layouts, ATraineeInAnUnknownColumnIsReported) {
  expect_warnings(plan_of(staffed(), "Nom;Rôles;Statut\nUn;support;Interne\n", into_directory),
                  {"C1: unknown column", "C2: the remark"});
}

TEST(Layouts, TheUserChoosesByNameOrNumber) {
  const auto all = layouts();
  const std::string book = as_workbook(*std::ranges::find(all, "two versions", &Layout::title));
  const auto chosen = [&](Texts blocks) {
    ImportOptions options = into_roster;
    options.blocks = std::move(blocks);
    return roster_from(book, options);
  };
  EXPECT_EQ(chosen({}).blocks.at(1).place, "file, Janvier (2), A1:B2");
  EXPECT_EQ(shifts_of(chosen({"janvier"})), "Al11:18-8");
  EXPECT_EQ(shifts_of(chosen({"2"})), "Bl11:18-8");
  EXPECT_EQ(shifts_of(chosen({"1", "2"})), "Al11:18-8 Bl11:18-8");
  expect_problems(chosen({"1", "Mars"}), {"0: \"Mars\" is not a sheet"});
}

TEST(Layouts, TheStatedPeriodCompletesDates) {
  ImportOptions options = into_roster;
  options.period = *typed_days("from", "20/12/2027", "to", "10/01/2028");
  for (const std::string rows : {"31/12;Aulne\n1er janv.;Buis", "31;Aulne\n1;Buis"}) {
    EXPECT_EQ(shifts_of(roster_from("Date;18h-8h\n" + rows, options)),
              "Al31/12/2027:18-8 Bl1/1/2028:18-8");
  }
}

TEST(Layouts, AMergedNameCountsForEachDayAndAHiddenOneOrANoteForNone) {
  const auto row = [](const std::string& attributes, const Texts& cells) {
    std::string xml = "<row" + attributes + '>';
    for (const std::string& text : cells) xml += "<c t='str'><v>" + text + "</v></c>";
    return xml + "</row>";
  };
  const ImportPlan plan = roster_from(sheets::workbook_with(
      "<sheetData>" + row("", {"", "16/01/2027", "17/01/2027"}) + row("", {"18h-8h", "Aulne"}) +
          row(" hidden='1'", {"", "Buis"}) +
          "</sheetData><mergeCells><mergeCell ref='B2:C2'/></mergeCells>",
      "", "<comment ref='C4'><text><t>Dr </t><r><t>If</t></r></text></comment>"));
  EXPECT_EQ(shifts_of(plan), "Al16:18-8 Al17:18-8");
  expect_warnings(plan, {"B3: hidden shifts", "C4: the remark \"Dr If\""});
}

}  // namespace
}  // namespace vigie::tables
