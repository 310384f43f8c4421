// What the hospital receives besides the first report: ending notices, replacements, resent
// reports.
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

std::vector<int> pending_versions(const Night& night, ExamId exam) {
  std::vector<int> versions;
  for (const Delivery& delivery : night.exam(exam).deliveries) {
    if (delivery.state == DeliveryState::pending) versions.push_back(delivery.version.value);
  }
  return versions;
}

void hospital_answers(Night& night, ExamId exam, std::uint16_t version,
                      DeliveryOutcome outcome = DeliveryOutcome::acked) {
  ASSERT_EQ(night.node(marseille, DeliveryResult{exam, {version}, 0, outcome, "-"}).code, Errc::ok);
}

ExamId signed_by_anne(Night& night) {
  const ExamId exam = night.being_read("A1", night.read(p_anne));
  night.read(p_anne).sign(exam, 71);
  night.read(p_anne).away();
  return exam;
}

Actor& support_of(Night& night) { return night.actor(p_support, Role::support, lyon); }

TEST(EndingNotice, IsQueuedHoweverTheOrderEndedAndStatesWhetherTheHospitalAsked) {
  Night night;
  const ExamId refused = night.submit("A1"), abandoned = night.submit("A2");
  const ExamId cancelled = night.submit("A3"), granted = night.ready("A4");
  night.regulator().claim(refused);
  night.regulator().refuse(refused);
  night.head().cancel(abandoned);
  night.requester().cancel(cancelled);
  night.requester().cancel(granted);
  night.regulator().say(AnswerCancel{granted, true, "agreed"});
  for (const ExamId exam : {refused, abandoned, cancelled, granted}) {
    EXPECT_EQ(pending_versions(night, exam), std::vector{0});
    EXPECT_EQ(static_cast<bool>(night.exam(exam).cancel_asked_at),
              exam == cancelled || exam == granted);
    hospital_answers(night, exam, 0);
  }
  night.wait(13_h);
  EXPECT_EQ(night.archive.size(), 4u);
}

TEST(EndingNotice, ThatDoesNotArriveChangesOwnerAndBecomesATaskForSupport) {
  Night night;
  const ExamId exam = night.submit("A1");
  night.head().cancel(exam);
  night.wait(13_h);
  ASSERT_TRUE(night.has_exam(exam));
  EXPECT_EQ(night.exam(exam).deliveries.at(0).owner, lyon);
  ASSERT_EQ(support_of(night).say(CloseTask{exam, TaskKind::undelivered, "phoned"}).code, Errc::ok);
  night.tick();
  EXPECT_FALSE(night.has_exam(exam));
}

TEST(EndingNotice, IsNotQueuedAtLevelEight) {
  Night night(three_centres(), Level{8});
  const ExamId exam = night.submit("A1");
  night.requester().cancel(exam);
  EXPECT_TRUE(night.exam(exam).deliveries.empty());
  EXPECT_FALSE(night.exam(exam).cancel_asked_at);
}

TEST(Resend, FailedVersionIsFollowedByLaterOnesSoThatTheNewestArrivesLast) {
  Night night;
  const ExamId exam = signed_by_anne(night);
  hospital_answers(night, exam, 1, DeliveryOutcome::failed);
  night.read(p_anne).say(ReviseReport{exam, {72}, ReportKind::correction, "right"});
  hospital_answers(night, exam, 2);
  EXPECT_EQ(support_of(night).say(ResendReport{exam, {3}, "unlocked"}).code, Errc::bad_value);
  ASSERT_EQ(support_of(night).say(ResendReport{exam, {}, "unlocked"}).code, Errc::ok);
  EXPECT_EQ(pending_versions(night, exam), (std::vector{1, 2}));
  hospital_answers(night, exam, 1);
  hospital_answers(night, exam, 2);
  EXPECT_EQ(night.state(exam), ExamState::delivered);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
}

TEST(Resend, ReachesARecipientThatWasAddedAfterTheExamClosed) {
  Directory directory = three_centres();
  directory.establishments[2].recipients.clear();
  Night night(directory);
  const ExamId exam = signed_by_anne(night);
  night.requester().say(AckReport{{exam, {}}, {1}});
  night.wait(13_h);
  const ResendReport resend{exam, {}, "never sent", night.archive.at(0).bytes};
  EXPECT_EQ(support_of(night).say(resend).reason.why, Why::no_recipient);
  EXPECT_FALSE(night.has_exam(exam));
  directory = three_centres();
  directory.version = 2;
  ASSERT_EQ(night.node(lyon, ApplyDirectory{directory}).code, Errc::ok);
  ASSERT_EQ(support_of(night).say(resend).code, Errc::ok);
  EXPECT_EQ(pending_versions(night, exam), std::vector{1});
}

TEST(Replacement, NewReadingAfterAWithdrawalBecomesTheNextVersion) {
  Night night;
  const ExamId exam = signed_by_anne(night);
  Actor& lea = night.read(p_lea);
  lea.next();
  night.head().say(ReviseReport{exam, {72}, ReportKind::withdrawal, "wrong patient"});
  const ExamId child = lea.in_hand();
  ASSERT_EQ(night.exam(child).purpose, Purpose::replacement);
  ASSERT_EQ(lea.say(Sign{child, night.exam(child).epoch, {73}, "bleed", "HSA"}).code, Errc::ok);
  const Report& newest = night.exam(exam).reports.back();
  EXPECT_EQ(newest.kind, ReportKind::correction);
  EXPECT_EQ(newest.text, "bleed");
  EXPECT_EQ(newest.author, p_lea);
  EXPECT_EQ(pending_versions(night, exam), (std::vector{1, 2, 3}));
  EXPECT_FALSE(has_task(night.exam(exam), TaskKind::new_report));
  EXPECT_TRUE(night.exam(child).tasks.empty());
  ASSERT_EQ(night.requester().say(AckCritical{{exam, {}}}).code, Errc::ok);
  EXPECT_EQ(night.said(EventKind::critical_acked)->session, lea.session);
}

TEST(Replacement, IsCancelledWhenTheAuthorCorrectsTheReport) {
  Night night;
  const ExamId exam = signed_by_anne(night);
  night.read(p_anne).say(ReviseReport{exam, {72}, ReportKind::withdrawal, "wrong patient"});
  const ExamId child = night.exam(exam).children.at(0);
  EXPECT_EQ(night.state(child), ExamState::ready);
  night.read(p_anne).say(ReviseReport{exam, {73}, ReportKind::correction, "normal"});
  EXPECT_EQ(night.state(child), ExamState::cancelled);
  EXPECT_TRUE(night.exam(child).deliveries.empty());
}

TEST(CriticalResult, OfAPreliminaryReportOrAnAddendumMustBeAcknowledgedFromLevelNine) {
  for (const Level level : {Level{8}, Level{9}}) {
    Night night(three_centres(), level);
    Actor& anne = night.read(p_anne);
    const ExamId exam = night.being_read("A1", anne);
    const auto acknowledged = [&] {
      const bool was_open = has_task(night.exam(exam), TaskKind::critical_result);
      night.requester().say(AckCritical{{exam, {}}});
      return was_open;
    };
    anne.say(Preliminary{exam, night.exam(exam).epoch, {70}, "bleed", "HSA"});
    EXPECT_EQ(acknowledged(), level == Level{9});
    anne.sign(exam, 71);
    EXPECT_FALSE(acknowledged());
    anne.say(ReviseReport{exam, {72}, ReportKind::addendum, "also", "dissection"});
    EXPECT_EQ(acknowledged(), level == Level{9});
  }
}

TEST(RichText, IsRefusedWithItsReasonAndTheExamStaysWithItsReader) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("A1", anne);
  const Answer answer = anne.say(Sign{exam, night.exam(exam).epoch, {71}, "{\\rtf1 normal}"});
  EXPECT_EQ(answer.reason.why, Why::rich_text);
  EXPECT_EQ(night.state(exam), ExamState::reading);
}

}  // namespace
}  // namespace vigie::room::test
