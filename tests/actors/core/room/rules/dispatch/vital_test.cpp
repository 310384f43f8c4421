// A P0 for which there is nobody: whoever has the duty hears of it at once, and may ask a reader to
// set an exam aside.
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

TEST(Vital, NoFreeReaderIsReportedAtOnceWithTheOwner) {
  Night night;
  const ExamId exam = night.ready("A1", Urgency::p0);
  const Event* called = night.said(EventKind::exam_without_reader);
  ASSERT_TRUE(called);
  EXPECT_EQ(called->exam, exam);
  EXPECT_EQ(called->urgency, Urgency::p0);
  ASSERT_TRUE(called->card);
  EXPECT_EQ(called->card->establishment, timone);
  night.wait(2_min);
  EXPECT_EQ(night.count(EventKind::exam_without_reader), 1u);
}

TEST(Vital, LessUrgentOnesWaitBeforeTheyAreReported) {
  Night night;
  night.ready("A1", Urgency::p1);
  EXPECT_FALSE(night.said(EventKind::exam_without_reader));
}

TEST(Vital, SoIsTheSecondOfferThatIsMissed) {
  Night night;
  for (const PersonId who : {p_anne, p_bruno, p_lea}) night.read(who).free();
  const ExamId exam = night.ready("A1", Urgency::p0);
  night.wait(15_s);
  EXPECT_EQ(night.state(exam), ExamState::offered);
  EXPECT_FALSE(night.said(EventKind::exam_without_reader));
  night.wait(15_s);
  EXPECT_EQ(night.state(exam), ExamState::offered) << "to the third";
  ASSERT_TRUE(night.said(EventKind::exam_without_reader));
  EXPECT_EQ(night.said(EventKind::exam_without_reader)->text, "missed");
}

/// Anne reads a P2, nobody else is there, and a P0 comes.
struct Busy {
  Night night;
  Actor& anne = night.read(p_anne);
  ExamId hers = night.being_read("A1", anne);
  ExamId vital = night.ready("A2", Urgency::p0);

  Answer direct() { return night.head().say(Direct{vital, p_anne, "she is the only one"}); }
};

TEST(Directed, WhoReadsIsAskedToSetTheirExamAside) {
  Busy b;
  EXPECT_EQ(b.direct().code, Errc::ok);
  const Event* asked = b.night.said(EventKind::set_aside_asked);
  ASSERT_TRUE(asked);
  EXPECT_EQ(asked->session, b.anne.session);
  EXPECT_EQ(asked->exam, b.vital);
  EXPECT_EQ(b.anne.in_hand(), b.hers) << "it is theirs to say";
  EXPECT_EQ(b.anne.say(Suspend{b.hers, b.night.exam(b.hers).epoch}).code, Errc::ok);
  EXPECT_EQ(b.anne.in_hand(), b.vital);
}

TEST(Directed, TheVitalOneDoesNotWaitForTheirAnswer) {
  Busy b;
  b.direct();
  Actor& bruno = b.night.read(p_bruno);
  bruno.free();
  EXPECT_EQ(bruno.in_hand(), b.vital);
}

TEST(Directed, WhatIsUrgentItselfIsNotSetAside) {
  Night night;
  Actor& anne = night.read(p_anne);
  night.being_read("A1", anne, Urgency::p1);
  const ExamId vital = night.ready("A2", Urgency::p0);
  EXPECT_EQ(night.head().say(Direct{vital, p_anne, "quick"}).code, Errc::busy_reader);
}

TEST(Directed, AnOfferMakesRoomForAVitalOne) {
  Night night;
  Actor& anne = night.read(p_anne);
  anne.free();
  const ExamId other = night.ready("A1");
  ASSERT_EQ(anne.in_hand(), other);
  const ExamId vital = night.ready("A2", Urgency::p0);
  EXPECT_EQ(night.head().say(Direct{vital, p_anne, "quick"}).code, Errc::ok);
  EXPECT_EQ(anne.in_hand(), vital);
  EXPECT_EQ(night.state(other), ExamState::ready);
}

TEST(Directed, WhoIsOfferedItAlreadyKeepsTheOffer) {
  for (const Level level : {Level{6}, Level{7}}) {
    Night night(three_centres(), level);
    night.ready("A1", Urgency::p3);
    const ExamId vital = night.ready("A2", Urgency::p0);
    Actor& anne = night.read(p_anne);
    anne.free();
    ASSERT_EQ(anne.in_hand(), vital);
    EXPECT_EQ(night.head().say(Direct{vital, p_anne, "quick"}).code, Errc::ok);
    EXPECT_EQ(anne.in_hand() == vital, level >= Level{7}) << "before, another came in its place";
  }
}

TEST(Directed, BeforeLevel3ItWaitedForWhoReads) {
  Night night(three_centres(), Level{2});
  Actor& anne = night.read(p_anne);
  night.being_read("A1", anne);
  const ExamId vital = night.ready("A2", Urgency::p0);
  EXPECT_FALSE(night.said(EventKind::exam_without_reader));
  EXPECT_EQ(night.head().say(Direct{vital, p_anne, "quick"}).code, Errc::ok);
  EXPECT_EQ(night.exam(vital).reserved_for, p_anne);
}

}  // namespace
}  // namespace vigie::room::test
