// A supervised reader's text, from its signature to its version (T60).
#include "actors/core/room/rules/local_room.hpp"
#include "tests/actors/core/room/rules/reporting/colleagues.hpp"

namespace vigie::room::test {
namespace {

using Countersigned = Colleagues;

TEST_F(Countersigned, TheReviewersTextIsTheVersionAndTheAuthorIsFreeMeanwhile) {
  start(bruno);
  bruno.next();
  const ExamId other = night.ready("other");
  EXPECT_EQ(sign(bruno, exam, "normal").reason.why, Why::kept_preliminary);
  EXPECT_EQ(bruno.in_hand(), exam) << "without offers, the reader must ask";
  bruno.next();
  EXPECT_EQ(bruno.in_hand(), other);
  EXPECT_EQ(sign(bruno, exam, "normal").code, Errc::not_holder);
  EXPECT_EQ(countersign(take(lea), "haematoma").code, Errc::ok);
  EXPECT_EQ(night.said(EventKind::child_read)->session, bruno.session);
  EXPECT_EQ(sign(bruno, exam, "normal").reason.why, Why::countersigned);
  EXPECT_TRUE(newest().kind == ReportKind::final_ && newest().author == p_lea && says("haematoma"));
  EXPECT_EQ(night.exam(exam).countersignatures.at(0).draft.text, "normal");
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  EXPECT_EQ(bruno.in_hand(), other);
}

TEST_F(Countersigned, ATextThatTheReviewerWasNotShownIsNotReplaced) {
  start(bruno);
  sign(bruno, exam, "normal");
  const ExamId review = take(lea);
  const Sign outdated{review, {}, {++id}, "normal", "", 0, {}, draft(review).index};
  sign(bruno, exam, "fracture");
  EXPECT_EQ(lea.say(outdated).reason.why, Why::reviewed_text_changed);
  EXPECT_EQ(lea.in_hand(), review);
  night.node(lyon, FileReport{p_lea, night.at, outdated});
  EXPECT_TRUE(says("fracture"));
  EXPECT_EQ(bruno.in_hand(), exam);
}

TEST_F(Countersigned, AnOrdinaryReviewReturnsAsAnOfferToABusyAuthorOrToAnyReader) {
  start(bruno);
  sign(bruno, exam, "normal");
  const ExamId review = take(lea);
  night.being_read("other", bruno);
  sign(lea, review, "agreed");
  EXPECT_EQ(night.exam(exam).reserved_for, p_bruno);
  EXPECT_TRUE(says("normal"));
  night.wait(night.room.directory().rules.reserve);
  EXPECT_EQ(take(anne), exam);
}

TEST_F(Countersigned, AReturnedReportStaysClaimedByTheCentreThatReadItAlone) {
  start(bruno);
  sign(bruno, exam, "normal");
  const ExamId review = take(lea);
  night.being_read("other", bruno);
  const LocalClaim claim{
      .exam = {1}, .shared = exam, .key = {}, .patient = {}, .reader = p_anne, .revision = {1}};
  ASSERT_EQ(night.node(marseille, claim_command({claim})).code, Errc::ok);
  sign(lea, review, "agreed");
  EXPECT_EQ(night.exam(exam).state, ExamState::ready);
  EXPECT_TRUE(is_claimed_locally(night.exam(exam)));
}

TEST_F(Countersigned, ASuspendedReviewEndsWithItsCountersignature) {
  start(lea);
  const ExamId region = ask(lea, Purpose::region);
  sign(bruno, take(bruno), "spleen");
  ASSERT_TRUE(is_final(night.exam(region).state));
  sign(lea, exam, "normal head");
  const ExamId review = take(lea);
  const Epoch epoch = night.exam(review).epoch;
  ASSERT_EQ(lea.say(Suspend{review, epoch}).code, Errc::ok);
  const Report shown = draft(review);
  EXPECT_EQ(lea.say(Sign{review, epoch, {++id}, shown.text, "", 0, {}, shown.index}).code,
            Errc::ok);
  EXPECT_TRUE(is_final(night.exam(exam).state) && is_final(night.exam(review).state));
  EXPECT_FALSE(lea.in_hand());
}

TEST_F(Countersigned, HeldAddendaBecomeOneVersionAfterTheirAuthorHasLeft) {
  start(bruno);
  sign(bruno, exam, "normal");
  countersign(take(lea), "normal");
  revise(bruno, ReportKind::addendum, "fracture", "C2");
  EXPECT_TRUE(is_due(TaskKind::critical_result));
  revise(bruno, ReportKind::addendum, "sinusitis");
  night.node(lyon, ExpireSession{bruno.session, bruno.incarnation});
  const ExamId review = take(lea);
  EXPECT_EQ(countersign(review, draft(review).text, "C2").code, Errc::ok);
  EXPECT_TRUE(newest().kind == ReportKind::addendum && says("fracture") && says("sinusitis"));
  EXPECT_FALSE(is_due(TaskKind::unsent_revision) || is_due(TaskKind::unread_answer));
}

TEST_F(Countersigned, APhonedFindingNeedsAnotherCallOnlyIfTheReviewerRemovesIt) {
  for (const bool is_removed : {false, true}) {
    start(bruno);
    sign(bruno, exam, "haematoma", "HSD");
    bruno.say(TellResult{exam, "doctor", ""});
    countersign(take(lea), is_removed ? "artefact" : "haematoma", is_removed ? "" : "HSD");
    EXPECT_EQ(is_due(TaskKind::critical_result), is_removed);
  }
}

}  // namespace
}  // namespace vigie::room::test
