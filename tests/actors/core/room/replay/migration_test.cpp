// The texts and tasks of level 12 at the rise to level 13.
#include "tests/actors/core/room/rules/delivery/knees.hpp"

namespace vigie::room::test::knees {
namespace {

TEST(RecallsAtTheRise, APendingReportGoesOutAndAHeldOrOutdatedOneDoesNot) {
  Night night(three_centres(), Level{12});
  Actor &anne = night.read(p_anne), &lea = night.read(p_lea);
  const auto read = [&](Actor& reader, const char* number) {
    const ExamId exam = ready_knee(night, number);
    Colleagues::take(reader);
    return exam;
  };
  const ExamId pending = read(anne, "P");
  anne.say(Sign{pending, {}, {1}, left_finding});
  const ExamId outdated = read(anne, "O");
  anne.say(Sign{outdated, {}, {2}, left_finding});
  set_side(night, outdated, Side::right);
  const ExamId seen = ready_knee(night, "S");
  set_side(night, seen, Side::right);
  Colleagues::take(anne);
  anne.say(Sign{seen, {}, {4}, "Genou droit normal."});
  const ExamId held = read(lea, "H");
  set_side(night, held, Side::right);
  EXPECT_EQ(lea.say(Sign{held, {}, {3}, left_finding, "", 1}).code, Errc::stale);

  ASSERT_EQ(night.node(lyon, SetLevel{Level{13}}).code, Errc::ok);
  EXPECT_TRUE(any_has(take_messages(night, pending), left_finding));
  EXPECT_TRUE(any_has(take_messages(night, seen), "Genou droit normal."));
  const Messages recall = take_messages(night, outdated);
  EXPECT_TRUE(any_has(recall, recall_mark) && !any_has(recall, left_finding));
  for (const std::uint32_t revision : {0u, 1u})
    EXPECT_EQ(lea.say(Sign{held, {}, {3}, left_finding, "", revision}).code, Errc::stale);
  EXPECT_EQ(lea.say(Sign{held, {}, {4}, "Normal.", "", 2}).code, Errc::ok);
  EXPECT_EQ(anne.say(ConfirmReport{outdated, 2}).code, Errc::ok);
  EXPECT_TRUE(any_has(take_messages(night, outdated), left_finding));
}

TEST(RecallsAtTheRise, AnOrderThatALevel12RoomMovedAndCancelledStaysOneExam) {
  TwoRooms rooms{.shared = Night(with_one_entry_node(), Level{12})};
  rooms.open();
  const Request order = with_patient(rooms.shared.request("K1"), 1, "ROUX");
  const ExamId local = rooms.submit(order);
  move_to_other_patient(rooms.local(), local);
  ASSERT_EQ(rooms.local().node(marseille, Cancel{{local, {}}, "hospital"}).code, Errc::ok);
  take_messages(rooms.local(), local);
  ASSERT_EQ(rooms.shared.node(lyon, SetLevel{Level{13}}).code, Errc::ok);
  const ExamId exam = rooms.shared.submit(marseille, order, "MSG-K1").exam;
  ASSERT_EQ(rooms.hand_over(local), exam);
  EXPECT_EQ(rooms.shared.exam(exam).state, ExamState::cancelled);
}

TEST(RecallsAtTheRise, TheReasonOfALocalWithdrawalIsNotQuotedAsAFinding) {
  TwoRooms rooms{.shared = Night(with_one_entry_node(), Level{12})};
  const ExamId exam = ready_knee(rooms.shared);
  Actor& mia = rooms.open().read(p_mia);
  const ExamId local = rooms.copy(exam);
  Colleagues::take(mia);
  ASSERT_EQ(mia.say(Sign{local, {}, {1}, left_finding}).code, Errc::ok);
  set_side(rooms.local(), local, Side::right);
  ASSERT_EQ(mia.say(ReviseReport{local, {2}, ReportKind::withdrawal, "Autre genou."}).code,
            Errc::ok);
  take_messages(rooms.local(), local);
  ASSERT_EQ(rooms.shared.node(lyon, SetLevel{Level{13}}).code, Errc::ok);
  set_side(rooms.shared, exam, Side::both);
  rooms.local().wait(10_min);
  rooms.hand_over(local);
  set_side(rooms.shared, exam, Side::right);
  Actor& anne = rooms.shared.read(p_anne);
  Colleagues::take(anne);
  const std::uint32_t revision = rooms.shared.exam(exam).stops.revision();
  ASSERT_EQ(anne.say(Sign{exam, {}, {3}, "Genou droit normal.", "", revision}).code, Errc::ok);
  const Messages all = take_messages(rooms.shared, exam);
  EXPECT_TRUE(any_has(all, "Genou droit normal.") && !any_has(all, "Autre genou."));
}

TEST(RecallsAtTheRise, AChangeBetweenAnOfferAndItsAcceptanceIsUnseen) {
  Night night(three_centres(), Level{12});
  Actor& anne = night.read(p_anne);
  const ExamId exam = ready_knee(night);
  anne.free();
  set_side(night, exam, Side::right);
  ASSERT_EQ(anne.accept_offer(exam).code, Errc::ok);
  ASSERT_EQ(night.node(lyon, SetLevel{Level{13}}).code, Errc::ok);
  EXPECT_EQ(anne.say(Sign{exam, {}, {1}, left_finding}).reason.why, Why::request_changed);
}

TEST(RecallsAtTheRise, AnOmittedSeenCoversWhatATaskOfLevel12WasOpenedFor) {
  Night night(three_centres(), Level{12});
  Actor& anne = night.read(p_anne);
  for (const char* number : {"A", "B"}) {
    const ExamId exam = ready_knee(night, number);
    Colleagues::take(anne);
    anne.say(Sign{exam, {}, {exam.value}, left_finding, "FRACTURE"});
  }
  const std::vector<ExamId> exams = night.room.state().exams_of({1, 1});
  night.pass(1_s);
  anne.say(ReviseReport{exams[1], {9}, ReportKind::addendum, "Luxation.", "LUXATION"});
  ASSERT_EQ(night.node(lyon, SetLevel{Level{13}}).code, Errc::ok);
  for (const ExamId exam : exams) {
    night.regulator().say(CloseTask{exam, TaskKind::critical_result, "phoned"});
    EXPECT_EQ(has_task(night.exam(exam), TaskKind::critical_result), exam == exams[1]);
  }
}

}  // namespace
}  // namespace vigie::room::test::knees
