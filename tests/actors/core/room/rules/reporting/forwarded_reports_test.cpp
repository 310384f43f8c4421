// What a door kept while nobody led comes into the room in its author's name, whatever became of
// the exam meanwhile.
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

const Report* stored_report_of(const Exam& exam, std::uint64_t id) {
  for (const Report& r : exam.reports) {
    if (r.id.value == id) return &r;
  }
  return nullptr;
}

/// Anne reads an exam, and signs where nobody leads.
struct CutOff {
  Night night;
  Actor& anne = night.read(p_anne);
  ExamId exam = night.being_read("A1", anne);
  Epoch epoch = night.exam(exam).epoch;
  FedTime written = night.at;

  Answer file(std::variant<Sign, Preliminary, ReviseReport> report) {
    return night.node(lyon, FileReport{p_anne, written, std::move(report)});
  }
  Answer file_signed() { return file(Sign{exam, epoch, {1}, "normal"}); }
};

TEST(Filing, IsAsIfItsAuthorSignedNow) {
  CutOff c;
  c.night.pass(1_min);
  EXPECT_EQ(c.file_signed().code, Errc::ok);
  const Exam& exam = c.night.exam(c.exam);
  EXPECT_EQ(exam.state, ExamState::validated);
  EXPECT_EQ(exam.reports.front().author, p_anne);
  EXPECT_EQ(exam.reports.front().at, c.written);
  EXPECT_FALSE(c.anne.in_hand());
}

TEST(Filing, AndTheirOwnAskingAgainAreOneReport) {
  for (const bool entry_node_first : {true, false}) {
    CutOff c;
    if (entry_node_first) c.file_signed();
    EXPECT_EQ(c.anne.sign(c.exam, 1, c.epoch).code, Errc::ok);
    if (!entry_node_first) c.file_signed();
    EXPECT_EQ(c.night.exam(c.exam).reports.size(), 1u);
  }
}

TEST(Filing, OfAReassignedExamIsStoredAsLate) {
  CutOff c;
  Actor& bruno = c.night.read(p_bruno);
  bruno.free();
  c.night.node(lyon, ExpireSession{c.anne.session, c.anne.incarnation});
  ASSERT_EQ(bruno.accept_offer(c.exam).code, Errc::ok);
  EXPECT_EQ(c.file_signed().code, Errc::ok);
  EXPECT_EQ(stored_report_of(c.night.exam(c.exam), 1)->kind, ReportKind::late);
  EXPECT_EQ(c.night.state(c.exam), ExamState::reading);
  EXPECT_EQ(c.file_signed().code, Errc::ok);
  EXPECT_EQ(c.night.exam(c.exam).reports.size(), 1u);
}

TEST(Filing, OfWhatCannotBeDoneAnyMoreKeepsTheText) {
  CutOff c;
  EXPECT_EQ(c.file(ReviseReport{c.exam, {7}, ReportKind::addendum, "besides"}).code, Errc::ok);
  EXPECT_EQ(stored_report_of(c.night.exam(c.exam), 7)->kind, ReportKind::late)
      << "it has no report yet";

  const ExamId gone{c.exam.value + 1000};
  EXPECT_EQ(c.file(Sign{gone, c.epoch, {8}, "normal"}).code, Errc::ok);
  EXPECT_TRUE(c.night.room.state().parked().find(ReportId{8}));
}

TEST(Filing, WhatMustBeReadBeforeItIsFinalIsNotReplacedByTheNextText) {
  CutOff c;
  const AskRead ask{c.exam, Purpose::region, Skill::general, Region::head, {}, true, "and here?"};
  ASSERT_EQ(c.anne.say(ask).code, Errc::ok);
  EXPECT_EQ(c.file_signed().code, Errc::ok);
  EXPECT_EQ(c.night.state(c.exam), ExamState::reading);
  EXPECT_EQ(c.anne.sign(c.exam, 1, c.epoch).code, Errc::wrong_state) << "it is hers still";
  ASSERT_EQ(c.anne.say(Preliminary{c.exam, c.epoch, {5}, "another look"}).code, Errc::ok);
  ASSERT_TRUE(stored_report_of(c.night.exam(c.exam), 1));
  EXPECT_EQ(stored_report_of(c.night.exam(c.exam), 1)->kind, ReportKind::late);
}

TEST(Filing, APreliminaryTextDoesNotComeAfterTheReport) {
  CutOff c;
  const Preliminary early{c.exam, c.epoch, {5}, "probably normal"};
  EXPECT_EQ(c.file(early).code, Errc::ok);
  EXPECT_EQ(c.night.state(c.exam), ExamState::preliminary);
  EXPECT_EQ(c.file_signed().code, Errc::ok);
  EXPECT_EQ(c.night.state(c.exam), ExamState::validated);
  const std::size_t reports = c.night.exam(c.exam).reports.size();
  EXPECT_EQ(c.file(Preliminary{c.exam, c.epoch, {6}, "older"}).code, Errc::ok);
  EXPECT_EQ(c.night.exam(c.exam).reports.size(), reports);
}

TEST(Filing, APreliminaryTextReplacesNoneThatWasWrittenAfterIt) {
  CutOff c;
  c.night.pass(1_min);
  ASSERT_EQ(c.anne.say(Preliminary{c.exam, c.epoch, {6}, "from another centre"}).code, Errc::ok);
  EXPECT_EQ(c.file(Preliminary{c.exam, c.epoch, {5}, "probably normal"}).code, Errc::ok);
  ASSERT_TRUE(stored_report_of(c.night.exam(c.exam), 6));
  c.written = c.night.at + 1_min;
  c.night.pass(2_min);
  EXPECT_EQ(c.file(Preliminary{c.exam, c.epoch, {7}, "normal"}).code, Errc::ok);
  EXPECT_TRUE(stored_report_of(c.night.exam(c.exam), 7));
}

TEST(Filing, BeginsWithTheLevelThatKnowsIt) {
  Night night(three_centres(), Level{2});
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("A1", anne);
  const FileReport stored{p_anne, night.at, Sign{exam, night.exam(exam).epoch, {1}, "normal"}};
  const Answer answer = night.node(lyon, stored);
  EXPECT_EQ(answer.code, Errc::unknown_command) << "as who does not know it says";
  EXPECT_EQ(answer.text, "57");
  EXPECT_EQ(night.state(exam), ExamState::reading);
}

TEST(Filing, APreliminaryTextStaysBesideTheSignedOneThatOvertookIt) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("A1", anne);
  const Epoch epoch = night.exam(exam).epoch;
  const FedTime early = night.at;
  night.pass(1_min);
  ASSERT_EQ(anne.sign(exam, 2).code, Errc::ok);
  const FileReport first{p_anne, early, Preliminary{exam, epoch, {1}, "pneumothorax"}};
  ASSERT_EQ(night.node(lyon, first).code, Errc::ok);
  const auto& reports = night.exam(exam).reports;
  ASSERT_EQ(reports.size(), 2u);
  EXPECT_EQ(reports.back().text, "pneumothorax");
  EXPECT_EQ(reports.back().kind, ReportKind::preliminary);
  EXPECT_FALSE(has(night.exam(exam).flags, ExamFlag::late_report));
  EXPECT_EQ(night.state(exam), ExamState::validated);
}

}  // namespace
}  // namespace vigie::room::test
