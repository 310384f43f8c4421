// T39: an exam that holds back a waiting reading returns at once, and its reader continues.
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct InterruptedReading : testing::Test, TwoRooms {
  Actor& mia() { return local().read(p_mia); }
  ExamId reads(Urgency urgency) {
    open();
    return local().being_read("1", mia(), urgency);
  }
  ExamId asks(ExamId exam, Purpose purpose) {
    const Answer answer = mia().say(AskRead{exam, purpose, {}, Region::head, {}, false, "why"});
    EXPECT_EQ(answer.code, Errc::ok);
    return answer.exam;
  }
  ExamId reads_copy_of(ExamId exam) {
    open();
    const ExamId here = copy(exam);
    mia().free();
    EXPECT_EQ(mia().accept_offer(here).code, Errc::ok);
    return here;
  }
  ReturnStep step(ExamId exam) { return return_step(local().room.state(), local().exam(exam)); }
};

TEST_F(InterruptedReading, AColleagueElsewhereGetsTheReadingAndTheReaderKeepsTheExam) {
  for (const Purpose purpose : {Purpose::opinion, Purpose::region, Purpose::supervision}) {
    for (const Urgency urgency : {Urgency::p0, Urgency::p1, Urgency::p3}) {
      TwoRooms rooms;
      Actor& reader = rooms.open().read(p_mia);
      const ExamId exam = rooms.local().being_read("1", reader, urgency);
      const ExamId child = reader.say(AskRead{exam, purpose, {}, Region::head, {}, {}, "why"}).exam;
      rooms.shared.read(p_anne).free();
      rooms.shared.read(p_lea).free();
      rooms.hand_over(exam);
      EXPECT_EQ(rooms.shared.state(child), ExamState::offered);
      EXPECT_EQ(rooms.shared.state(exam), ExamState::ready) << "although a colleague is free";
      EXPECT_EQ(rooms.shared.read(p_mia).free().exam, exam);
      EXPECT_EQ(rooms.shared.state(exam), ExamState::reading) << "there is no offer to miss";
    }
  }
}

TEST_F(InterruptedReading, ATextUnderTheLocalNumberAndEpochCounts) {
  const ExamId original = shared.ready("1", Urgency::p0);
  const ExamId here = reads_copy_of(original);
  const Epoch epoch = local().exam(here).epoch;
  asks(here, Purpose::opinion);
  EXPECT_EQ(hand_over(here), original);
  Actor& reader = shared.read(p_mia);
  EXPECT_EQ(reader.free().exam, original);
  EXPECT_EQ(reader.say(Preliminary{here, epoch, {1}, "no bleeding"}).code, Errc::ok);
  EXPECT_EQ(reader.sign(here, 2, epoch).code, Errc::ok);
  EXPECT_TRUE(is_final(shared.state(original)));
}

TEST_F(InterruptedReading, TheLocalEpochEndsWithTheReading) {
  const ExamId exam = reads(Urgency::p2);
  const Epoch epoch = local().exam(exam).epoch;
  asks(exam, Purpose::opinion);
  hand_over(exam);
  Actor& reader = shared.read(p_mia);
  reader.free();
  EXPECT_EQ(reader.say(Release{exam, epoch, "tired"}).code, Errc::ok);
  EXPECT_EQ(shared.head().say(Direct{exam, p_mia, "again"}).code, Errc::ok);
  EXPECT_EQ(shared.state(exam), ExamState::offered);
  EXPECT_EQ(reader.say(AcceptOffer{exam, epoch}).code, Errc::stale);
}

TEST_F(InterruptedReading, AReaderDoesNotContinueOnOtherImages) {
  const ExamId original = shared.ready("1", Urgency::p0);
  const ExamId here = reads_copy_of(original);
  asks(here, Purpose::opinion);
  shared.technologist().say(ImagesProgress{{original, {}}, 300});
  hand_over(here);
  shared.read(p_mia).free();
  EXPECT_EQ(shared.state(original), ExamState::offered);
}

TEST_F(InterruptedReading, ATextAboutTheOtherSideIsNeitherContinuedNorSent) {
  Request left = shared.request("1"), right = left;
  left.side = Side::left;
  right.side = Side::right;
  const ExamId original = shared.complete(shared.accepted(shared.submit(lyon, left, "A").exam));
  open();
  const ExamId here = local().complete(local().accepted(submit(right)));
  mia().free();
  mia().accept_offer(here);
  const Epoch epoch = local().exam(here).epoch;
  asks(here, Purpose::opinion);
  EXPECT_EQ(hand_over(here), original);
  EXPECT_FALSE(shared.exam(original).reserved_for);
  shared.read(p_mia).free();
  EXPECT_EQ(shared.state(original), ExamState::offered);
  shared.read(p_mia).accept_offer(original);
  shared.read(p_mia).sign(here, 1, epoch);
  EXPECT_FALSE(is_final(shared.state(original)));
}

TEST_F(InterruptedReading, EvenAMoreUrgentOfferGivesWayToIt) {
  const ExamId exam = reads(Urgency::p3);
  asks(exam, Purpose::opinion);
  const ExportedExam exported = move(exam);
  const ExamId other = shared.ready("2", Urgency::p1);
  EXPECT_EQ(shared.read(p_mia).free().exam, other);
  import(exported);
  EXPECT_EQ(shared.read(p_mia).in_hand(), exam);
}

TEST_F(InterruptedReading, AReaderWhoLogsInAfterTheImportGetsItFirst) {
  const ExamId exam = reads(Urgency::p3);
  asks(exam, Purpose::opinion);
  shared.ready("2", Urgency::p1);
  hand_over(exam);
  EXPECT_EQ(shared.read(p_mia).free().exam, exam);
}

TEST_F(InterruptedReading, ItsReaderGetsNoOtherLocalExam) {
  const ExamId exam = reads(Urgency::p0);
  asks(exam, Purpose::opinion);
  local().ready("2");
  move(exam);
  EXPECT_FALSE(mia().in_hand());
}

TEST_F(InterruptedReading, AP0WaitsOnlyAMinuteForAReaderWhoDoesNotCome) {
  const ExamId exam = reads(Urgency::p0);
  asks(exam, Purpose::opinion);
  hand_over(exam);
  shared.wait(61_s);
  EXPECT_EQ(shared.read(p_anne).free().exam, exam);
}

TEST_F(InterruptedReading, ASecondCutReturnsItToTheSameReader) {
  const ExamId exam = reads(Urgency::p0);
  const ExamId opinion = asks(exam, Purpose::opinion);
  move(exam);
  local().read(p_pia).free();
  local().pass(5_min);
  EXPECT_EQ(local().node(marseille, ReadHere{exam, {}}).code, Errc::ok);
  EXPECT_EQ(mia().in_hand(), exam);
  EXPECT_EQ(local().read(p_pia).in_hand(), opinion);
}

TEST_F(InterruptedReading, AnExamThatIsSetAsideMovesToo) {
  const ExamId exam = reads(Urgency::p2);
  asks(exam, Purpose::opinion);
  EXPECT_EQ(mia().say(Suspend{exam, local().exam(exam).epoch}).code, Errc::ok);
  hand_over(exam);
  EXPECT_FALSE(mia().record().suspended);
  EXPECT_EQ(shared.exam(exam).reserved_for, p_mia);
}

TEST_F(InterruptedReading, NobodyIsInterruptedWhileNoReadingWaits) {
  const ExamId exam = reads(Urgency::p0);
  const ExamId opinion = asks(exam, Purpose::opinion);
  local().read(p_pia).free();
  local().read(p_pia).accept_offer(opinion);
  EXPECT_EQ(step(exam), ReturnStep::stay);
}

TEST_F(InterruptedReading, ANewTextDelaysTheReturnUnlessAP0Waits) {
  for (const Urgency urgency : {Urgency::p0, Urgency::p1}) {
    const ExamId exam = reads(urgency);
    const auto not_before = [&] {
      return returns_not_before(local().room.state(), local().exam(exam));
    };
    EXPECT_FALSE(not_before());
    mia().say(Preliminary{exam, local().exam(exam).epoch, {1}, "no bleeding"});
    const FedTime written = local().exam(exam).reports.at(0).at;
    EXPECT_EQ(not_before(), written);
    asks(exam, Purpose::region);
    EXPECT_EQ(not_before(), urgency == Urgency::p0 ? FedTime{} : written);
  }
}

TEST_F(InterruptedReading, AReaderWhoPausesOrAcceptsAutomaticallyFinishesFirst) {
  const ExamId exam = reads(Urgency::p0);
  mia().away();
  asks(exam, Purpose::opinion);
  EXPECT_EQ(step(exam), ReturnStep::stay);
  mia().next();
  EXPECT_EQ(step(exam), ReturnStep::stay);
  mia().free();
  EXPECT_EQ(step(exam), ReturnStep::move);
}

}  // namespace
}  // namespace vigie::room::test
