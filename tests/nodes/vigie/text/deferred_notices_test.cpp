// What a reader hears between two exams: once, and of what concerns them.
#include "nodes/vigie/text/deferred_notices.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "tests/nodes/vigie/sample_replies.hpp"

namespace vigie::cli {
namespace {

class BetweenExamsTest : public ::testing::Test {
 protected:
  /// What was said since the last time.
  std::vector<std::string> take_notices() { return std::exchange(printed_notices_, {}); }

  replies::ExamDetail& add(const std::string& number, ExamState state, const std::string& reader) {
    return exams[number] = sample_exam(number, state, reader);
  }

  void start_reading(const std::string& number) {
    add(number, ExamState::reading, "anne").epoch = {0, 70};
    sessions.readers.emplace_back().role = Role::reader;
    sessions.readers.back().exam = number;
  }

  Json answer(QueryKind kind, const std::string& argument) {
    if (kind == QueryKind::roster && argument == "1") return replies::to_json(roster);
    if (kind == QueryKind::readers && argument == "105") return replies::to_json(sessions);
    if (kind == QueryKind::exams) return replies::to_json(lists[argument]);
    return replies::to_json(exams.at(argument));
  }

  std::map<std::string, replies::ExamDetail> exams;
  std::map<std::string, replies::ExamList> lists;  ///< by filter
  replies::ShiftList roster;
  replies::ReaderList sessions;
  DeferredNotices news{{[this](QueryKind kind, const std::string& argument, const auto& then) {
                          then(answer(kind, argument));
                        },
                        [this](const std::string& op, const Json&, const std::string& text) {
                          printed_notices_.push_back(op + ": " + text);
                        },
                        "anne",
                        {105},
                        [](const std::string& exam) { return exam == "K"; }}};

 private:
  std::vector<std::string> printed_notices_;
};

TEST_F(BetweenExamsTest, AReadingThatWasAskedForIsShownOnceItIsDone) {
  add("A", ExamState::reading, "anne").children = {"B", "C"};
  add("B", ExamState::reading, "lea").purpose = Purpose::opinion;
  add("C", ExamState::offered, "luc").purpose = Purpose::recourse;
  news.asked("A");
  news.refresh();
  EXPECT_TRUE(take_notices().empty());
  exams["B"].state = ExamState::delivered;
  news.refresh();
  EXPECT_EQ(take_notices(), std::vector<std::string>{"heard: avis sur A, de lea : voir B"});
  EXPECT_TRUE(news.awaits("A")) << "the other is still being read";
  news.refresh();
  EXPECT_TRUE(take_notices().empty());
  exams["C"].state = ExamState::delivered;
  news.query_readings("A");
  EXPECT_EQ(take_notices().size(), 1u);
  EXPECT_FALSE(news.awaits("A"));
}

TEST_F(BetweenExamsTest, ChangesAfterOnesOwnReportNeedAReview) {
  add("A", ExamState::delivered, "anne").tasks = {sample_task(TaskKind::images_after_report)};
  add("B", ExamState::delivered, "lea").tasks = {sample_task(TaskKind::images_after_report)};
  add("C", ExamState::delivered, "anne").tasks = {sample_task(TaskKind::critical_result)};
  lists["tasks"].exams = {exams["A"], exams["B"], exams["C"]};
  news.refresh();
  EXPECT_EQ(take_notices(),
            std::vector<std::string>{
                "task: A : regarder les images reçues ou retirées après le compte rendu "
                "(lecteur ; fait A images COMMENTAIRE)"});
  news.refresh();
  EXPECT_TRUE(take_notices().empty());
}

TEST_F(BetweenExamsTest, AnOffRosterReaderIsNotifiedWhenThatBeginsAndEnds) {
  roster.binds = true;
  roster.shifts.resize(2);
  roster.shifts[0].reader_id = {7};
  roster.shifts[0].state = replies::Attendance::present;
  roster.shifts[1].reader_id = {105};
  roster.shifts[1].state = replies::Attendance::to_come;
  news.refresh();
  EXPECT_NE(take_notices().at(0).find("TABLEAU DE GARDE : rien ne vous est proposé"),
            std::string::npos);
  news.refresh();
  EXPECT_TRUE(take_notices().empty());
  roster.shifts[1].state = replies::Attendance::present;
  news.refresh();
  EXPECT_EQ(take_notices().size(), 1u);
}

TEST_F(BetweenExamsTest, AnExamAssignedBeforeACutIsSignedUnderItsOwnEpoch) {
  start_reading("A");
  news.query_current_exam();
  EXPECT_NE(take_notices().at(0).find("tardif A TEXTE"), std::string::npos);
  EXPECT_EQ(news.held("A"), (Epoch{0, 70}));
  news.query_current_exam();
  EXPECT_TRUE(take_notices().empty());
  news.let_go("A");
  EXPECT_EQ(news.held("A"), Epoch{});
}

TEST_F(BetweenExamsTest, ALateReportAndItsOutcomeAreShown) {
  add("A", ExamState::delivered, "anne").reports = {sample_report(ReportKind::late)};
  lists["mine"].exams = {exams["A"]};
  news.refresh();
  EXPECT_NE(take_notices().at(0).find("gardé à côté"), std::string::npos);
  news.refresh();
  EXPECT_TRUE(take_notices().empty());
  lists.clear();
  exams["A"].reports = {sample_report(ReportKind::final_, 1)};
  news.refresh();
  EXPECT_EQ(take_notices(),
            std::vector<std::string>{"beside: A : votre texte est devenu le compte rendu"});
  news.refresh();
  EXPECT_TRUE(take_notices().empty());
}

TEST_F(BetweenExamsTest, ATextThatIsNotAdoptedIsNotTheReportThoughItsAuthorWroteThat) {
  add("A", ExamState::delivered, "anne").reports = {sample_report(ReportKind::final_, 1, {8}),
                                                    sample_report(ReportKind::late)};
  lists["mine"].exams = {exams["A"]};
  news.refresh();
  EXPECT_EQ(take_notices().size(), 1u);
  exams["A"].reports[1].settled = true;
  news.refresh();
  EXPECT_EQ(take_notices(),
            std::vector<std::string>{"beside: A : votre texte reste à côté, il n'est pas "
                                     "le compte rendu"});
}

TEST_F(BetweenExamsTest, TheAuthorOfAWithdrawnReportIsShownHowToReplaceIt) {
  add("A", ExamState::delivered, "anne").tasks = {sample_task(TaskKind::new_report)};
  lists["tasks"].exams = {exams["A"]};
  news.list_tasks();
  EXPECT_EQ(take_notices(), std::vector<std::string>{
                                "task: A : COMPTE RENDU RETIRÉ, à refaire : rectifier A TEXTE"});
}

TEST_F(BetweenExamsTest, ALocallyStoredReportIsNotAskedForAgain) {
  start_reading("K");
  news.query_current_exam();
  EXPECT_TRUE(take_notices().empty());
}

}  // namespace
}  // namespace vigie::cli
