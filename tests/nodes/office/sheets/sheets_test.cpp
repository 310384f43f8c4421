// nodes/office/sheets: what is written is read back, and bad or oversized files are refused with a
// cause.
#include <gtest/gtest.h>

#include <map>
#include <random>

#include "nodes/office/sheets/reader.hpp"
#include "nodes/office/sheets/table.hpp"
#include "tests/nodes/office/sheets/workbooks.hpp"

namespace vigie::sheets {
namespace {

using Grid = std::vector<std::vector<std::string>>;

Workbook workbook_in(std::string_view bytes) {
  return read_workbook(bytes, [](std::string_view text) { return text == "a" || text == "b"; });
}

Grid grid_in(std::string_view bytes) {
  const Workbook book = workbook_in(bytes);
  if (book.problem) return {{book.problem->cause.english}};
  Grid grid;
  for (const Row& row : book.sheets.at(0).rows) {
    grid.emplace_back();
    for (const Cell& cell : row.cells) grid.back().push_back(cell.text);
  }
  return grid;
}

bool is_refused_for(std::string_view bytes, const std::string& cause) {
  const Workbook book = workbook_in(bytes);
  return book.problem && book.problem->cause.english.find(cause) != std::string::npos;
}

TEST(CsvWriter, MarksTextThatASpreadsheetWouldEvaluateOrConvert) {
  const Table table{"t", {{"Léa", "0123", "=1+1", "a;@b", "18h00", std::int64_t{-7}, 1.5, {}}}};
  EXPECT_EQ(write_csv(table, CsvStyle::french),
            "\xef\xbb\xbf\"Léa\";\"'0123\";\"'=1+1\";\"a;'@b\";\"18h00\";-7;\"1,5\";\r\n");
  EXPECT_TRUE(write_csv({"t", {{"lun. 04/01/2027"}}}, CsvStyle::french)
                  .ends_with("'lun. 04/01/2027\"\r\n"));
  EXPECT_EQ(write_csv(table, CsvStyle::plain),
            "\"Léa\",\"0123\",\"'=1+1\",\"a;'@b\",\"18h00\",-7,1.5,\r\n");
}

TEST(Sheets, AnyTextIsReadBackAsItWasWritten) {
  const std::vector<std::string> pieces = {"'", "\"", "=", "-", ";",  ",",  " ",      "\n", "é",
                                           "0", "x",  "<", "&", "＝", "\t", "_x0041", "_"};
  std::mt19937 random(1);
  Table table{"t", {{"a", "b"}}};
  Grid expected = {{"a", "b"}};
  for (int row = 0; row < 500; ++row) {
    std::string text;
    for (auto count = random() % 6; count > 0; --count) text += pieces[random() % pieces.size()];
    text.insert(random() % 2 ? 0 : text.size(), "y");
    table.rows.push_back({text, text});
    expected.push_back({text, text});
  }
  EXPECT_EQ(grid_in(write_csv(table, CsvStyle::french)), expected);
  EXPECT_EQ(grid_in(write_csv(table, CsvStyle::english)), expected);
  EXPECT_EQ(grid_in(*write_xlsx({table})), expected);
}

TEST(CsvReader, FindsTheEncodingAndTheSeparator) {
  const Grid expected = {{"a", "b"}, {"é, œ", "2"}};
  EXPECT_EQ(grid_in("a;b\r\n\xe9, \x9c;2\r\n"), expected);
  EXPECT_EQ(grid_in("\xef\xbb\xbf"
                    "a,b\n\n,\n\"é, œ\",2"),
            expected);
  EXPECT_EQ(grid_in("a\tb\ré, œ\t=\"2\"\r"), expected);
  EXPECT_EQ(grid_in(std::string("\xff\xfe"
                                "a\0;\0b\0",
                                8)),
            (Grid{{"a", "b"}}));
  EXPECT_EQ(grid_in(std::string("a\0;\0\xe9\0", 6)), (Grid{{"a", "é"}}));
  EXPECT_EQ(grid_in("a;\xab\xa0\xe9t\xe9\xa0\xbb").size(), 1U) << "its end is also valid UTF-8";
  EXPECT_EQ(workbook_in("title\r\n\r\na;b\r\n").sheets.at(0).rows.at(1).number, 3U);
}

TEST(CsvReader, RefusesWhatItWouldMisread) {
  EXPECT_TRUE(
      is_refused_for("a;b\nL\x8e"
                     "a;1\n",
                     "Windows-1252"));
  EXPECT_TRUE(
      is_refused_for("a;b\nLéa;L\xe9"
                     "a\n",
                     "Windows-1252"));
  EXPECT_TRUE(is_refused_for("\xd0\xcf\x11\xe0", ".xls"));
  const Workbook open_quote = workbook_in("a;b\n1;\"2\n3;4\n");
  ASSERT_TRUE(open_quote.problem);
  EXPECT_EQ(open_quote.problem->row, 2U);
  EXPECT_EQ(open_quote.problem->column, 2U);
}

TEST(XlsxReader, ReadsInlineRichMergedAndComputedCells) {
  const std::string bytes = workbook_with(
      R"(<sheetData><row r="2"><c r="A2" t="inlineStr"><is><r><t>a</t></r><r><t> </t></r><r><t>b)"
      R"(</t></r></is></c><c r="C2"><v>1.0001234567E10</v></c></row>)"
      R"(<row><c r="B3" t="str"><f>A2</f><v>a b</v></c><c t="e"><v>#REF!</v></c></row></sheetData>)"
      R"(<mergeCells><mergeCell ref="A2:A3"/></mergeCells>)",
      R"(<workbookPr date1904="1"/>)");
  EXPECT_EQ(grid_in(bytes), (Grid{{"a b", "", "10001234567"}, {"a b", "a b", "#REF!"}}));
  const Sheet sheet = workbook_in(bytes).sheets.at(0);
  EXPECT_TRUE(sheet.rows.at(1).cells.at(2).is_error);
  EXPECT_EQ(sheet.serial_of_1970, 24107);
}

std::string styled_workbook(const std::string& styles, const std::string& cells) {
  return zipped(
      {{"xl/workbook.xml", R"(<workbook><sheets><sheet name="S" r:id="1"/></sheets></workbook>)"},
       {"xl/_rels/workbook.xml.rels",
        R"(<r><Relationship Id="1" Type="x/worksheet" Target="s.xml"/>)"
        R"(<Relationship Id="2" Type="x/styles" Target="f.xml"/></r>)"},
       {"xl/f.xml", "<s>" + styles + "</s>"},
       {"xl/s.xml", "<w><sheetData><row>" + cells + "</row></sheetData></w>"}});
}

TEST(XlsxReader, OneDayInAnElapsedTimeFormatIsMidnight) {
  const std::string bytes = styled_workbook(
      R"(<numFmts><numFmt numFmtId="165" formatCode="[hh]:mm"/></numFmts>)"
      R"(<cellXfs><xf numFmtId="0"/><xf numFmtId="46"/><xf numFmtId="165"/></cellXfs>)",
      R"(<c><v>1</v></c><c s="1"><v>1</v></c><c s="2"><v>1</v></c>)");
  EXPECT_EQ(grid_in(bytes), (Grid{{"1", "24:00", "24:00"}}));
}

TEST(XlsxReader, MarksStruckCellsAndRuns) {
  const std::string bytes =
      styled_workbook(R"(<fonts><font><strike val="false"/></font><font><strike/></font></fonts>)"
                      R"(<cellXfs><xf fontId="0"/><xf fontId="1"/></cellXfs>)",
                      R"(<c><v>1</v></c><c s="1"><v>2</v></c><c s="9"><v>3</v></c>)"
                      R"(<c t="inlineStr"><is><r><rPr><strike/></rPr><t>a</t></r></is></c>)");
  const Workbook book = workbook_in(bytes);
  std::vector<bool> struck;
  for (const Cell& cell : book.sheets.at(0).rows.at(0).cells) struck.push_back(cell.is_struck);
  EXPECT_EQ(struck, (std::vector{false, true, false, true}));
}

TEST(XlsxReader, TheFormatDecidesWhatANumberShows) {
  const Grid cases = {{"h:mm", "n", "1.3333333333333335", "08:00"},
                      {"[$-F400]H:MM:SS\\ AM/PM", "n", "1", "24:00"},
                      {"[Red]hh\"h du matin\"mm;@", "n", "0.99999999999", "24:00"},
                      {"[$-40C][h]:mm", "n", "1.3333333333333335", "32:00"},
                      {"00\"h\"00", "n", "830", "08:30"},
                      {"0\"h00\"", "n", "18", "18"},
                      {"General", "n", " 7.9999999999999991 ", "8"},
                      {"ddd d", "n", "46398", "2027-01-11"},
                      {"h:mm", "d", "07:59:59.9999999999984025", "08:00"},
                      {"h:mm", "d", "1899-12-31T08:00:00", "08:00"},
                      {"d/m h:mm", "d", "2027-01-11T23:59:59.9999", "2027-01-12"},
                      {"d/m h:mm", "d", "2027-01-11T18:00:00.000Z", "2027-01-11 18:00"},
                      {"@", "str", "a_x000D__x000a__x00E9__x005F_x0041_", "a\né_x0041_"}};
  for (const auto& one : cases) {
    const std::string bytes =
        styled_workbook("<numFmts><numFmt numFmtId='164' formatCode='" + one[0] +
                            "'/></numFmts><cellXfs><xf numFmtId='164'/></cellXfs>",
                        "<c r='b1' t='" + one[1] + "'><v>" + one[2] + "</v></c>");
    EXPECT_EQ(grid_in(bytes), (Grid{{"", one[3]}})) << one[0];
  }
}

TEST(XlsxReader, MarksHiddenAndMergedCells) {
  const Sheet sheet =
      workbook_in(
          workbook_with(
              "<cols><col min='3' max='3' "
              "hidden='true'/></cols><sheetData><row><c><v>1</v></c><c><v>2</v></c>"
              "<c><v>3</v></c></row><row hidden='1'><c r='D2'><v>4</v></c></row></sheetData>"
              "<autoFilter><filterColumn><filters/></filterColumn></autoFilter>"
              "<mergeCells><mergeCell ref='A1:B2'/></mergeCells>"))
          .sheets.at(0);
  const Row &first = sheet.rows.at(0), &second = sheet.rows.at(1);
  EXPECT_EQ(first.cells.at(0).span, 2U);
  EXPECT_FALSE(first.is_hidden || first.cells[0].is_hidden || first.cells[0].is_copy);
  EXPECT_TRUE(first.cells.at(1).is_hidden && first.cells.at(2).is_hidden);
  EXPECT_TRUE(second.is_hidden && second.cells.at(0).is_copy && sheet.is_filtered);
}

TEST(XlsxReader, FollowsRelationsAndNamesHiddenSheets) {
  const std::string bytes =
      zipped({{"_rels/.rels", "<r><R Type='x/officeDocument' Target='/a/b2.xml'/></r>"},
              {"a/b2.xml",
               "<w><sheets><s name='S' id='1'/><s name='H' id='1' state='hidden'/></sheets></w>"},
              {"a/_rels/b2.xml.rels",
               "<r><R Id='1' Type='x/worksheet' Target='../c/./s.xml'/><R Type='x/sharedStrings' "
               "Target='none'/></r>"},
              {"C\\s.xml", "<w><sheetData><row><c><v>1</v></c></row></sheetData></w>"}});
  EXPECT_EQ(grid_in(bytes), (Grid{{"1"}}));
  EXPECT_TRUE(workbook_in(bytes).sheets.at(1).is_hidden);
}

TEST(XlsxReader, ASheetBeyondALimitLeavesTheOthersReadable) {
  const Workbook book =
      workbook_in(*write_xlsx({{"wide", {std::vector<Value>(columns_max + 1, "x"), {"a"}}},
                               {"note", {{std::string(cell_bytes_max + 1, 'x')}, {"a"}}},
                               {"small", {{"x"}, {"a"}}}}));
  ASSERT_EQ(book.sheets.size(), 3U);
  for (const Sheet& sheet : book.sheets) {
    EXPECT_EQ(sheet.problem.has_value(), sheet.name != "small");
    EXPECT_EQ(sheet.rows.at(1).cells.at(0).text, "a");
  }
}

TEST(CsvReader, FindsTheSeparatorWithoutKnownHeadings) {
  EXPECT_EQ(grid_in(",1\nx,y; z\n"), (Grid{{"", "1"}, {"x", "y; z"}}));
  EXPECT_EQ(grid_in("a, c;\nx;y, z\n"), (Grid{{"a, c"}, {"x", "y, z"}}));
}

TEST(Sheets, ADateIsWrittenAsADate) {
  const Table table{"t", {{Date{2027, 1, 4}}}};
  EXPECT_EQ(write_csv(table, CsvStyle::french),
            "\xef\xbb\xbf"
            "04/01/2027\r\n");
  EXPECT_EQ(grid_in(*write_xlsx({table})), (Grid{{"2027-01-04"}}));
}

TEST(Sheets, AFileBeyondALimitIsRefused) {
  EXPECT_TRUE(is_refused_for(std::string(file_bytes_max + 1, 'a'), "larger than 8 MiB"));
  EXPECT_TRUE(is_refused_for(std::string(cell_bytes_max + 1, 'a'), "bytes in one cell"));
  EXPECT_TRUE(is_refused_for(std::string(columns_max, ';') + "a", "more than 400 columns"));
  std::string rows;
  for (std::size_t i = 0; i <= rows_max; ++i) rows += "1\n";
  EXPECT_TRUE(is_refused_for(rows, "more than 40000 rows"));
  EXPECT_TRUE(is_refused_for(workbook_with(std::string(unpacked_bytes_max, ' ')), "when unpacked"));
}

TEST(XlsxReader, ADamagedWorkbookIsRefusedOrReadUnchanged) {
  const std::string whole = *write_xlsx({{"t", {{"a", "b"}, {"c", "d"}}}});
  for (std::size_t at = 4; at < whole.size(); at += 7) {
    std::string damaged = whole;
    damaged[at] = static_cast<char>(damaged[at] ^ 0x55);
    if (!workbook_in(damaged).problem) {
      EXPECT_EQ(grid_in(damaged), grid_in(whole)) << "byte " << at;
    }
    EXPECT_TRUE(is_refused_for(whole.substr(0, at), "damaged")) << "cut at " << at;
  }
}

}  // namespace
}  // namespace vigie::sheets
