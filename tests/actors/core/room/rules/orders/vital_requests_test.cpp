// T68: a request for a vital procedure waits as a P0 until it has its protocol.
#include "actors/core/room/listing.hpp"
#include "messages/types/protocol/request_rank.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

Assessment assessed_cue(VitalCue cue) {
  Assessment assessment{Impact::quiet};
  assessment.sets_vital_cue = true;
  assessment.vital_cue = cue;
  return assessment;
}

ExamId submit_with_cue(Night& night, const std::string& number, VitalCue cue) {
  const Submit order{{night.request(number)}, "MSG-" + number, {}, {assessed_cue(cue)}};
  return night.node(marseille, order).exam;
}

bool waits_as_p0(const Night& night, ExamId exam) {
  return waiting_urgency(night.exam(exam)) == Urgency::p0;
}

TEST(VitalRequests, OneRanksAndIsOverdueAsAP0UntilItsProtocolInEitherRoom) {
  TwoRooms rooms;
  for (Night* night : {&rooms.open(), &rooms.shared}) {
    const ExamId keyword = submit_with_cue(*night, "A", VitalCue::question);
    const ExamId stroke = submit_with_cue(*night, "B", VitalCue::procedure);
    EXPECT_EQ(night->exam(stroke).urgency, Urgency::p2);
    EXPECT_EQ(listed_urgency(night->room.state(), brief_of(night->exam(stroke))), Urgency::p0);
    EXPECT_FALSE(waits_as_p0(*night, keyword));

    night->wait(30_s);
    ASSERT_EQ(night->count(EventKind::regulation_overdue), 1u);
    const Event& overdue = *night->said(EventKind::regulation_overdue);
    EXPECT_EQ(overdue.exam, stroke);
    EXPECT_EQ(request_rank(overdue.urgency, overdue.card.get()), RequestRank::vital);

    night->accepted(stroke, Urgency::p2);
    EXPECT_FALSE(waits_as_p0(*night, stroke));
  }
}

TEST(VitalRequests, AChangedOrderOrALowerUrgencyEndsIt) {
  Night night;
  const ExamId exam = night.submit("A");
  const auto is_p0_after = [&](const std::string& text, const Assessment& assessment) {
    Amend change{.request = night.request("A"), .message_id = text, .assessment = assessment};
    change.request.sealed = text;
    EXPECT_EQ(night.node(marseille, change).code, Errc::ok);
    return waits_as_p0(night, exam);
  };
  EXPECT_TRUE(is_p0_after("stroke", assessed_cue(VitalCue::procedure)));
  EXPECT_TRUE(is_p0_after("another bed", {Impact::quiet}));
  EXPECT_FALSE(is_p0_after("knee", assessed_cue(VitalCue::none)));
  EXPECT_TRUE(is_p0_after("stroke after all", assessed_cue(VitalCue::procedure)));
  night.regulator().say(SetUrgency{{exam, {}}, Urgency::p3, "a follow-up"});
  EXPECT_FALSE(waits_as_p0(night, exam));
}

TEST(VitalRequests, ALocalOneStaysVitalWhenItIsImportedOrJoined) {
  TwoRooms rooms;
  Night& local = rooms.open();
  const ExamId known = rooms.shared.submit("A");
  EXPECT_EQ(rooms.hand_over(submit_with_cue(local, "A", VitalCue::procedure)), known);
  EXPECT_TRUE(waits_as_p0(rooms.shared, known));
  const ExamId imported = rooms.hand_over(submit_with_cue(local, "B", VitalCue::procedure));
  EXPECT_TRUE(waits_as_p0(rooms.shared, imported));
}

TEST(VitalRequests, OneThatNoRegulatorSeesBecomesAP0) {
  Directory directory = three_centres();
  for (Agreement& agreement : directory.agreements) agreement.regulation = Regulation::none;
  for (const Level level : {Level{11}, Level{12}}) {
    for (const VitalCue cue : {VitalCue::question, VitalCue::procedure}) {
      Night night(directory, level);
      const ExamId bypassed = submit_with_cue(night, "A", cue);
      ASSERT_EQ(night.head().say(Bypass{bypassed, "no regulator"}).code, Errc::ok);
      Submit order{{night.request("B")}, "MSG-B", {}, {assessed_cue(cue)}};
      order.requests[0].protocol = "TDM v1";
      const ExamId standing = night.node(marseille, order).exam;
      ASSERT_EQ(night.state(standing), ExamState::protocolled);
      const bool is_vital = level == Level{12} && cue == VitalCue::procedure;
      for (const ExamId exam : {bypassed, standing})
        EXPECT_EQ(night.exam(exam).urgency, is_vital ? Urgency::p0 : Urgency::p2);
    }
  }
}

TEST(VitalRequests, ABypassKeepsTheUrgencyThatTheRegulatorChose) {
  Night night;
  const ExamId exam = night.accepted(submit_with_cue(night, "A", VitalCue::procedure), Urgency::p2);
  ASSERT_EQ(night.head().say(Bypass{exam, "the scan is done"}).code, Errc::ok);
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p2);
}

TEST(VitalRequests, Level11IgnoresTheCue) {
  Night night(three_centres(), Level{11});
  EXPECT_FALSE(waits_as_p0(night, submit_with_cue(night, "A", VitalCue::procedure)));
}

}  // namespace
}  // namespace vigie::room::test
