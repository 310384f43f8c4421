// Each report reaches the hospital in a form that it can file, or a person learns that it has not.
#include "actors/core/room/rules/filing.hpp"

#include "actors/core/room/rules/refused_orders.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

class ReportFiling : public ::testing::Test {
 protected:
  bool has(ExamId exam, TaskKind kind) const {
    return std::ranges::count(night.exam(exam).tasks, kind, &Task::kind) > 0;
  }
  std::vector<int> pending(ExamId exam) const {
    std::vector<int> versions;
    for (const Delivery& line : night.exam(exam).deliveries) {
      if (line.state == DeliveryState::pending) versions.push_back(line.version.value);
    }
    return versions;
  }
  void answer(ExamId exam, ReportVersion version, DeliveryOutcome outcome, LogIndex as_of = {}) {
    night.node(marseille, DeliveryResult{exam, version, 0, outcome, "-", as_of});
  }
  ExamId delivered(ExamId exam) {
    night.read(p_anne).next();
    night.complete(night.accepted(exam));
    night.read(p_anne).sign(exam, exam.value);
    night.acknowledge(exam);
    return exam;
  }
  ExamId phoned(PatientKey patient = {}) {
    Request call = night.request("call");
    call.key.authority = "phone";
    call.flags = ExamFlag::phoned;
    call.patient_key = patient;
    call.side = Side::left;
    return night.regulator().say(Submit{{call}, "call"}).exam;
  }
  ExamId preliminary() {
    const ExamId exam = night.being_read("A1", night.read(p_anne));
    night.read(p_anne).say(Preliminary{exam, night.exam(exam).epoch, {7}, "hématome"});
    return exam;
  }
  void amend(bool changes_filing) {
    Amend change{night.request("A1"), "XO"};
    change.assessment.impact = Impact::quiet;
    change.assessment.changes_filing = changes_filing;
    ASSERT_EQ(night.node(lyon, change).code, Errc::ok);
  }

  Night night;
  const OrderKey written = night.request("A1").key;
};

TEST_F(ReportFiling, NewNumbersResendFromTheNewestWholeText) {
  const ExamId exam = delivered(night.submit("A1"));
  night.read(p_anne).say(ReviseReport{exam, {2}, ReportKind::correction, "b"});
  night.read(p_anne).say(ReviseReport{exam, {3}, ReportKind::addendum, "c"});
  answer(exam, {2}, DeliveryOutcome::acked);
  answer(exam, {3}, DeliveryOutcome::acked);
  amend(false);
  EXPECT_EQ(night.exam(exam).state, ExamState::delivered);
  const LogIndex before = night.room.applied();
  amend(true);
  answer(exam, {2}, DeliveryOutcome::acked, before);
  EXPECT_EQ(pending(exam), (std::vector{2, 3}));
}

TEST_F(ReportFiling, OneRecipientsAcknowledgementFilesTheDocument) {
  Exam exam = night.exam(delivered(night.submit("A1")));
  exam.request.patient_key = {1, 2};
  exam.request.age_class = AgeClass::adult;
  Delivery second = exam.deliveries.at(0);
  second.recipient = 1;
  exam.deliveries[0].state = DeliveryState::pending;
  EXPECT_FALSE(is_document_filed(exam));
  exam.deliveries.push_back(second);
  EXPECT_TRUE(is_document_filed(exam));
}

TEST_F(ReportFiling, OnlyTheFirstAccessionNumberResends) {
  const ExamId exam = delivered(night.submit("A1"));
  for (const char* accession : {"N1", "N2"}) {
    night.node(lyon, AcquisitionComplete{{exam, {}}, {accession}, {}, 0, false});
    EXPECT_EQ(pending(exam).empty(), accession[1] == '2');
    night.acknowledge(exam);
  }
}

TEST_F(ReportFiling, AWithdrawnReportIsNotFiledUnderTheCorrectedPatient) {
  const ExamId exam = delivered(night.submit("A1"));
  night.read(p_anne).say(ReviseReport{exam, {2}, ReportKind::withdrawal, "autre patient"});
  answer(exam, {2}, DeliveryOutcome::acked);
  amend(true);
  EXPECT_TRUE(pending(exam).empty());
}

TEST_F(ReportFiling, ALateRejectionOutweighsAnyAcknowledgement) {
  const ExamId exam = delivered(night.submit("A1"));
  night.acknowledge(exam, DeliveryOutcome::rejected);
  night.acknowledge(exam);
  EXPECT_EQ(night.exam(exam).state, ExamState::validated);
  EXPECT_TRUE(has(exam, TaskKind::undelivered));
  amend(true);
  night.acknowledge(exam);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(ReportFiling, AnUnansweredPreliminaryChangesCentreAndAsksOnceForACall) {
  const ExamId exam = preliminary();
  night.wait(30_s);
  EXPECT_EQ(night.exam(exam).deliveries.at(0).owner, lyon);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  night.wait(5_min);
  EXPECT_TRUE(has(exam, TaskKind::call_hospital));
  night.regulator().say(TellResult{exam, "urgentiste", "dit"});
  night.wait(5_min);
  EXPECT_FALSE(has(exam, TaskKind::call_hospital));
  answer(exam, preliminary_version, DeliveryOutcome::acked);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(ReportFiling, TheFinalReportReplacesThePreliminaryAtItsCentre) {
  const ExamId exam = preliminary();
  night.wait(30_s);
  night.read(p_anne).sign(exam, 8);
  EXPECT_EQ(pending(exam), std::vector{1});
  EXPECT_EQ(night.exam(exam).deliveries.at(0).owner, lyon);
}

TEST_F(ReportFiling, AnUnwantedPreliminaryLeavesNothing) {
  const ExamId exam = preliminary();
  answer(exam, preliminary_version, DeliveryOutcome::unwanted);
  night.wait(10_min);
  EXPECT_TRUE(night.exam(exam).deliveries.empty() && night.exam(exam).tasks.empty());
}

class LateOrder : public ReportFiling, public ::testing::WithParamInterface<int> {};
INSTANTIATE_TEST_SUITE_P(EveryWay, LateOrder, ::testing::Range(0, 8));

TEST_P(LateOrder, IsNoticedAndGetsTheFirstReport) {
  const bool is_linked = GetParam() & 1, is_closed = GetParam() & 2, is_by_key = GetParam() & 4;
  const ExamId exam = phoned();
  if (is_linked) night.regulator().say(LinkOrder{exam, written});
  delivered(exam);
  night.wait(13_h);
  ASSERT_TRUE(has(exam, TaskKind::order_awaited));
  if (is_closed) night.regulator().say(CloseTask{exam, TaskKind::order_awaited, "demain"});
  night.tick();
  ASSERT_EQ(night.has_exam(exam), !is_closed);
  Request order = night.request("A1");
  order.patient_key = {1, 2};
  if (const ExamId second = night.submit(lyon, order, "NW").exam; second != exam) {
    EXPECT_TRUE(has(second, TaskKind::phoned_before));
    LinkOrder link = is_by_key ? LinkOrder{exam, written} : LinkOrder{exam, {}, second};
    if (is_closed) link.record = night.archive.back().bytes;
    ASSERT_EQ(night.regulator().say(link).code, Errc::ok);
    EXPECT_EQ(night.exam(second).state, ExamState::cancelled);
    EXPECT_TRUE(pending(second).empty());
  }
  EXPECT_EQ(pending(exam), std::vector{1});
  EXPECT_EQ(night.exam(exam).request.sealed, order.sealed);
  EXPECT_EQ(night.submit(lyon, order, "NW").exam, exam);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  EXPECT_TRUE(night.exam(night.submit("A2")).tasks.empty());
}

TEST_F(ReportFiling, AnotherPatientsOrderIsNotSuspected) {
  delivered(phoned({1, 2}));
  for (const std::uint64_t patient : {3u, 2u}) {
    Request order = night.request("A" + std::to_string(patient));
    order.patient_key = {1, patient};
    EXPECT_EQ(has(night.submit(lyon, order, "NW").exam, TaskKind::phoned_before), patient == 2);
  }
}

TEST_F(ReportFiling, ALinkEndsTheSuspicionOfOtherOrders) {
  const ExamId exam = delivered(phoned()), other = night.submit("A2");
  night.submit("A1");
  ASSERT_TRUE(has(other, TaskKind::phoned_before));
  night.regulator().say(LinkOrder{exam, written});
  EXPECT_FALSE(has(other, TaskKind::phoned_before));
}

TEST_F(ReportFiling, AtLevel12AnotherPatientGetsTheReportOnceRegulatorAndAuthorHaveAnswered) {
  night = Night(three_centres(), Level{12});
  const ExamId exam = delivered(night.submit("A1"));
  for (const bool is_withdrawn : {false, true}) {
    Amend change{night.request("A1"), "A45"};
    change.assessment = {Impact::stop, Concerns::of(Concern::patient), true};
    night.node(lyon, change);
    amend(true);
    night.regulator().say(CloseTask{exam, TaskKind::review_change, "vu"});
    EXPECT_TRUE(pending(exam).empty());
    if (is_withdrawn)
      night.read(p_anne).say(ReviseReport{exam, {2}, ReportKind::withdrawal, "non"});
    night.read(p_anne).say(AckChange{{exam, {}}, {}, {}, {}, night.exam(exam).stops.revision()});
    EXPECT_EQ(pending(exam), std::vector{is_withdrawn ? 2 : 1});
    night.acknowledge(exam);
  }
}

TEST_F(ReportFiling, AnOrderForTheOtherSideIsNotSuspected) {
  delivered(phoned());
  Request order = night.request("A1");
  order.side = Side::right;
  EXPECT_FALSE(has(night.submit(lyon, order, "NW").exam, TaskKind::phoned_before));
}

TEST_F(ReportFiling, RefusedOrdersAreBoundedAndDismissedOnlyIfShown) {
  const auto refuse_order = [&](std::uint64_t n) {
    night.node(lyon, NoteRefusedOrder{timone, n, n, "ris", "NW", "A", "Demande refusée"});
  };
  const auto listed = [&] {
    return std::ranges::count_if(
        night.room.state().memos_of(MemoKind::refused_order),
        [](const Memo* memo) { return listed_refusal(*memo).has_value(); });
  };
  for (std::uint64_t n = 1; n <= 40; ++n) refuse_order(n);
  EXPECT_EQ(listed(), 32);
  const LogIndex shown = previous(night.room.applied());
  night.regulator().say(ClearRefusedOrders{timone, 0, shown});
  refuse_order(39);
  EXPECT_EQ(listed(), 1);
}

TEST(FilingAtLevelNine, OnlyADeliveryFromBeforeTheUpgradeKeepsItsOlderId) {
  Night night(three_centres(), Level{9});
  const ExamId exam = night.being_read("A1", night.read(p_anne));
  night.read(p_anne).sign(exam, 8);
  night.node(lyon, SetLevel{Level{10}});
  night.read(p_anne).say(ReviseReport{exam, {9}, ReportKind::addendum, "b"});
  night.wait(30_s);
  EXPECT_NE(night.exam(exam).deliveries.at(0).detail, "");
  EXPECT_EQ(night.exam(exam).deliveries.at(1).detail, "");
}

TEST(FilingAtLevelNine, NothingIsResentOrAwaited) {
  Night night(three_centres(), Level{9});
  const ExamId exam = night.being_read("A1", night.read(p_anne));
  night.read(p_anne).say(Preliminary{exam, night.exam(exam).epoch, {7}, "hématome"});
  EXPECT_TRUE(night.exam(exam).deliveries.empty());
  night.read(p_anne).sign(exam, 8);
  night.acknowledge(exam);
  night.acknowledge(exam, DeliveryOutcome::rejected);
  night.node(lyon, AcquisitionComplete{{exam, {}}, {"N1"}, {}, 0, false});
  EXPECT_EQ(night.exam(exam).state, ExamState::delivered);
}

}  // namespace
}  // namespace vigie::room::test
