// Each parser of outside input gets a large input, and one that is a sixteenth of its size. Per
// byte, linear work takes the same processor time for both, and quadratic work sixteen times as
// much for the large one, on any machine. All patients are fictitious.
#include <gtest/gtest.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <functional>
#include <string>
#include <vector>

#include "config/settings/directory_file.hpp"
#include "messages/clinical/hazard.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/item_layout.hpp"
#include "messages/hl7/reports/report_changes.hpp"
#include "messages/hl7/syntax/batch.hpp"
#include "messages/replies/untrusted_json.hpp"
#include "messages/workflow/report_review.hpp"
#include "nodes/office/sheets/reader.hpp"
#include "nodes/pacs/qido/dicom_json.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"
#include "tests/nodes/office/sheets/workbooks.hpp"

namespace vigie {
namespace {

/// Repeats each part between backquotes, with another word for its @ each time.
std::string repeated(std::string_view pattern, int count) {
  std::string out;
  bool is_repeated = false;
  for (const std::string_view part : hl7::split(pattern, '`', pattern.size())) {
    for (int i = 0; i < (is_repeated ? count : 1); ++i) {
      for (const char c : part) {
        if (c != '@') out += c;
        for (int n = 0, rest = i; c == '@' && n < 4; ++n, rest /= 26)
          out += static_cast<char>('a' + rest % 26);
      }
    }
    is_repeated = !is_repeated;
  }
  return out;
}

using Parser = std::function<void(const std::string&)>;

double processor_time(const Parser& parse, const std::string& input) {
  const std::clock_t start = std::clock();
  parse(input);
  return static_cast<double>(std::clock() - start + 1);
}

void expect_linear(const Parser& parse, int count, std::initializer_list<const char*> patterns) {
  constexpr int factor = 16, attempts_max = 3;
  constexpr double ratio_max = 3;
  for (const char* pattern : patterns) {
    const std::string small = repeated(pattern, count / factor), large = repeated(pattern, count);
    parse(small);  // builds static tables
    double ratio = ratio_max;
    for (int attempt = 0; attempt < attempts_max && ratio >= ratio_max; ++attempt) {
      const double small_time = processor_time(parse, small);
      ratio = processor_time(parse, large) / (factor * small_time);
    }
    EXPECT_LT(ratio, ratio_max) << pattern;
  }
}

TEST(Growth, Json) {
  const auto parse = [](const std::string& text) {
    EXPECT_FALSE(replies::parse_untrusted(text, SIZE_MAX, SIZE_MAX).is_discarded());
  };
  expect_linear(parse, 4000,
                {"[`{},`0]", R"({`"@":[],`"":0})", R"(`{"a":`0`,"b":0}`)", R"("`\u00e9`")"});
}

TEST(UntrustedJson, AgreesWithTheLibraryWithinItsLimits) {
  for (const char* text :
       {R"({"b":[1,-2,3.5,{},[[]]],"a":null,"c":{"é":true},"a":"x"})", "[[]]", "7"}) {
    EXPECT_EQ(replies::parse_untrusted(text).dump(), replies::Json::parse(text).dump());
  }
  for (const char* text : {"", "{", "{}x", "[1,]", "\"\xff\"", "1e999"}) {
    EXPECT_TRUE(replies::parse_untrusted(text).is_discarded()) << text;
  }
  for (const auto& [pattern, most] : {std::pair{"`[``]`", 32}, {R"({`"@":0,`"":0})", 255}}) {
    EXPECT_FALSE(replies::parse_untrusted(repeated(pattern, most)).is_discarded());
    EXPECT_TRUE(replies::parse_untrusted(repeated(pattern, most + 1)).is_discarded());
  }
}

TEST(Growth, QidoReplies) {
  expect_linear([](const std::string& text) { (void)pacs::parse_page({}, text); }, 2000,
                {R"([`{"0020000D":{"Value":["1.2"]}},`{}])", R"([{`"@":{},`"":{}}])",
                 R"([{"00080061":{"Value":[`"CT",`""]}}])", "`[``]`"});
}

TEST(Growth, Hl7Messages) {
  const orders::Hospital hospital;
  const auto parsed = [](const std::string& segments) {
    const std::string text = "MSH|^~\\&|RIS|TIMONE|||||ORM^O01|1|P|2.5\r" + orders::lea +
                             orders::orc("NW", "A1") + segments;
    return hl7::Message::parse(hl7::split_batch(text).messages.at(0), {});
  };
  expect_linear(parsed, 4000, {"`NTE|@\r`", "`ADD|@\r`", "NTE|`@\n`"});
  const auto map = [&](const std::string& segments) {
    EXPECT_TRUE(hl7::map_message(*parsed(segments), hospital.feed, {2026, 3, 14}));
  };
  expect_linear(
      map, 640,
      {"`AL1|1||@\r`", "`OBX|1|ST|@||@\r`", "`PV2|||@\r`", "`PID|1||@\r`", "NTE|1||`\\X41\\@~^`"});
}

TEST(Growth, ChangesOfAnOrder) {
  const auto change = [](const std::string& segments) {
    orders::Hospital hospital;
    for (const auto& [control, time] : {std::pair{"NW", "2100"}, {"XO", "2110"}, {"XO", "2105"}}) {
      std::string own = segments;
      std::ranges::replace(own, '%', static_cast<char>('a' + time[2] - '0' + time[3] - '0'));
      EXPECT_TRUE(orders::is_taken(
          hospital.at(time).order(orders::lea + orders::orc(control, "A1") + own)));
    }
  };
  expect_linear(change, 96,
                {"`NTE|1||@%\r`", "`AL1|1||@%\r`", "`OBX|1|ST|2160-0||80 @%\r`",
                 "NTE|1||`allergie au @%, `"});
}

TEST(Overwrites, PredictsTheMergeWithoutMakingIt) {
  std::vector<hl7::ContextItem> items;
  for (const char* code : {"allergy", "creatinine", "note"}) {
    for (const std::string text : {"", "Iode", "Iode, choc", "Iodes", "DFG : ", "DFG : 30"}) {
      items.push_back({code, text});
      items.push_back({code, text + std::string(hl7::withdrawn_mark)});
      items.push_back({code, text + ", le 14/03/2026"});
    }
  }
  for (auto& item : items) item = hl7::parse_sentence(item.code, item.text);
  for (const auto& old : items) {
    for (const auto& item : items) {
      std::vector merged{old};
      hl7::merge_items(merged, {item});
      EXPECT_EQ(hl7::overwrites({old}, item), merged.size() != 2) << old.text << '|' << item.text;
    }
  }
}

TEST(Growth, ClinicalText) {
  const auto read = [](const std::string& text) {
    clinical::hazards_mentioned(text);
    clinical::read_hazard(clinical::HazardKind::allergy, text, {}, {});
  };
  expect_linear(
      read, 480,
      {"`allergie au @, `", "allergie `de `", "`(`", "`créat 1 `", "`iode `: pas de `iode ni `"});
}

TEST(Growth, ReadBackAndComparisonOfReports) {
  const auto review = [](const std::string& text) {
    EXPECT_TRUE(presentation::review_report({Side::left, {}}, text, false, {text}));
    hl7::changed_passages({{ReportKind::addendum, "Avant. " + text + " Après."}}, text);
  };
  expect_linear(review, 160,
                {"`@ `", "`[`", "`CONCLUSION :\n@\n`",
                 "`Fracture @ droite. `\nCONCLUSION :\n`Pas de @ gauche, `"});
}

TEST(Growth, Toml) {
  const auto load = [](const std::string& text) {
    const int file = ::memfd_create("toml", 0);
    EXPECT_EQ(::write(file, text.data(), text.size()), std::ssize(text));
    const auto loaded = settings::load_directory("/proc/self/fd/" + std::to_string(file));
    ::close(file);
    return loaded.error().what;
  };
  expect_linear(load, 4800, {"`@ = 1\n``[[establishment]]\n`", "a = [`1.5,`]", "a = `[`"});
  for (const char* deep : {"`a.`a = 1", "[`'#'.`a]", "a = '''\"''''\n`\"\\\"\".`a = 1"}) {
    EXPECT_NE(load(repeated(deep, 200'000)).find("too many dots"), std::string::npos) << deep;
  }
  EXPECT_EQ(
      load(repeated("# l'a`.`\na = ''\nb = \"\\\"`.`\"\nc = '''\n'`.`'''", 99)).find("syntax"),
      std::string::npos);
}

TEST(Growth, Spreadsheets) {
  const auto read = [](const std::string& bytes) {
    sheets::read_workbook(bytes, [](std::string_view) { return true; });
  };
  expect_linear(read, 4000, {"`@;@\n`", "`;;;;`", "\"`@\n`"});
  expect_linear(
      [&](const std::string& sheet) { read(sheets::workbook_with(sheet)); }, 2000,
      {"<sheetData>`<row><c><v>1</v></c></row>`</sheetData>", "`<a>``</a>`",
       "<sheetData><row><c t='str'><v>`    `</v></c></row>`<row><c/><c><v>1</v></c></row>`"
       "</sheetData><mergeCells><m ref='A1:A9999'/></mergeCells>"});
}

}  // namespace
}  // namespace vigie
