// AI results that need a person (domain A4).
#include "actors/core/room/rules/imaging.hpp"
#include "tests/actors/core/room/imaging_night.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct ResultTasks : ::testing::Test {
  Answer send(const std::string& number = "N1", const std::string& patient = "P1",
              Verdict verdict = Verdict::positive) {
    return night.node(lyon, night.result(number, patient, verdict));
  }
  bool is_asked() const { return has_task(night.exam(exam), TaskKind::ai_result); }
  Errc close(Actor& who) const {
    return who.say(CloseTask{exam, TaskKind::ai_result, "seen"}).code;
  }
  std::size_t incidents() const {
    return night.room.state().memos_of(MemoKind::refused_order).size();
  }
  void read() {
    anne.next();
    night.report(night.study("1.1", "N1", "P1"));
    night.wait(5_min);
    ASSERT_EQ(night.state(exam), ExamState::reading);
  }
  std::string archived() {
    anne.sign(exam, 7);
    night.acknowledge(exam);
    night.wait(13_h);
    EXPECT_FALSE(night.has_exam(exam));
    return night.archive.back().bytes;
  }

  ImagingNight night;
  ExamId exam = night.awaiting("N1", "P1");
  Actor& anne = night.read(p_anne);
};

TEST_F(ResultTasks, ThePlacerOrFillerNumberFindsTheExamBeforeOrAfterItsOrder) {
  EXPECT_EQ(send("O-N1").exam, exam);
  NoteFinding early = night.result("UNKNOWN", "P2");
  early.sealed += "obr3=F2\n";
  night.node(lyon, early);
  Request order = night.order_of("N2", "P2");
  order.sealed += "orc3=F2^RAD\n";
  EXPECT_EQ(night.exam(night.ordered(order)).urgency, Urgency::p1);
  EXPECT_EQ(night.tasks_opened(TaskKind::ai_result), 0u);
}

TEST_F(ResultTasks, ThePatientsOtherExamShowsItUntilItsOwnOrderComes) {
  send("N2");
  EXPECT_TRUE(is_asked());
  EXPECT_TRUE(night.exam(exam).possible_findings.at(0).is_same_patient);
  EXPECT_EQ(night.exam(night.awaiting("N2", "P1")).findings.size(), 1u);
  EXPECT_FALSE(is_asked());
  EXPECT_TRUE(night.exam(exam).possible_findings.empty());
}

TEST_F(ResultTasks, AResultGetsItsCaveatWhenAStudyIsUnlinked) {
  read();
  send("N1", "P1", Verdict::negative);
  ASSERT_EQ(night.regulator()
                .say(SettleStudy{exam, timone, "1.1", StudyAction::unlink, "wrong patient"})
                .code,
            Errc::ok);
  EXPECT_TRUE(night.exam(exam).findings.empty());
  EXPECT_EQ(night.exam(exam).possible_findings.size(), 1u);
}

TEST_F(ResultTasks, TheSameFindingIsNewsOnlyOnASecondStudy) {
  NoteFinding result = night.result("N1", "P1");
  result.study = "1.1";
  night.node(lyon, result);
  read();
  anne.sign(exam, 7);
  night.node(lyon, result);
  send("O-N1");
  EXPECT_FALSE(is_asked());
  result.study = "1.2";
  night.node(lyon, result);
  EXPECT_TRUE(is_asked());
  EXPECT_EQ(night.exam(exam).findings.size(), 2u);
}

TEST_F(ResultTasks, AMergeSettlesAConflictingPatient) {
  send("N1", "P2");
  EXPECT_TRUE(is_asked());
  night.node(marseille, Amend{night.order_of("N1", "P2"), "A40", true});
  EXPECT_FALSE(is_asked());
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p1);
}

TEST_F(ResultTasks, NegativeAndSettledResultsStayQuiet) {
  EXPECT_EQ(send("N1", "P2", Verdict::negative).code, Errc::other_patient);
  send("N9", "P9", Verdict::negative);
  send("N1", "P2");
  EXPECT_EQ(close(night.regulator()), Errc::ok);
  EXPECT_TRUE(send("N1", "P2").duplicate);
  night.wait(5_min);
  EXPECT_EQ(night.tasks_opened(TaskKind::ai_result), 1u);
  EXPECT_EQ(incidents(), 0u);
}

TEST_F(ResultTasks, ClosingTheTaskCoversOnlyTheResultsThatWereShown) {
  send("N1", "P2");
  night.wait(30_min);  // an overdue task is opened again
  send("N1", "P3");
  const LogIndex second = night.room.applied();
  EXPECT_EQ(close(night.regulator()), Errc::stale);
  const CloseTask both{exam, TaskKind::ai_result, "seen", 0, false, second};
  EXPECT_EQ(night.regulator().say(both).code, Errc::ok);
}

TEST_F(ResultTasks, EachOneWithoutAnExamIsAnIncident) {
  send("N8", "P8");
  send("O-N1", "P9");  // an accession number that equals a stranger's order number
  night.wait(3_min);
  EXPECT_FALSE(is_asked());
  EXPECT_EQ(incidents(), 2u);
  night.awaiting("N8", "P8");
  EXPECT_EQ(incidents(), 1u);
}

TEST_F(ResultTasks, OfACancelledExamItIsAnIncidentUntilTheNextOrder) {
  send();
  night.regulator().cancel(exam);
  night.wait(3_min);
  EXPECT_EQ(incidents(), 1u);
  Request again = night.order_of("N1", "P1");
  again.key.number = "O-2";
  EXPECT_EQ(night.exam(night.ordered(again)).findings.size(), 1u);
  EXPECT_EQ(incidents(), 0u);
}

TEST_F(ResultTasks, AfterTheSignatureOnlyTheAuthorOrTheDutyHeadSettlesIt) {
  read();
  anne.sign(exam, 7);
  send("N1", "P1", Verdict::negative);
  EXPECT_FALSE(is_asked());
  send();
  EXPECT_EQ(night.said(EventKind::task_opened)->session, anne.session);
  EXPECT_EQ(close(night.regulator()), Errc::unauthorised);
  EXPECT_EQ(close(night.read(p_bruno)), Errc::unauthorised);
  EXPECT_EQ(close(anne), Errc::ok);
  send();
  send("N1", "P1", Verdict::doubt);
  EXPECT_FALSE(is_asked());
  night.node(lyon, AddFinding{{exam, {}}, "triage", "1", "fracture"});
  EXPECT_EQ(close(night.head()), Errc::ok);
}

TEST_F(ResultTasks, APreliminaryReportCountsAsSent) {
  read();
  anne.say(Preliminary{exam, night.exam(exam).epoch, {6}, "normal"});
  send();
  EXPECT_EQ(close(anne), Errc::ok);
  anne.sign(exam, 7);
  EXPECT_FALSE(is_asked());
}

TEST_F(ResultTasks, OneThatCrossesTheSignatureIsLate) {
  read();
  send();
  EXPECT_FALSE(is_asked());
  anne.sign(exam, 7);
  EXPECT_TRUE(is_asked());
}

TEST_F(ResultTasks, AStoredReportMissesEveryResultOfItsReading) {
  read();
  send();
  night.wait(1_min);
  night.node(lyon, FileReport{p_anne, night.at, Sign{exam, night.exam(exam).epoch, {7}, "normal"}});
  EXPECT_TRUE(is_asked());
}

TEST_F(ResultTasks, OnlyANewResultReopensAClosedExam) {
  read();
  send();
  night.wait(1_min);
  NoteFinding result = night.result("N1", "P1");
  result.record = archived();
  send();
  EXPECT_TRUE(night.node(lyon, result).duplicate);
  EXPECT_FALSE(night.has_exam(exam));
  EXPECT_EQ(count_unmatched(night.room.state(), timone, UnmatchedStatus::result), 0u);
  result.finding = "fracture";
  ASSERT_EQ(night.node(lyon, result).exam, exam);
  EXPECT_TRUE(is_asked());
  EXPECT_EQ(night.state(exam), ExamState::delivered);
}

TEST(AiResults, AReportOfALocalRoomHasMissedWhatOnlyTheSharedRoomReceived) {
  for (const bool is_in_both : {false, true}) {
    const ImagingNight samples;
    TwoRooms rooms{Night{with_pacs()}, {}};
    Night& shared = rooms.shared;
    const ExamId id =
        shared.accepted(shared.submit(marseille, samples.order_of("N1", "P1"), "M1").exam);
    shared.actor(p_pacs, Role::gateway, marseille).say(samples.study("1.1", "N1", "P1"));
    rooms.open();
    const ExamId copy = rooms.copy(id);
    shared.node(lyon, samples.result("N1", "P1"));
    if (is_in_both) rooms.local().node(marseille, samples.result("N1", "P1"));
    Actor& reader = rooms.local().read(p_mia);
    reader.next();
    rooms.local().wait(5_min);
    ASSERT_EQ(reader.sign(copy, 7).code, Errc::ok);
    rooms.local().acknowledge(copy);
    EXPECT_EQ(has_task(shared.exam(rooms.hand_over(copy)), TaskKind::ai_result), !is_in_both);
  }
}

TEST(AiResults, Level10RefusesAnotherPatientAndListsNoIncident) {
  ImagingNight night(with_pacs(), Level{10});
  night.awaiting("N1", "P1");
  EXPECT_EQ(night.node(lyon, night.result("N1", "P2")).code, Errc::other_patient);
  EXPECT_EQ(night.node(lyon, night.result("O-N1", "P1")).exam, ExamId{});
  night.wait(5_min);
  EXPECT_EQ(night.tasks_opened(TaskKind::ai_result), 0u);
  EXPECT_TRUE(night.room.state().memos_of(MemoKind::refused_order).empty());
}

}  // namespace
}  // namespace vigie::room::test
