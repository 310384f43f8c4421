#include "messages/support/text.hpp"
#include "tests/nodes/audit/trail_rig.hpp"

namespace vigie::audit::test {
namespace {

bool mentions(const std::vector<std::string>& problems, const std::string& text) {
  return std::ranges::any_of(
      problems, [&](const std::string& p) { return p.find(text) != std::string::npos; });
}

/// Centre 1 writes a checkpoint, and centre 2 witnesses it.
void witness(Rig& first, const Rig& second) {
  first.now = first.now + Trail::checkpoint_interval;
  first.trail->maintain();
  const AuditHead head = first.trail->synced_head().value();
  const std::string detail = "site=1 trail=" + std::to_string(head.trail) +
                             " sequence=" + std::to_string(head.sequence) +
                             " hash=" + support::to_hex(head.hash);
  second.trail->record({}, {.kind = AuditKind::witness, .what = "other", .detail = detail});
  second.trail->flush();
}

struct Witnessed : ::testing::Test {
  Witnessed() {
    first.start();
    second.start();
    for (std::uint64_t exam = 1; exam <= 2; ++exam) {
      first.read(exam);        // lines 3 and 5
      witness(first, second);  // lines 4 and 6
    }
  }
  Verdict verdict() const { return verify({first.source(1), second.source(2)}, {}).at(0); }
  Rig first, second;
};

TEST(Verification, AnyChangedByteIsFound) {
  Rig rig;
  rig.start();
  rig.read(1);
  rig.read(2);
  const std::vector<std::string> lines = rig.lines();
  for (std::size_t at = 0; at < lines[2].size(); ++at) {
    std::vector<std::string> changed = lines;
    changed[2][at] = changed[2][at] == '1' ? '2' : '1';
    rig.replace_lines(changed);
    ASSERT_NE(rig.problems(), intact) << changed[2];
  }
}

TEST(Verification, AnEditedOrRemovedLineIsNamedWhereverAPageEnds) {
  Rig rig;
  rig.start();
  for (std::uint64_t exam = 1; exam <= 130; ++exam) rig.read(exam);
  const std::vector<std::string> lines = rig.lines();
  const std::uint64_t page_end = rig.source().read({.verifies = true})->last;
  ASSERT_LT(page_end + 3, lines.size());
  for (std::uint64_t sequence = page_end - 1; sequence <= page_end + 2; ++sequence) {
    const std::string name = "line " + std::to_string(sequence);
    std::vector<std::string> changed = lines;
    std::string& line = changed[sequence - 1];
    line.replace(line.find("|104|"), 5, "|105|");
    rig.replace_lines(changed);
    EXPECT_EQ(rig.problems().size(), 1U);
    EXPECT_TRUE(mentions(rig.problems(), name + " does not match its hash"));
    changed.erase(changed.begin() + static_cast<std::ptrdiff_t>(sequence - 1));
    rig.replace_lines(changed);
    EXPECT_EQ(rig.problems(), std::vector{name + " is missing"});
  }
}

TEST(Verification, ARenamedFileIsNamed) {
  Rig rig;
  rig.start();
  std::filesystem::rename(rig.path(), rig.settings.folder / "000000000001-2020-01-01.log");
  EXPECT_TRUE(mentions(rig.problems(), "another day"));
}

TEST_F(Witnessed, AnUntouchedTrailIsConfirmedAcrossARestart) {
  first.start();
  witness(first, second);
  EXPECT_EQ(verdict().problems, intact);
  EXPECT_EQ(verdict().witnessed_through, 8U);
}

TEST_F(Witnessed, ARewriteWithNewHashesIsNamedAlsoAfterLaterCheckpoints) {
  std::vector<std::string> lines = first.lines();
  lines[4].replace(lines[4].find("|104|"), 5, "|105|");
  AuditHead head;
  for (std::string& line : lines) {
    const std::string hashed(parse_line(line)->hashed);
    line.clear();
    append_line(line, head, hashed.substr(hashed.find('|') + 1));
    line.pop_back();
  }
  first.replace_lines(lines);
  first.start();
  witness(first, second);
  EXPECT_EQ(first.problems(), intact);
  EXPECT_TRUE(mentions(verdict().problems,
                       "rewritten between line 5 and line 6, which centre-2 witnessed"));
}

TEST_F(Witnessed, ACutEndIsNamed) {
  std::vector<std::string> lines = first.lines();
  lines.resize(4);
  first.replace_lines(lines);
  EXPECT_TRUE(mentions(verdict().problems, "it ends before line 6"));
  const auto own = parse_page(first.trail->answer(anne, R"({"verify":true})").value());
  EXPECT_TRUE(mentions(own->problems, "lines 5 to 6 are missing"));
}

TEST_F(Witnessed, AWipedFolderIsNamed) {
  std::filesystem::remove_all(first.settings.folder);
  first.start();
  witness(first, second);
  EXPECT_EQ(verdict().problems.size(), 1U);
  EXPECT_TRUE(mentions(verdict().problems, "an earlier trail was lost or replaced"));
}

TEST_F(Witnessed, ACheckpointWrittenDuringTheVerificationIsNoProblem) {
  Source later = second.source(2);
  later.read = [&, read = later.read, is_first = true](const PageRequest& request) mutable {
    if (std::exchange(is_first, false)) witness(first, second);
    return read(request);
  };
  EXPECT_EQ(verify({first.source(1), later}, {}).at(0).problems, intact);
}

TEST(Pages, EachMatchingLineIsListedOnce) {
  Rig rig;
  rig.start();
  const UtcTime start = rig.now;
  for (std::uint32_t i = 0; i < 600; ++i, rig.now = rig.now + 10_min) {
    rig.read(1 + i % 2, {PersonId{1 + i % 3}, anne.key});
  }
  const auto count = [&](PageRequest request) {
    std::size_t lines = 0;
    for (Page page; !page.is_last; request.cursor = cursor_after(page)) {
      page = rig.source().read(request).value();
      lines += page.lines.size();
    }
    return lines;
  };
  EXPECT_EQ(count({.order = "A1"}), 600U);
  EXPECT_EQ(count({.exams = {ExamId{2}}}), 300U);
  EXPECT_EQ(count({.exams = {ExamId{2}}, .person = PersonId{3}}), 100U);
  EXPECT_EQ(count({.order = "A1", .from = start + 30_h, .until = start + 70_h}), 240U);
  EXPECT_EQ(count({.cursor = {UINT64_MAX, UINT64_MAX}}), 0U);
}

TEST(Pages, ABadRequestIsRefusedAndRecorded) {
  Rig rig;
  rig.start();
  for (const char* request :
       {"", "[]", R"({"person":-1})", R"({"person":4294967296})", R"({"exams":["x"]})",
        R"({"from":1e30})", R"({"file":"../x"})", R"({"name":"x"})"}) {
    const auto page = rig.trail->answer(anne, request);
    ASSERT_FALSE(page) << request;
    EXPECT_EQ(page.error().code, Errc::bad_value);
  }
  rig.trail->flush();
  EXPECT_EQ(rig.count("|audit|list|bad_value|104|"), 1U);
}

TEST(AuditPage, KeepsItsReleasedFormAndNeedsEveryMember) {
  const std::string released =
      R"({"file":1,"offset":2,"is_last":true,"lines":["a"],"damaged":3,"problems":[],)"
      R"("trail":18446744073709551615,"first":5,"last":6,"first_time":"t","expired_through":4,)"
      R"("own":[[0,0,6,"ab","t"]],"witnessed":[[2,7,8,"cd","u"]]})";
  EXPECT_EQ(replies::json_text(parse_page(released).value()), released);
  const auto changed = [&](const char* patch) {
    auto json = replies::Json::parse(released);
    json.merge_patch(replies::Json::parse(patch));
    return parse_page(json.dump());
  };
  EXPECT_TRUE(changed(R"({"newer":1,"own":[[0,0,6,"ab","t","newer"]]})"));
  EXPECT_FALSE(changed(R"({"problems":null})"));
  EXPECT_FALSE(changed(R"({"problems":[1]})"));
  EXPECT_FALSE(changed(R"({"witnessed":[[2,7]]})"));
  EXPECT_FALSE(parse_page("{"));
}

}  // namespace
}  // namespace vigie::audit::test
