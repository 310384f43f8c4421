// Every message to a hospital is a row of the ledger (T51), under the right patient (T52).
#include <gtest/gtest.h>

#include "actors/core/room/rules/notices.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

class LedgerRows : public ::testing::Test {
 protected:
  using Versions = std::vector<ReportVersion>;
  static constexpr ReportVersion ending{}, v1{1}, v2{2}, first_chart = chart_withdrawal_message(1);

  Request order_for(std::uint64_t patient) const {
    Request order = night.request("A1");
    order.patient_key = {1, patient};
    return order;
  }
  void take_protocols() {
    ASSERT_EQ(night.node(lyon, NoteLinks{{LinkRecord{"timone-ris", {timone}, true}}}).code,
              Errc::ok);
  }
  void start_reading() {
    night.read(p_anne).next();
    night.complete(exam);
    night.read(p_anne).away();
  }
  void sign() {
    start_reading();
    ASSERT_EQ(night.read(p_anne).sign(exam, 71).code, Errc::ok);
  }
  void revise(ReportKind kind) {
    ASSERT_EQ(night.read(p_anne).say(ReviseReport{exam, {72}, kind, "text"}).code, Errc::ok);
  }
  void revise_protocol() {
    ASSERT_EQ(night.regulator().say(ReviseProtocol{exam, "TDM v1", "pain", "late phase"}).code,
              Errc::ok);
  }
  Versions pending() const {
    Versions versions;
    for (const Delivery& row : night.exam(exam).deliveries) {
      if (row.state == DeliveryState::pending) versions.push_back(row.version);
    }
    return versions;
  }
  /// Answers the first pending message.
  void answer(DeliveryOutcome outcome = DeliveryOutcome::acked, LogIndex as_of = {}) {
    night.node(marseille, DeliveryResult{exam, pending().at(0), 0, outcome, "-", as_of});
  }
  bool is_open_task(TaskKind task) const { return has_task(night.exam(exam), task); }
  Actor& support() { return night.actor(p_support, Role::support, lyon); }
  void close(TaskKind task) {
    Actor& owner = task == TaskKind::undelivered ? support() : night.regulator();
    ASSERT_EQ(owner.say(CloseTask{exam, task, "phoned"}).code, Errc::ok);
  }
  void merge_into(std::uint64_t patient) {
    night.node(lyon, Amend{order_for(patient), "A40", true, 0, {Impact::quiet, {}, true}});
  }
  void move_to(std::uint64_t patient) {
    night.node(lyon, Amend{order_for(patient),
                           "A44",
                           true,
                           0,
                           {Impact::stop, Concerns::of(Concern::patient), true}});
  }
  void review() {
    const std::uint32_t revision = night.exam(exam).stops.revision();
    night.regulator().say(CloseTask{exam, TaskKind::review_change, "phoned", revision});
    night.regulator().say(ConfirmReport{exam, revision});
    night.read(p_anne).say(AckChange{{exam, {}}, {}, {}, {}, revision});
  }

  Night night;
  ExamId exam = night.accepted(night.submit(marseille, order_for(1), "NW").exam);
};

TEST_F(LedgerRows, AProtocolGoesOnlyToAFeedThatTakesThemAndFailsOver) {
  EXPECT_TRUE(pending().empty());
  take_protocols();
  ASSERT_EQ(pending(), Versions{protocol_message});
  night.node(lyon, SiteContact{marseille, {1}, false});
  EXPECT_EQ(night.exam(exam).deliveries.at(0).owner, lyon);
  answer();
  night.wait(6_min);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(LedgerRows, AProtocolThatIsPendingAtAMoveWaitsForTheReviewAndARevisionIsPhoned) {
  take_protocols();
  for (const bool is_revision : {false, true}) {
    if (is_revision) revise_protocol();
    move_to(is_revision ? 3 : 2);
    take_protocols();
    EXPECT_TRUE(pending().empty());
    EXPECT_EQ(is_open_task(TaskKind::call_technologist), is_revision);
    close(TaskKind::review_change);
    ASSERT_EQ(pending(), Versions{protocol_message});
    answer();
    EXPECT_TRUE(night.exam(exam).tasks.empty());
  }
}

TEST_F(LedgerRows, ARevisedProtocolNeedsItsOwnAcknowledgementWithinThirtySeconds) {
  take_protocols();
  const LogIndex first = night.room.applied();
  revise_protocol();
  answer(DeliveryOutcome::acked, first);
  night.wait(29_s);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  night.wait(1_s);
  EXPECT_TRUE(is_open_task(TaskKind::call_technologist) && is_open_task(TaskKind::undelivered));
  answer();
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(LedgerRows, AMessageIsRepeatedOnceIfALostCentreDeliversItsPredecessorAfterIt) {
  const auto overtake = [&](auto change, const Versions& repeated) {
    const DeliveryResult late{exam, pending().at(0),     0, DeliveryOutcome::acked,
                              "AA", night.room.applied()};
    change();
    while (!pending().empty()) answer();
    night.node(marseille, late);  // the centre that sent both has kept their order
    EXPECT_TRUE(pending().empty());
    night.wait(1_s);
    const LogIndex current = night.room.applied();
    night.node(lyon, late);
    ASSERT_EQ(pending(), repeated);
    const auto rows = night.exam(exam).deliveries;
    night.node(lyon, DeliveryResult{exam, repeated.back(), 0, late.outcome, "AA", current});
    EXPECT_EQ(night.exam(exam).deliveries, rows);
  };
  take_protocols();
  overtake([&] { revise_protocol(); }, {protocol_message});
  answer();
  sign();
  overtake([&] { revise(ReportKind::correction); }, {v2});
  overtake([&] { move_to(2), review(); }, {first_chart, v2});
}

TEST_F(LedgerRows, AReportThatArrivesAfterItsWithdrawalIsWithdrawnUnderAMergedNumberToo) {
  sign();
  const DeliveryResult late{exam, v1, 0, DeliveryOutcome::acked, "AA", night.room.applied()};
  merge_into(2);
  revise(ReportKind::withdrawal);
  while (!pending().empty()) answer();
  night.node(lyon, late);
  EXPECT_EQ(pending(), (Versions{v2, first_chart}));
}

TEST_F(LedgerRows, TheDutyHeadLearnsOfALocalReportInTheChartThatAnExamHasLeft) {
  for (const bool is_move : {false, true}) {
    TwoRooms rooms;
    Night& shared = rooms.shared;
    const ExamId id =
        shared.complete(shared.accepted(shared.submit(marseille, order_for(1), "NW").exam));
    rooms.open();
    const ExamId copy = rooms.read(rooms.copy(id), 71);
    const Assessment move{Impact::stop, Concerns::of(Concern::patient), true};
    const Assessment merge{Impact::quiet, {}, true};
    shared.node(lyon, Amend{order_for(2), "ADT", true, 0, is_move ? move : merge});
    const Exam& joined = shared.exam(rooms.hand_over(copy));
    const bool asks_removal = std::ranges::any_of(joined.notes, [](const Note& note) {
      return note.text.ends_with("retirer de ce dossier par l'hôpital");
    });
    EXPECT_EQ(asks_removal && has_task(joined, TaskKind::local_conflict), is_move);
  }
}

TEST_F(LedgerRows, AReportWaitsForTheProtocolUnlessThatIsRefused) {
  take_protocols();
  sign();
  EXPECT_EQ(pending(), (Versions{protocol_message, v1}));
  answer(DeliveryOutcome::refused);
  EXPECT_EQ(pending(), Versions{v1});
  EXPECT_TRUE(night.said(EventKind::delivery_owed));
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(LedgerRows, AnEndingReplacesTheProtocol) {
  take_protocols();
  night.requester().cancel(exam);
  EXPECT_EQ(pending(), Versions{ending});
}

TEST_F(LedgerRows, ALateRejectionOfACancelledExamsProtocolOpensNoTask) {
  take_protocols();
  answer();
  night.requester().cancel(exam);
  night.node(lyon, DeliveryResult{exam, protocol_message, 0, DeliveryOutcome::rejected, "AE"});
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(LedgerRows, ALocalCopyDoesNotInheritTheSharedRoomsFailedDelivery) {
  TwoRooms rooms;
  Night& shared = rooms.shared;
  const ExamId id = shared.being_read("A1", shared.read(p_anne));
  shared.read(p_anne).say(Preliminary{id, shared.exam(id).epoch, {70}, "bleed"});
  shared.node(lyon, DeliveryResult{id, preliminary_version, 0, DeliveryOutcome::refused, "AE"});
  const Night& local = rooms.open();
  EXPECT_FALSE(has(local.exam(rooms.copy(id)).flags, ExamFlag::undelivered));
}

TEST_F(LedgerRows, ARefusedReportIsRetriedUntilItIsAccepted) {
  sign();
  answer(DeliveryOutcome::refused);
  EXPECT_TRUE(is_open_task(TaskKind::undelivered));
  answer();
  EXPECT_EQ(night.state(exam), ExamState::delivered);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(LedgerRows, ACorrectionSupersedesARefusedReport) {
  sign();
  answer(DeliveryOutcome::refused);
  revise(ReportKind::correction);
  EXPECT_EQ(pending(), Versions{v2});
}

TEST_F(LedgerRows, AnAddendumWaitsForARefusedReportUntilSupportGivesUp) {
  sign();
  answer(DeliveryOutcome::refused);
  revise(ReportKind::addendum);
  EXPECT_EQ(pending(), (Versions{v1, v2}));
  close(TaskKind::undelivered);
  EXPECT_EQ(pending(), Versions{v2});
}

TEST_F(LedgerRows, ANoticeThatIsRefusedAfterItsTaskWasClosedOpensItAgain) {
  EXPECT_EQ(night.node(lyon, NotifySender{exam, "timone-ris"}).code, Errc::wrong_state);
  start_reading();
  night.node(lyon, NotifySender{exam, "timone-ris"});
  EXPECT_TRUE(night.node(lyon, NotifySender{exam, "timone-ris"}).duplicate);
  night.wait(5_min);
  close(TaskKind::undelivered);
  ASSERT_EQ(pending(), Versions{not_cancelled_message});
  answer(DeliveryOutcome::refused);
  EXPECT_TRUE(is_open_task(TaskKind::undelivered));
}

TEST_F(LedgerRows, AFeedThatIsNoRecipientGetsItsEndingWithItsOwnTimeoutAndResend) {
  night.requester().cancel(exam);
  answer();
  night.wait(1_h);
  night.node(lyon, NotifySender{exam, "orders"});
  night.tick();
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  night.node(lyon, DeliveryResult{exam, ending, unlisted_recipient, DeliveryOutcome::failed, "-"});
  support().say(ResendReport{exam, {}, "repaired"});
  EXPECT_TRUE(first_pending(night.exam(exam), unlisted_recipient));
}

TEST_F(LedgerRows, ResendsDoNotPostponeTheCallAboutAnUndeliveredP0) {
  ASSERT_EQ(night.regulator().say(SetUrgency{{exam, {}}, Urgency::p0, "stroke"}).code, Errc::ok);
  sign();
  for (int resend = 0; resend < 2; ++resend) {
    night.wait(4_min);
    ASSERT_EQ(support().say(ResendReport{exam, {}, "repaired"}).code, Errc::ok);
  }
  EXPECT_FALSE(is_open_task(TaskKind::call_hospital));
  night.wait(2_min);
  EXPECT_TRUE(is_open_task(TaskKind::call_hospital));
}

TEST_F(LedgerRows, AMovedExamsProtocolIsSentAgainOnlyAfterTheReview) {
  take_protocols();
  answer();
  move_to(2);
  EXPECT_TRUE(pending().empty());
  close(TaskKind::review_change);
  EXPECT_EQ(pending(), Versions{protocol_message});
}

TEST_F(LedgerRows, AMergeResendsAVersionThatFailedUnderTheOldNumber) {
  sign();
  answer(DeliveryOutcome::failed);
  revise(ReportKind::correction);
  answer();
  merge_into(2);
  EXPECT_EQ(pending(), (Versions{v1, v2}));
}

TEST_F(LedgerRows, ACancellationKeepsTheTaskForAWrongChart) {
  start_reading();
  night.read(p_anne).say(Preliminary{exam, night.exam(exam).epoch, {70}, "bleed"});
  answer();
  move_to(2);
  review();
  answer(DeliveryOutcome::refused);
  night.requester().cancel(exam);
  night.head().say(AnswerCancel{exam, true, "agreed"});
  ASSERT_EQ(night.state(exam), ExamState::cancelled);
  night.tick();
  EXPECT_TRUE(is_open_task(TaskKind::wrong_chart));
}

TEST_F(LedgerRows, AnImportResendsAnAcknowledgedVersionAfterTheOneThatFailed) {
  TwoRooms rooms;
  Night& local = rooms.open();
  const ExamId id = rooms.order_and_read(order_for(1), 71);
  local.read(p_mia).say(ReviseReport{id, {72}, ReportKind::correction, "right"});
  local.node(marseille, DeliveryResult{id, v2, 0, DeliveryOutcome::acked, "AA"});
  local.acknowledge(id, DeliveryOutcome::rejected);
  const Delivery last = rooms.shared.exam(rooms.hand_over(id)).deliveries.back();
  EXPECT_EQ(last.version, v2);
  EXPECT_EQ(last.state, DeliveryState::pending);
}

TEST_F(LedgerRows, AnOlderProtocolThatArrivesAfterAnImportDoesNotEndTheCall) {
  TwoRooms rooms;
  const NoteLinks links{{LinkRecord{"timone-ris", {timone}, true}}};
  rooms.shared.node(marseille, links);
  const ExamId id = rooms.shared.protocolled("A1");
  rooms.open().node(marseille, links);
  const ExamId copy = rooms.copy(id);
  rooms.local().regulator().say(ReviseProtocol{copy, "TDM v1", "allergy", "do not inject"});
  rooms.local().node(marseille,
                     DeliveryResult{copy, protocol_message, 0, DeliveryOutcome::acked, "AA"});
  rooms.hand_over(copy);
  rooms.shared.node(marseille,
                    DeliveryResult{id, protocol_message, 0, DeliveryOutcome::acked, "AA"});
  EXPECT_TRUE(has_task(rooms.shared.exam(id), TaskKind::call_technologist));
}

TEST_F(LedgerRows, AFeedThatTookNoPreliminaryReportGetsNoWithdrawal) {
  start_reading();
  night.read(p_anne).say(Preliminary{exam, night.exam(exam).epoch, {70}, "bleed"});
  answer(DeliveryOutcome::unwanted);
  move_to(2);
  review();
  EXPECT_FALSE(find_row(night.exam(exam), first_chart, 0));
}

TEST_F(LedgerRows, AnUrgentResultIsNotPhonedWhenOnlyAWithdrawalIsMissing) {
  night.regulator().say(SetUrgency{{exam, {}}, Urgency::p1, "worse"});
  sign();
  move_to(2);
  review();
  answer(DeliveryOutcome::refused);
  answer();
  night.wait(11_min);
  EXPECT_FALSE(is_open_task(TaskKind::call_hospital));
}

/// Patient 1 has the report.
class FormerCharts : public LedgerRows {
 protected:
  void SetUp() override {
    sign();
    answer();
  }
};

TEST_F(FormerCharts, AMoveWithdrawsAndThenResendsOnceReviewed) {
  move_to(2);
  EXPECT_EQ(pending(), Versions{first_chart});
  review();
  ASSERT_EQ(pending(), (Versions{first_chart, v1}));
  answer();
  answer();
  EXPECT_EQ(night.state(exam), ExamState::delivered);
}

TEST_F(FormerCharts, AMergeOnlyResendsAndAWithdrawalThenReachesBoth) {
  merge_into(2);
  ASSERT_EQ(pending(), Versions{v1});
  answer();
  revise(ReportKind::withdrawal);
  EXPECT_EQ(pending(), (Versions{v2, first_chart}));
}

TEST_F(FormerCharts, AChartThatNeverHadTheReportGetsNoWithdrawalEvenOnRequest) {
  move_to(2);
  revise(ReportKind::withdrawal);
  review();
  ASSERT_EQ(pending(), Versions{first_chart});
  answer(DeliveryOutcome::failed);
  support().say(ResendReport{exam, {}, "repaired"});
  EXPECT_EQ(pending(), Versions{first_chart});
}

TEST_F(FormerCharts, ARefusedWithdrawalLetsTheReportPassAndIsFollowedByItAgain) {
  move_to(2);
  review();
  answer(DeliveryOutcome::refused);
  EXPECT_TRUE(is_open_task(TaskKind::wrong_chart));
  ASSERT_EQ(pending(), (Versions{v1, first_chart}));
  answer();
  answer();
  EXPECT_EQ(pending(), Versions{v1});
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(FormerCharts, AManualWithdrawalCompletesTheDelivery) {
  move_to(2);
  review();
  answer(DeliveryOutcome::refused);
  answer();
  close(TaskKind::wrong_chart);
  EXPECT_EQ(night.state(exam), ExamState::delivered);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST_F(FormerCharts, AnExamThatReturnsEndsTheRetriesAgainstItsChart) {
  move_to(2);
  review();
  answer(DeliveryOutcome::refused);
  move_to(1);
  review();
  EXPECT_EQ(pending(), (Versions{chart_withdrawal_message(2), v1}));
}

TEST_F(FormerCharts, AnExamThatHasReturnedIsWithdrawnOnce) {
  move_to(2);
  move_to(1);
  review();
  while (!pending().empty()) answer();
  revise(ReportKind::withdrawal);
  EXPECT_EQ(pending(), Versions{v2});
}

// An import sends a rejected row again, which would put the report back into that chart.
TEST_F(FormerCharts, ALateRejectionOfAWithdrawnReportChangesNothing) {
  move_to(2);
  revise(ReportKind::withdrawal);
  review();
  answer();
  const Exam before = night.exam(exam);
  night.node(marseille, DeliveryResult{exam, v1, 0, DeliveryOutcome::rejected, "AE"});
  EXPECT_EQ(night.exam(exam), before);
}

TEST_F(FormerCharts, ALateRejectionCountsForASignedWithdrawalButNotForItsReport) {
  revise(ReportKind::withdrawal);
  answer();
  merge_into(2);
  for (const ReportVersion version : {v1, v2}) {
    night.node(marseille, DeliveryResult{exam, version, 0, DeliveryOutcome::rejected, "AE"});
    EXPECT_EQ(is_open_task(TaskKind::undelivered), version == v2);
  }
}

TEST_F(FormerCharts, ALateRejectionOfAWithdrawalThatAnotherFollowedChangesNothing) {
  revise(ReportKind::withdrawal);
  ASSERT_EQ(night.read(p_anne).say(ReviseReport{exam, {73}, ReportKind::correction, "new"}).code,
            Errc::ok);
  while (!pending().empty()) answer();
  move_to(2);
  review();
  while (!pending().empty()) answer();
  const Exam before = night.exam(exam);
  night.node(marseille, DeliveryResult{exam, v2, 0, DeliveryOutcome::rejected, "AE"});
  EXPECT_EQ(night.exam(exam), before);
}

TEST(LedgerAtLevelTen, ARefusalCountsOnlyAfterTheRise) {
  Night night(three_centres(), Level{10});
  const ExamId exam = night.being_read("A1", night.read(p_anne));
  night.read(p_anne).sign(exam, 71);
  night.acknowledge(exam, DeliveryOutcome::refused);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  night.node(lyon, SetLevel{Level{11}});
  night.acknowledge(exam, DeliveryOutcome::refused);
  EXPECT_TRUE(has_task(night.exam(exam), TaskKind::undelivered));
  night.acknowledge(exam);
  EXPECT_EQ(night.state(exam), ExamState::delivered);
}

}  // namespace
}  // namespace vigie::room::test
