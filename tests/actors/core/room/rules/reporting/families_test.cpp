// T49: what a child exam takes from its parent.
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

ExamId further_reading(Actor& sender, ExamId exam, Purpose purpose) {
  const Answer answer = sender.say(AskRead{exam, purpose, {}, Region::head, {}, false, "why"});
  EXPECT_EQ(answer.code, Errc::ok);
  return answer.exam;
}

TEST(Families, NoOpinionOnAReportedStrokeOvertakesAnUnreadOne) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId read = night.being_read("1", anne, Urgency::p0);
  EXPECT_EQ(night.exam(further_reading(anne, read, Purpose::opinion)).urgency, Urgency::p0);
  anne.away();
  anne.sign(read, 1);
  const ExamId second = further_reading(night.requester(), read, Purpose::second_opinion);
  EXPECT_EQ(night.exam(second).urgency, Urgency::p2);
  night.requester().say(SetUrgency{{second, {}}, Urgency::p0, "worse"});
  EXPECT_EQ(night.exam(second).urgency, Urgency::p1);
  const ExamId unread = night.ready("2", Urgency::p0);
  EXPECT_EQ(night.read(p_lea).free().exam, unread);
}

TEST(Families, AReadingThatBlocksItsParentFollowsItFromTheUpgradeOn) {
  Night night(three_centres(), Level{10});
  const ExamId exam = night.being_read("1", night.read(p_anne), Urgency::p3);
  const ExamId child = further_reading(night.read(p_anne), exam, Purpose::supervision);
  const auto set = [&](ExamId id, Urgency urgency) {
    return night.regulator().say(SetUrgency{{id, {}}, urgency, "news"});
  };
  set(exam, Urgency::p1);
  EXPECT_EQ(night.exam(child).urgency, Urgency::p3);
  night.node(lyon, SetLevel{level_max});
  EXPECT_EQ(night.exam(child).urgency, Urgency::p1);
  for (const Urgency urgency : {Urgency::p0, Urgency::p2}) {
    set(exam, urgency);
    EXPECT_EQ(set(child, Urgency::p3).reason.why, Why::follows_parent);
    EXPECT_EQ(night.exam(child).urgency, urgency);
  }
  night.head().say(Pin{exam, true, "first"});
  EXPECT_TRUE(has(night.exam(child).flags, ExamFlag::pinned));
}

TEST(Families, AChildsReaderGetsTheAnswersAndImagesThatArriveLater) {
  Night night;
  const ExamId exam = night.submit("1");
  night.regulator().claim(exam);
  night.regulator().say(AskInfo{exam, "Anticoagulant?"});
  night.read(p_anne).next();
  night.complete(night.accepted(exam));
  const ExamId child = further_reading(night.read(p_anne), exam, Purpose::region);
  night.read(p_lea).next();
  night.requester().say(ProvideInfo{{exam, {}}, "yes"});
  EXPECT_EQ(night.out.events.back().session, night.read(p_lea).session);
  EXPECT_EQ(night.out.events.back().card->answers, std::vector<std::string>{"yes"});
  night.technologist().say(ImagesProgress{{exam, {}}, 300});
  EXPECT_EQ(night.exam(child).images, 300u);
}

TEST(Families, AnExamThatWaitsForItsReviewLeavesTheLocalRoom) {
  TwoRooms rooms;
  rooms.open();
  Night& local = rooms.local();
  Actor& mia = local.read(p_mia);
  const ExamId exam = local.being_read("1", mia, Urgency::p0);
  const ExamId review = further_reading(mia, exam, Purpose::supervision);
  EXPECT_EQ(mia.sign(exam, 1).reason.why, Why::kept_preliminary);
  EXPECT_EQ(local.exam(exam).deliveries.at(0).state, DeliveryState::pending);
  local.node(marseille, MoveExams{{exam}});
  EXPECT_TRUE(has(local.exam(review).flags, ExamFlag::moved));
  EXPECT_FALSE(mia.in_hand());
  EXPECT_EQ(local.exam(exam).reports.size(), 1u);
  EXPECT_EQ(rooms.shared.exam(rooms.hand_over(exam)).deliveries.at(0).state,
            DeliveryState::pending);
}

TEST(Families, AMovedChildIsTakenBackOnlyWithItsParent) {
  TwoRooms rooms;
  rooms.open();
  Night& local = rooms.local();
  const ExamId exam = local.ready("1");
  const ExamId child = further_reading(local.regulator(), exam, Purpose::region);
  local.node(marseille, MoveExams{{exam}});
  EXPECT_EQ(local.regulator().say(ReadHere{child, "urgent"}).reason.why, Why::ask_parent);
  EXPECT_EQ(local.regulator().say(ReadHere{exam, "urgent"}).code, Errc::ok);
  EXPECT_EQ(local.state(child), ExamState::ready);
}

}  // namespace
}  // namespace vigie::room::test
