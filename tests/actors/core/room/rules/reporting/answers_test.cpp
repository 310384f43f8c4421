// Who learns of a colleague's critical mark (T61) and answer (T62).
#include "tests/actors/core/room/rules/reporting/colleagues.hpp"

namespace vigie::room::test {
namespace {

using Answered = Colleagues;

TEST_F(Answered, AMarkOnAnyReadingIsRaisedOnTheExamAndItsAuthorCanPhoneIt) {
  for (const Purpose purpose : {Purpose::opinion, Purpose::recourse, Purpose::region,
                                Purpose::supervision, Purpose::second_opinion}) {
    start(anne);
    if (purpose == Purpose::second_opinion) sign(anne, exam, "normal");
    const ExamId child = ask(anne, purpose);
    sign(lea, take(lea), "embolism", "EP");
    EXPECT_EQ(night.exam(exam).critical, "EP");
    EXPECT_TRUE(is_due(TaskKind::critical_result) && night.exam(child).tasks.empty());
    lea.say(TellResult{child, "doctor", ""});
    if (anne.in_hand()) sign(anne, exam, "normal", "", shown());
    EXPECT_FALSE(is_due(TaskKind::critical_result));
  }
}

TEST_F(Answered, AMarkKeepsItsTaskAfterTheExamIsCancelled) {
  start(anne);
  anne.say(Preliminary{exam, {}, {++id}, "embolism", "EP"});
  night.requester().cancel(exam);
  anne.say(AnswerCancel{exam, true, "transferred"});
  EXPECT_EQ(night.state(exam), ExamState::cancelled);
  EXPECT_TRUE(is_due(TaskKind::critical_result));
}

TEST_F(Answered, ACallSettlesOnlyWhatTheCallerKnew) {
  start(anne);
  ask(anne, Purpose::region);
  sign(anne, exam, "haematoma", "HSD");
  const LogIndex before = shown();
  sign(lea, take(lea), "spleen", "RATE");
  EXPECT_EQ(night.exam(exam).critical, "RATE ; HSD");
  EXPECT_EQ(anne.say(TellResult{exam, "doctor", ""}).reason.why, Why::newer_result);
  EXPECT_EQ(night.regulator().say(TellResult{exam, "doctor", "", before}).reason.why,
            Why::newer_result);
  EXPECT_EQ(night.exam(exam).critical, "RATE");
  EXPECT_TRUE(is_due(TaskKind::critical_result));
  night.regulator().say(TellResult{exam, "doctor", "", shown()});
  EXPECT_FALSE(is_due(TaskKind::critical_result));
}

TEST_F(Answered, NoCommandSettlesAFindingThatArrivedJustBeforeIt) {
  const auto settling = [&](LogIndex seen) {
    return std::vector<Command>{
        AckCritical{{exam, {}}, seen}, TellResult{exam, "doctor", "", seen},
        CloseTask{exam, TaskKind::critical_result, "phoned", 0, false, seen}};
  };
  for (const bool states_seen : {true, false}) {
    for (std::size_t way = 0; way < 3; ++way) {
      start(anne);
      ask(anne, Purpose::region);
      sign(anne, exam, "haematoma", "HSD");
      const LogIndex before = states_seen ? shown() : LogIndex{};
      const ExamId region = take(lea);
      night.wait(2_min);
      sign(lea, region, "spleen", "RATE");
      EXPECT_EQ(night.regulator().say(settling(before)[way]).reason.why, Why::newer_result);
      EXPECT_EQ(night.exam(exam).critical, "RATE");
      EXPECT_TRUE(is_due(TaskKind::critical_result));
      EXPECT_EQ(night.regulator().say(settling({})[way]).reason.why, Why::newer_result);
      night.regulator().say(settling(shown())[way]);
      EXPECT_FALSE(is_due(TaskKind::critical_result));
    }
  }
}

TEST_F(Answered, AReviewWithANewCriticalFindingApprovesNothing) {
  for (const char* own_mark : {"", "C2"}) {
    start(bruno);
    sign(bruno, exam, "no bleed", own_mark);
    sign(lea, take(lea), "no: haematoma", "HSD");
    EXPECT_EQ(sign(bruno, exam, "no bleed", own_mark, shown()).reason.why, Why::kept_preliminary);
    countersign(take(lea), "haematoma", "HSD");
  }
}

TEST_F(Answered, AnOpinionThatTheAuthorWasNotShownIsATask) {
  for (const bool is_shown : {true, false}) {
    start(anne);
    ask(anne, Purpose::opinion);
    const LogIndex before = shown();
    sign(lea, take(lea), "no: fracture");
    EXPECT_EQ(sign(anne, exam, "normal", "", is_shown ? shown() : before).code, Errc::ok);
    EXPECT_EQ(is_due(TaskKind::unread_answer), !is_shown);
  }
  const CloseTask closing{exam, TaskKind::unread_answer, "read"};
  EXPECT_EQ(bruno.say(closing).code, Errc::unauthorised);
  EXPECT_EQ(anne.say(closing).code, Errc::ok);
  EXPECT_FALSE(is_due(TaskKind::unread_answer));
}

TEST_F(Answered, ASecondOpinionReachesWhoAskedEvenAfterTheExamWouldHaveClosed) {
  for (Actor* asker : {&anne, &night.regulator(), &night.head(), &night.requester()}) {
    start(anne);
    sign(anne, exam, "normal");
    night.acknowledge(exam);
    ask(*asker, Purpose::second_opinion);
    night.wait(13_h);
    sign(lea, take(lea), "fracture");
    night.wait(13_h);
    ASSERT_TRUE(night.has_exam(exam));
    const bool is_hospital = asker->role == Role::requester;
    EXPECT_TRUE(is_due(is_hospital ? TaskKind::call_technologist : TaskKind::unread_answer));
    const Command receipt = is_hospital ? Command{AckInstructions{{exam, {}}}}
                                        : CloseTask{exam, TaskKind::unread_answer, "read"};
    EXPECT_EQ(asker->say(receipt).code, Errc::ok);
    night.wait(13_h);
    EXPECT_FALSE(night.has_exam(exam));
  }
}

TEST_F(Answered, TheAuthorIsNotifiedOfASecondOpinionThatTheHospitalAskedFor) {
  start(anne);
  sign(anne, exam, "normal");
  night.acknowledge(exam);
  ask(night.requester(), Purpose::second_opinion);
  sign(lea, take(lea), "fracture");
  EXPECT_EQ(night.said(EventKind::child_read)->session, anne.session);
}

TEST_F(Answered, AReaderDefersAWaitOnlyOnce) {
  start(anne);
  const DeferWait deferral{exam, "report", 10, "long exam"};
  EXPECT_EQ(anne.say(deferral).code, Errc::ok);
  EXPECT_EQ(anne.say(deferral).reason.why, Why::deferred_before);
  EXPECT_EQ(night.head().say(deferral).code, Errc::ok);
}

}  // namespace
}  // namespace vigie::room::test
