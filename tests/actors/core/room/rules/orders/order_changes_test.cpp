// The newest version of an order applies in every state, and a late change is acknowledged.
#include "actors/core/room/exam_lookup.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

Request of_side(const Night& night, Side side) {
  Request request = night.request("A1");
  request.side = side;
  request.procedure = "KNEE^Knee^L";
  return request;
}

Answer correct_side(Night& night, Side side) {
  return night.node(marseille, Amend{of_side(night, side), "XO"});
}

AckChange seen_side(ExamId exam, Side side) {
  return {{exam, {}}, Modality::ct, side, "KNEE^Knee^L"};
}

/// Takes a left knee so many steps towards its delivery. Anne reads it.
ExamId left_knee_after(Night& night, int steps) {
  const ExamId exam = night.submit(marseille, of_side(night, Side::left), "NW").exam;
  if (steps > 0) night.accepted(exam);
  if (steps > 1) night.node(marseille, AcquisitionStarted{{exam, {}}});
  if (steps > 2) night.complete(exam);
  if (steps > 3) night.read(p_anne).free();
  if (steps > 4) night.read(p_anne).accept_offer(exam);
  if (steps > 5) night.read(p_anne).sign(exam, 71);
  if (steps > 6) night.acknowledge(exam);
  return exam;
}
constexpr int knee_protocolled = 1, knee_ready = 3, knee_being_read = 5, knee_delivered = 7;

TEST(OrderChanges, NewestSideProcedureAndModalityApplyInEveryState) {
  for (int steps = 0; steps <= knee_delivered; ++steps) {
    Night night;
    const ExamId exam = left_knee_after(night, steps);
    const ExamState state = night.state(exam);
    SCOPED_TRACE(name_of(state));
    Request newer = of_side(night, Side::right);
    newer.procedure = "HIP^Hip^L";
    newer.modality = Modality::mr;
    ASSERT_EQ(night.node(marseille, Amend{newer, "XO"}).code, Errc::ok);
    const ExamCard card = *night.said(EventKind::request_amended)->card;
    EXPECT_EQ(card.side, Side::right);
    EXPECT_EQ(card.procedure, "HIP^Hip^L");
    EXPECT_EQ(card.modality, Modality::mr);
    EXPECT_EQ(night.state(exam), is_final(state) ? ExamState::validated : state);
    EXPECT_EQ(has_task(night.exam(exam), TaskKind::review_change), steps > 0);
    EXPECT_EQ(has(card.flags, ExamFlag::unacked_change), steps > 0);
    EXPECT_EQ(has_task(night.exam(exam), TaskKind::ack_change), is_final(state));
  }
}

TEST(OrderChanges, LevelEightKeepsTheSideThatCameFirst) {
  Night night(three_centres(), Level{8});
  const ExamId exam = left_knee_after(night, knee_protocolled);
  ASSERT_EQ(correct_side(night, Side::right).code, Errc::ok);
  EXPECT_EQ(night.exam(exam).request.side, Side::left);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  EXPECT_EQ(night.technologist().say(seen_side(exam, Side::left)).code, Errc::unknown_command);
  EXPECT_EQ(night.node(marseille, Hold{exam, "HD"}).code, Errc::unauthorised);
}

TEST(OrderChanges, RepeatingTheOrderRequiresNothing) {
  Night night;
  const ExamId exam = left_knee_after(night, knee_being_read);
  ASSERT_EQ(correct_side(night, Side::left).code, Errc::ok);
  ASSERT_EQ(correct_side(night, Side::none).code, Errc::ok);
  EXPECT_EQ(night.count(EventKind::procedure_changed), 0u);
  EXPECT_EQ(night.exam(exam).request.side, Side::left);
}

TEST(OrderChanges, AcknowledgementCoversOnlyTheValuesThatWereShown) {
  Night night;
  const ExamId exam = left_knee_after(night, knee_being_read);
  Actor& anne = night.read(p_anne);
  correct_side(night, Side::right);
  EXPECT_EQ(night.said(EventKind::procedure_changed)->session, anne.session);
  EXPECT_EQ(night.exam(exam).notes.back().text, "side: left -> right");
  correct_side(night, Side::both);
  EXPECT_EQ(anne.say(seen_side(exam, Side::right)).code, Errc::stale);
  EXPECT_TRUE(has(night.exam(exam).flags, ExamFlag::unacked_change));
  AckChange both = seen_side(exam, Side::both);
  EXPECT_EQ(anne.say(both).reason.why, Why::revision_needed);
  both.revision = night.exam(exam).stops.revision();
  EXPECT_EQ(anne.say(both).code, Errc::ok);
  EXPECT_FALSE(has(night.exam(exam).flags, ExamFlag::unacked_change));
}

TEST(OrderChanges, UnacknowledgedChangeKeepsASignedExamOpenUntilItsAuthorHasSeenIt) {
  Night night;
  const ExamId exam = left_knee_after(night, knee_being_read);
  correct_side(night, Side::right);
  ASSERT_EQ(night.read(p_anne).say(Sign{exam, {}, {71}, "normal", "", 2}).code, Errc::ok);
  night.acknowledge(exam);
  night.regulator().say(CloseTask{exam, TaskKind::review_change, "checked"});
  night.wait(13_h);
  ASSERT_TRUE(night.has_exam(exam));
  EXPECT_TRUE(night.exam(exam).tasks.at(0).is_overdue);
  EXPECT_EQ(night.read(p_anne).say(seen_side(exam, Side::right)).code, Errc::ok);
  night.tick();
  EXPECT_FALSE(night.has_exam(exam));
}

TEST(OrderChanges, ColleagueWhoGivesAnOpinionGetsTheChangeToo) {
  Night night;
  const ExamId exam = left_knee_after(night, knee_being_read);
  night.read(p_lea).next();
  const AskRead question{exam, Purpose::opinion, Skill::general, Region::unknown, {}, false, "?"};
  const ExamId child = night.read(p_anne).say(question).exam;
  Request newer = of_side(night, Side::right);
  newer.sealed = "with an allergy";
  night.node(marseille, Amend{newer, "XO"});
  EXPECT_EQ(night.exam(child).request.side, Side::right);
  EXPECT_EQ(night.exam(child).request.sealed, "with an allergy");
  EXPECT_EQ(night.read(p_lea).say(seen_side(child, Side::right)).code, Errc::ok);
  EXPECT_TRUE(has(night.exam(exam).flags, ExamFlag::unacked_change)) << "each reader acknowledges";
}

TEST(OrderChanges, UltrasoundIsRefusedBeforeAcquisitionAndReviewedAfterIt) {
  for (const int steps : {knee_protocolled, knee_ready}) {
    Night night;
    const ExamId exam = left_knee_after(night, steps);
    Request newer = of_side(night, Side::left);
    newer.modality = Modality::us;
    night.node(marseille, Amend{newer, "XO"});
    EXPECT_EQ(night.state(exam), steps == knee_ready ? ExamState::ready : ExamState::refused);
    EXPECT_EQ(has_task(night.exam(exam), TaskKind::review_change), steps == knee_ready);
  }
}

TEST(OrderChanges, OrderThatDiffersOnlyInItsTrailerIsADuplicate) {
  Night night;
  Request request = night.request("A1");
  request.sealed = "head\nid.former=77\nsent.at=1\n";
  const ExamId exam = night.submit(marseille, request, "M1").exam;
  request.sealed = "head\nid.former=77\nsent.at=2\n";
  EXPECT_TRUE(night.submit(marseille, request, "M2").duplicate);
  const auto found = look_up(night.room.state(), {{{{}, request.key}, {}, false, "former=77"},
                                                  {{{}, request.key}, {}, false, "former=78"}});
  EXPECT_EQ(found.at(0).at(0).id, exam);
  EXPECT_TRUE(found.at(1).empty());
}

TEST(OrderChanges, HospitalEndsItsOwnHold) {
  Night night;
  const ExamId exam = left_knee_after(night, knee_protocolled);
  ASSERT_EQ(night.node(marseille, Hold{exam, "HD"}).code, Errc::ok);
  ASSERT_EQ(night.node(marseille, Resume{exam}).code, Errc::ok);
  EXPECT_EQ(night.state(exam), ExamState::protocolled);
}

TEST(OrderChanges, RequestForP0IsARegulatorsTaskUntilOneAnswers) {
  Night night;
  const ExamId exam = left_knee_after(night, knee_being_read);
  const SetUrgency vital{{exam, {}}, Urgency::p0, "Glasgow 7"};
  ASSERT_EQ(night.requester().say(vital).code, Errc::ok);
  EXPECT_TRUE(has_task(night.exam(exam), TaskKind::urgency_asked));
  EXPECT_EQ(night.exam(exam).notes.back().text, "Glasgow 7");
  night.wait(1_min);
  EXPECT_TRUE(night.said(EventKind::task_overdue));
  ASSERT_EQ(night.regulator().say(SetUrgency{{exam, {}}, Urgency::p1, "stable"}).code, Errc::ok);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

}  // namespace
}  // namespace vigie::room::test
