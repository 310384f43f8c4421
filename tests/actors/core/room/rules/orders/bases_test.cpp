// What a text is written for (T73).
#include "tests/actors/core/room/rules/delivery/knees.hpp"

namespace vigie::room::test::knees {
namespace {

TEST_F(Recalls, AMergeASpellingAndAnotherCodeAreNoDifference) {
  start_knee(anne);
  const auto rename = [&](std::uint64_t number, const char* name) {
    amend_order(night, with_patient(night.exam(exam).request, number, name), Impact::inform,
                Concern::patient);
  };
  rename(1, "ROUXX");
  set_procedure("K2^Knee CT", Impact::quiet);
  EXPECT_EQ(sign(anne, exam, left_finding).code, Errc::ok);
  rename(3, "ROUXX");
  set_procedure("K3^Knee scan", Impact::quiet);
  const Messages all = received();
  EXPECT_TRUE(all.back().contains(left_finding) && !any_has(all, recall_mark));
  EXPECT_FALSE(is_due(TaskKind::ack_change));
}

TEST_F(Recalls, AnOmittedRevisionIsTheOrderThatTheReaderAcceptedOrAcknowledged) {
  start_knee(anne);
  set_side(night, exam, Side::right);
  const Answer held = sign(anne, exam, left_finding);
  EXPECT_EQ(held.reason, (Reason{Why::request_changed, {"side", "side: left -> right"}}));
  EXPECT_TRUE(received().empty());
  acknowledge_change(anne);
  EXPECT_EQ(sign(anne, exam, "Genou droit normal.").code, Errc::ok);

  exam = ready_knee(night, "later");
  set_side(night, exam, Side::right);
  take(anne);
  EXPECT_EQ(sign(anne, exam, "Genou droit normal.").code, Errc::ok);
}

TEST_F(Recalls, AnOmittedRevisionDoesNotPassBecauseTheHospitalHasChangedBack) {
  start_knee(anne);
  for (const Side side : {Side::right, Side::left}) set_side(night, exam, side);
  EXPECT_EQ(anne.say(Sign{exam, {}, {++id}, "Fracture."}).reason.why, Why::request_changed);
  acknowledge_change(anne);
  EXPECT_EQ(anne.say(Sign{exam, {}, {++id}, "Fracture."}).code, Errc::ok);
}

TEST_F(Recalls, AHeldTextThatIsForwardedForTheNewOrderIsSent) {
  start_knee(anne);
  Sign text{exam, {}, {++id}, "Fracture."};
  text.revision = revision();
  set_side(night, exam, Side::right);
  ASSERT_EQ(anne.say(text).reason.why, Why::request_changed);
  text.revision = revision();
  night.node(lyon, FileReport{p_anne, night.at, text});
  EXPECT_TRUE(any_has(received(), "Fracture."));
}

TEST_F(Recalls, AColleaguesConfirmationDoesNotShowTheChangeToTheAuthor) {
  start_knee(anne);
  sign(anne, exam, left_finding);
  move_to_other_patient(night, exam);
  ASSERT_EQ(confirm(night.regulator()).code, Errc::ok);
  EXPECT_EQ(revise(anne, ReportKind::addendum, "Hemarthrose.").reason.why, Why::request_changed);
}

TEST_F(Recalls, AnUnassessedMoveHoldsATextUntilItsAuthorAcknowledgesIt) {
  start_knee(anne);
  const std::uint32_t shown_revision = revision();
  const Amend move{with_patient(night.exam(exam).request, 2, "BLANC"), "XO", true};
  ASSERT_EQ(night.node(marseille, move).code, Errc::ok);
  EXPECT_EQ(anne.say(Sign{exam, {}, {++id}, left_finding, "", shown_revision}).reason.why,
            Why::request_changed);
  acknowledge_change(anne);
  EXPECT_EQ(anne.say(Sign{exam, {}, {++id}, "Genou normal.", "", revision()}).code, Errc::ok);
}

TEST_F(Recalls, AcceptingAnOfferDoesNotAcknowledgeAChangeThatFollowedIt) {
  for (const bool is_before_offer : {true, false}) {
    exam = ready_knee(night, "K" + std::to_string(++id));
    if (is_before_offer) move_to_other_patient(night, exam);
    anne.free();
    if (!is_before_offer) move_to_other_patient(night, exam);
    ASSERT_EQ(anne.accept_offer(exam).code, Errc::ok);
    anne.away();
    EXPECT_EQ(sign(anne, exam, left_finding).code, is_before_offer ? Errc::ok : Errc::stale);
    EXPECT_EQ(any_has(received(), left_finding), is_before_offer);
  }
}

TEST(QuestionSide, TheOtherSideRecallsTheReportOfAnOrderThatStatesNone) {
  const Assessment stop{Impact::stop, Concerns::of(Concern::side)},
      with_set_aside{Impact::stop, Concerns::of(Concern::side, Concern::set_aside)};
  for (const auto& [level, found] : {std::pair{Level{12}, stop},
                                     {Level{13}, stop},
                                     {Level{13}, with_set_aside},
                                     {Level{13}, {Impact::inform}}}) {
    Night night(three_centres(), level);
    const ExamId exam = submit_question(night, Side::left);
    Actor& anne = night.read(p_anne);
    Colleagues::take(anne);
    anne.say(Sign{exam, {}, {1}, left_finding});
    night.node(lyon, SetLevel{Level{13}});
    if (level == Level{13}) set_question(night, exam, Side::left, {Impact::inform});
    EXPECT_FALSE(is_report_suspended(night.exam(exam)));
    set_question(night, exam, Side::right, found);
    const Messages recall = take_messages(night, exam);
    EXPECT_TRUE(any_has(recall, recall_mark) && !any_has(recall, left_finding));
    set_question(night, exam, Side::left, stop);
    EXPECT_TRUE(any_has(take_messages(night, exam), left_finding));
  }
}

TEST_F(Recalls, AQueuedTextCoversOnlyTheImagesThatItsAuthorKnewOf) {
  for (const bool is_queued : {false, true}) {
    start_knee(anne);
    night.node(marseille, ImagesProgress{{exam, {}}, 400});
    Sign text{exam, {}, {++id}, left_finding};
    text.side_check.is_queued = is_queued;
    ASSERT_EQ(anne.say(text).code, Errc::ok);
    const Messages all = received();
    ASSERT_EQ(all.size(), 1u);
    EXPECT_EQ(any_has(all, "que les 100 images"), is_queued);
    EXPECT_EQ(is_due(TaskKind::images_after_report), is_queued);
  }
}

}  // namespace
}  // namespace vigie::room::test::knees
