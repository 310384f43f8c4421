// A local room's texts meet the shared room's changes of their order (T74).
#include "tests/actors/core/room/rules/delivery/knees.hpp"

namespace vigie::room::test::knees {
namespace {

TEST(RecallsAtImport, ALocalTextForTheFormerOrderIsRecalledAndNeverSent) {
  for (const bool is_move : {false, true}) {
    for (const bool is_final : {false, true}) {
      KneeInCut rooms;
      rooms.mia.say(is_final ? Command{Sign{rooms.local_knee, {}, {7}, left_finding, "HEMARTHROSE"}}
                             : Preliminary{rooms.local_knee, {}, {7}, left_finding, "HEMARTHROSE"});
      if (!is_final) rooms.mia.release(rooms.local_knee);
      rooms.local().wait(10_min);
      is_move ? move_to_other_patient(rooms.shared, rooms.knee)
              : set_side(rooms.shared, rooms.knee, Side::right);
      rooms.hand_over(rooms.local_knee);
      const Messages all = rooms.received();
      ASSERT_EQ(all.size(), 1u) << is_move << is_final;
      EXPECT_TRUE(any_has(all, "ROUX") && !any_has(all, left_finding));
      EXPECT_EQ(rooms.shared.state(rooms.knee), ExamState::ready);
      ASSERT_EQ(rooms.sign_in_shared_room("Genou normal.").code, Errc::ok);
      EXPECT_FALSE(any_has(rooms.received(), "HEMARTHROSE"));
    }
  }
}

TEST(RecallsAtImport, TheFinalReportQuotesAPreliminaryOneThatWasReplacedDuringTheCut) {
  for (const bool is_signed_locally : {false, true}) {
    KneeInCut rooms;
    rooms.mia.say(Preliminary{rooms.local_knee, {}, {5}, "Hemarthrose.\nFracture."});
    rooms.mia.say(Preliminary{rooms.local_knee, {}, {6}, "Fracture."});
    is_signed_locally ? rooms.mia.say(Sign{rooms.local_knee, {}, {7}, "Fracture."})
                      : rooms.mia.release(rooms.local_knee);
    rooms.come_back();
    if (!is_signed_locally) {
      EXPECT_FALSE(any_has(rooms.received(), "Hemarthrose"));
      ASSERT_EQ(rooms.sign_in_shared_room("Fracture.").code, Errc::ok);
    }
    const Messages final_report = rooms.received();
    EXPECT_TRUE(any_has(final_report, "MODIFIE_DEPUIS_PRELIMINAIRE") &&
                any_has(final_report, "Hemarthrose"))
        << is_signed_locally;
  }
}

TEST(RecallsAtImport, ALocalPreliminaryReportIsRecalledByALaterChange) {
  for (const bool is_move : {false, true}) {
    KneeInCut rooms;
    rooms.mia.say(Preliminary{rooms.local_knee, {}, {7}, left_finding});
    ASSERT_TRUE(any_has(take_messages(rooms.local(), rooms.local_knee), left_finding));
    rooms.mia.release(rooms.local_knee);
    rooms.come_back();
    EXPECT_TRUE(rooms.received().empty());
    is_move ? move_to_other_patient(rooms.shared, rooms.knee)
            : set_side(rooms.shared, rooms.knee, Side::right);
    const Messages all = rooms.received();
    ASSERT_EQ(all.size(), 1u) << is_move;
    EXPECT_TRUE(any_has(all, "ROUX") && !any_has(all, left_finding));
  }
}

TEST(RecallsAtImport, ASideThatOnlyTheLocalOrderHadRecallsTheSharedReport) {
  TwoRooms rooms;
  rooms.open();
  const ExamId exam = ready_knee(rooms.shared);
  Actor& anne = rooms.shared.read(p_anne);
  Colleagues::take(anne);
  anne.say(Sign{exam, {}, {7}, left_finding});
  Request order = with_patient(rooms.local().request("K1"), 1, "ROUX");
  order.side = Side::right;
  order.procedure = "K^Knee";
  const ExamId local = rooms.local().accepted(rooms.submit(order));
  amend_order(rooms.local(), order, Impact::stop, Concern::injection);
  rooms.hand_over(local);
  ASSERT_EQ(rooms.shared.exam(exam).request.side, Side::right);
  EXPECT_FALSE(any_has(take_messages(rooms.shared, exam), left_finding));
}

TEST(RecallsAtImport, AMergeInTheLocalRoomRecallsNothing) {
  TwoRooms rooms;
  const ExamId exam = ready_knee(rooms.shared);
  rooms.open();
  const ExamId copy = rooms.copy(exam);
  Actor& anne = rooms.shared.read(p_anne);
  Colleagues::take(anne);
  anne.say(Sign{exam, {}, {7}, left_finding});
  amend_order(rooms.local(), with_patient(rooms.local().exam(copy).request, 3, "ROUX"),
              Impact::inform, Concern::patient);
  rooms.local().wait(10_min);
  rooms.hand_over(copy);
  EXPECT_EQ(rooms.shared.exam(exam).request.patient_key, (PatientKey{3, 3}));
  EXPECT_FALSE(is_report_suspended(rooms.shared.exam(exam)));
}

TEST(RecallsAtImport, AMoveThatBothRoomsKnowSendsNothingToTheNewChart) {
  KneeInCut rooms;
  rooms.mia.say(Preliminary{rooms.local_knee, {}, {7}, left_finding});
  rooms.mia.release(rooms.local_knee);
  move_to_other_patient(rooms.local(), rooms.local_knee);
  move_to_other_patient(rooms.shared, rooms.knee);
  rooms.local().wait(10_min);
  rooms.local().node(marseille, MoveExams{{rooms.local_knee}});
  rooms.hand_over(rooms.local_knee);
  const Messages all = rooms.received();
  EXPECT_TRUE(any_has(all, "ROUX") && !any_has(all, "BLANC") && !any_has(all, left_finding));
}

TEST(RecallsAtImport, AnOrderThatBothRoomsGotStaysOneExamAfterAMoveInEither) {
  for (const bool is_moved_locally : {false, true}) {
    TwoRooms rooms;
    rooms.open();
    const Request order = with_patient(rooms.shared.request("K1"), 1, "ROUX");
    const ExamId exam = rooms.shared.accepted(rooms.shared.submit(marseille, order, "NW").exam);
    const ExamId local = rooms.local().complete(rooms.local().accepted(rooms.submit(order)));
    is_moved_locally ? move_to_other_patient(rooms.local(), local)
                     : move_to_other_patient(rooms.shared, exam);
    ASSERT_EQ(rooms.hand_over(local), exam) << is_moved_locally;
    const Exam& joined = rooms.shared.exam(exam);
    EXPECT_EQ(joined.request.patient_key, (PatientKey{2, 2}));
    EXPECT_TRUE(joined.state == ExamState::ready && has_task(joined, TaskKind::review_change));
  }
}

TEST(RecallsAtImport, ALocalReportGoesOutOnlyIfBothQuestionsNameOneSide) {
  for (const Side shared_side : {Side::left, Side::right}) {
    TwoRooms rooms;
    rooms.open();
    const ExamId exam = submit_question(rooms.shared, shared_side);
    rooms.hand_over(rooms.read(submit_question(rooms.local(), Side::left), 7));
    EXPECT_EQ(is_final(rooms.shared.state(exam)), shared_side == Side::left);
  }
}

TEST(RecallsAtImport, AQuestionThatIsReversedInTheLocalRoomRecallsTheSharedReport) {
  TwoRooms rooms;
  const ExamId exam = submit_question(rooms.shared, Side::left);
  rooms.open();
  const ExamId copy = rooms.copy(exam);
  Actor& anne = rooms.shared.read(p_anne);
  Colleagues::take(anne);
  ASSERT_EQ(anne.say(Sign{exam, {}, {7}, left_finding}).code, Errc::ok);
  set_question(rooms.local(), copy, Side::right, {Impact::stop, Concerns::of(Concern::side)});
  rooms.local().wait(10_min);
  rooms.hand_over(copy);
  EXPECT_TRUE(is_report_suspended(rooms.shared.exam(exam)));
}

}  // namespace
}  // namespace vigie::room::test::knees
