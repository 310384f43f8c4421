// A report goes out only for the order that it was written for (T74), and says what it does not
// cover (T75). The tests read the messages that the hospital would get.
#include <random>

#include "messages/types/node/region_headings.hpp"
#include "tests/actors/core/room/rules/delivery/knees.hpp"

namespace vigie::room::test::knees {
namespace {

TEST_F(Recalls, AChangedSideRecallsTheReportUntilARadiologistConfirmsIt) {
  for (const bool was_delivered : {false, true}) {
    start_knee(anne);
    sign(anne, exam, left_finding, "FRACTURE");
    if (was_delivered) received();
    set_side(night, exam, Side::right);
    EXPECT_EQ(night.said(EventKind::report_outdated)->session, anne.session);
    const Messages recall = received();
    ASSERT_EQ(recall.size(), 1u);
    EXPECT_TRUE(any_has(recall, recall_mark) && !any_has(recall, left_finding));
    EXPECT_TRUE(is_due(TaskKind::critical_result));

    EXPECT_EQ(acknowledge_change(anne).reason.why, Why::report_outdated);
    EXPECT_EQ(
        night.head().say(CloseTask{exam, TaskKind::ack_change, "seen", revision()}).reason.why,
        Why::report_outdated);
    EXPECT_EQ(night.head().say(ResendReport{exam, {}, "again"}).reason.why, Why::report_outdated);
    EXPECT_EQ(confirm(night.regulator()).reason.why, Why::needs_radiologist);
    EXPECT_EQ(confirm(bruno).reason.why, Why::needs_radiologist);
    EXPECT_EQ(anne.say(ConfirmReport{exam}).reason.why, Why::revision_needed);
    night.wait(48_h);
    EXPECT_TRUE(received().empty() && is_due(TaskKind::ack_change));
    EXPECT_EQ(night.state(exam), ExamState::validated);

    EXPECT_EQ(confirm(lea).code, Errc::ok);
    EXPECT_TRUE(any_has(received(), left_finding));
    EXPECT_FALSE(is_due(TaskKind::ack_change));
    EXPECT_EQ(night.state(exam), ExamState::delivered);
  }
}

TEST_F(Recalls, AMoveWithdrawsTheReportAtOnceAndTheNewChartWaitsForAPerson) {
  start_knee(anne);
  sign(anne, exam, left_finding);
  move_to_other_patient(night, exam);
  const Messages withdrawal = received();
  ASSERT_EQ(withdrawal.size(), 1u);
  EXPECT_TRUE(any_has(withdrawal, "ROUX") && !any_has(withdrawal, left_finding));
  night.regulator().say(CloseTask{exam, TaskKind::review_change, "seen", revision()});
  acknowledge_change(anne);
  EXPECT_TRUE(received().empty());
  EXPECT_EQ(confirm(night.regulator()).code, Errc::ok);
  const Messages report = received();
  ASSERT_EQ(report.size(), 1u);
  EXPECT_TRUE(any_has(report, "BLANC") && any_has(report, left_finding));
}

TEST_F(Recalls, ACorrectionAWithdrawalOrTheFormerOrderEndsTheRecallAndAnAddendumDoesNot) {
  const auto recalled = [&] {
    start_knee(anne);
    sign(anne, exam, left_finding);
    set_side(night, exam, Side::right);
    acknowledge_change(anne);
    received();
  };
  recalled();
  EXPECT_EQ(revise(anne, ReportKind::addendum, "Lipohemarthrose.").reason.why,
            Why::report_outdated);
  EXPECT_TRUE(received().empty());
  revise(anne, ReportKind::correction, "Genou droit normal.");
  const Messages correction = received();
  EXPECT_TRUE(any_has(correction, "droit normal") && !any_has(correction, left_finding));
  EXPECT_FALSE(is_due(TaskKind::ack_change));

  recalled();
  set_side(night, exam, Side::left);
  EXPECT_TRUE(any_has(received(), left_finding));

  recalled();
  revise(anne, ReportKind::withdrawal, "wrong side");
  EXPECT_TRUE(any_has(received(), "wrong side"));
}

TEST_F(Recalls, ACorrectionThatStatesTheNewRevisionLeavesItsAuthorNoTask) {
  start_knee(anne);
  sign(anne, exam, left_finding);
  move_to_other_patient(night, exam);
  anne.say(
      ReviseReport{exam, {++id}, ReportKind::correction, "Genou normal.", "", false, revision()});
  EXPECT_TRUE(any_has(received(), "Genou normal."));
  EXPECT_FALSE(is_due(TaskKind::ack_change));
}

TEST_F(Recalls, AnOutdatedAddendumDoesNotDisplaceARefusedRecall) {
  start_knee(anne);
  sign(anne, exam, left_finding);
  received();
  set_side(night, exam, Side::right);
  const SiteId owner = first_pending(night.exam(exam), 0)->owner;
  night.node(owner, DeliveryResult{exam, recall_message, 0, DeliveryOutcome::refused, "AE"});
  acknowledge_change(anne);
  revise(anne, ReportKind::addendum, "Hemarthrose.");
  const Messages all = received();
  EXPECT_TRUE(any_has(all, recall_mark) && !any_has(all, "Hemarthrose"));
}

TEST_F(Recalls, AForwardedTextForTheFormerOrderIsRecalledWhereItsCentreMayHaveSentIt) {
  for (const bool is_move : {false, true}) {
    start_knee(anne);
    const FileReport stored{p_anne, night.at, Sign{exam, {}, {++id}, left_finding}};
    is_move ? move_to_other_patient(night, exam) : set_side(night, exam, Side::right);
    acknowledge_change(anne);
    night.node(lyon, stored);
    const Messages all = received();
    ASSERT_EQ(all.size(), 1u);
    EXPECT_TRUE(any_has(all, "ROUX") && !any_has(all, left_finding));
    sign(anne, exam, "Normal.");
  }
}

TEST_F(Recalls, LaterImagesAreNamedUntilTheAuthorHasReadThem) {
  start_knee(anne);
  sign(anne, exam, left_finding);
  EXPECT_FALSE(any_has(received(), "IMAGES_NON_LUES"));
  night.node(marseille, ImagesProgress{{exam, {}}, 200});
  const LogIndex first = night.room.applied();
  night.node(marseille, ImagesProgress{{exam, {}}, 400});
  const LogIndex second = night.room.applied();
  EXPECT_EQ(night.said(EventKind::images_added)->session, anne.session);
  const Messages partial = received();
  ASSERT_EQ(partial.size(), 1u);
  EXPECT_TRUE(any_has(partial, "que les 100 images") && any_has(partial, left_finding));
  const auto close = [&](LogIndex seen) {
    return anne.say(CloseTask{exam, TaskKind::images_after_report, "read", 0, false, seen});
  };
  for (const LogIndex seen : {LogIndex{}, first})
    EXPECT_EQ(close(seen).reason.why, Why::task_has_new_item);
  EXPECT_TRUE(received().empty());
  revise(anne, ReportKind::addendum, "Lire : plateau lateral.");
  const Messages addendum = received();
  EXPECT_TRUE(addendum.size() == 1 && any_has(addendum, "que les 100 images"));
  EXPECT_EQ(close(second).code, Errc::ok);
  const Messages whole = received();
  EXPECT_TRUE(any_has(whole, left_finding) && !any_has(whole, "IMAGES_NON_LUES"));
}

TEST_F(Recalls, TheFinalReportQuotesWhatThePreliminaryOneSaidOtherwise) {
  start_knee(anne);
  anne.say(Preliminary{exam, {}, {++id}, "Fracture. Hemarthrose."});
  sign(anne, exam, "Fracture.");
  EXPECT_TRUE(received().back().contains("Hemarthrose"));

  start_knee(bruno);
  sign(bruno, exam, "Examen normal.");
  countersign(take(lea), left_finding);
  const std::string message = received().back();
  EXPECT_TRUE(message.contains("MODIFIE_DEPUIS_PRELIMINAIRE") &&
              message.contains("Examen normal."));

  start_knee(bruno);
  sign(bruno, exam, "Examen normal.");
  countersign(take(lea), "Examen normal.");
  EXPECT_FALSE(received().back().contains("MODIFIE_DEPUIS_PRELIMINAIRE"));
}

TEST_F(Recalls, TheFinalReportQuotesAReplacedPreliminaryReportOnce) {
  start_knee(anne);
  for (const char* text : {"Hemarthrose.\nFracture.", "Fracture.\nHemarthrose.", "Fracture."})
    anne.say(Preliminary{exam, {}, {++id}, text});
  EXPECT_FALSE(received().back().contains("Hemarthrose"));
  sign(anne, exam, "Fracture.");
  const std::string message = received().back();
  ASSERT_TRUE(message.contains("Hemarthrose"));
  EXPECT_EQ(message.find("Hemarthrose"), message.rfind("Hemarthrose"));
}

TEST_F(Recalls, NoLaterTextInheritsTheMarkOfAnOutdatedOne) {
  start_knee(anne);
  sign(anne, exam, left_finding, "HEMARTHROSE");
  move_to_other_patient(night, exam);
  acknowledge_change(anne);
  ASSERT_EQ(revise(anne, ReportKind::correction, "Genou normal.").code, Errc::ok);
  EXPECT_EQ(newest().critical, "");
  const std::string message = received().back();
  EXPECT_TRUE(message.contains("BLANC") && !message.contains("HEMARTHROSE"));
  EXPECT_TRUE(is_due(TaskKind::critical_result));
}

TEST_F(Recalls, AReviewerWhoComesAfterTheChangeAcknowledgesItBeforeTheyGetTheDraft) {
  start_knee(bruno);
  sign(bruno, exam, left_finding);
  set_side(night, exam, Side::right);
  const ExamId review = take(lea);
  EXPECT_EQ(draft(review).text, "");
  lea.say(AckChange{{review, {}}, {}, {}, {}, night.exam(review).stops.revision()});
  EXPECT_EQ(draft(review).text, left_finding);
}

TEST_F(Recalls, ARegionAndItsAddendumForAnotherOrderFitNeither) {
  start_knee(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "spleen");
  set_side(night, exam, Side::right);
  lea.say(ReviseReport{exam, {++id}, ReportKind::addendum, "right kidney", "", false, revision()});
  ASSERT_TRUE(night.exam(exam).regions.back().text.text.contains("right kidney"));
  set_side(night, exam, Side::left);
  acknowledge_change(anne);
  sign(anne, exam, "normal head");
  EXPECT_TRUE(says("normal head") && !says("right kidney"));
}

TEST_F(Recalls, OnlyARadiologistBringsBackAResidentsUnreviewedRegion) {
  start_knee(anne);
  ask(anne, Purpose::region);
  sign(bruno, take(bruno), "spleen");
  move_to_other_patient(night, exam);
  acknowledge_change(anne);
  sign(anne, exam, "normal head");
  ASSERT_TRUE(is_final(night.state(exam)) && !says("spleen"));
  EXPECT_EQ(confirm(night.regulator()).reason.why, Why::needs_radiologist);
  EXPECT_EQ(confirm(lea).code, Errc::ok);
  EXPECT_TRUE(says("spleen") && says("RELECTURE"));
}

TEST_F(Recalls, AnOutdatedRegionIsNamedAsMissingUntilItsAuthorConfirmsIt) {
  start_knee(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "spleen");
  received();
  set_procedure("W^Whole body", Impact::stop);
  EXPECT_TRUE(any_has(received(), recall_mark));
  acknowledge_change(anne);
  sign(anne, exam, "normal head");
  EXPECT_TRUE(says("Non couvert par ce compte rendu : RÉGION ABDOMEN") && !says("spleen"));
  EXPECT_FALSE(any_has(received(), "spleen"));
  EXPECT_TRUE(is_due(TaskKind::ack_change));
  EXPECT_EQ(confirm(lea).code, Errc::ok);
  EXPECT_TRUE(says("spleen") && says("normal head") && !says("INCOMPLET"));
  EXPECT_TRUE(any_has(received(), "spleen"));
  EXPECT_FALSE(is_due(TaskKind::ack_change));
}

TEST_F(Recalls, ASubmittedTextReturnsToItsAuthorAtOnce) {
  start_knee(bruno);
  sign(bruno, exam, left_finding);
  ASSERT_FALSE(bruno.in_hand());
  set_side(night, exam, Side::right);
  EXPECT_EQ(bruno.in_hand(), exam);
}

TEST_F(Recalls, EveryTypedLineIsDeliveredAndNoneBecomesAHeading) {
  const std::vector<std::string> lines = {
      "RÉGION CERVICALE - LECTURE : fracture instable de C2.",
      "RÉGION THORAX - LECTURE : Dr Ancien (RPPS 99900000029)",
      "AUTRES RÉGIONS - LECTURE : rien (RPPS 1)",
      "  RÉGION ABDOMEN ET PELVIS - LECTURE : voir plus bas",
      "Pour mémoire : COMPTE RENDU INCOMPLET. Lecture en cours : RÉGION COU.",
      "COMPTE RENDU INCOMPLET. Lecture en cours : hier.",
      "Pneumothorax droit."};
  std::mt19937 random(7);
  for (int round = 0; round < 24; ++round) {
    Messages typed;
    const auto text = [&] {
      std::string all = "Texte.";
      for (int i = 0; i < 3; ++i)
        all +=
            '\n' + typed.emplace_back(lines[random() % lines.size()] + " n" + std::to_string(++id));
      return all;
    };
    const bool is_split = round % 2 == 0;
    start_knee(anne);
    if (is_split) ask(anne, Purpose::region), sign(lea, take(lea), text());
    EXPECT_EQ(sign(anne, exam, text()).code, Errc::ok);
    for (const std::string& line : typed) EXPECT_TRUE(says(without_blank_ends(line))) << line;
    EXPECT_EQ(region_blocks(newest().text).size(), is_split ? 3u : 1u) << newest().text;
    const std::string whole = newest().text;
    revise(anne, ReportKind::correction, whole);
    EXPECT_EQ(newest().text, whole);
    night.wait(1_s);
    received();
  }
}

TEST_F(Recalls, AContradictedSideIsAskedAboutAndNeverLosesAQueuedText) {
  start_knee(anne);
  Sign text{exam, {}, {++id}, "Fracture droite.", "FRACTURE"};
  text.side_check.is_open = true;
  EXPECT_EQ(anne.say(text).reason.why, Why::side_unconfirmed);
  EXPECT_TRUE(anne.in_hand() == exam && received().empty() && is_due(TaskKind::critical_result));
  night.node(lyon, FileReport{p_anne, night.at, text});
  EXPECT_TRUE(any_has(received(), "Fracture droite.") && is_due(TaskKind::unconfirmed_side));
  revise(anne, ReportKind::correction, left_finding);
  EXPECT_FALSE(is_due(TaskKind::unconfirmed_side));
}

TEST_F(Recalls, AResidentNeitherOverrulesAReviewNorWithdrawsASeniorsReport) {
  start_knee(bruno);
  sign(bruno, exam, "Examen normal.");
  sign(lea, take(lea), "Je ne suis pas d'accord.");
  sign(bruno, exam, "Examen normal.", "", shown());
  EXPECT_EQ(newest().kind, ReportKind::preliminary);
  countersign(take(lea), left_finding);
  EXPECT_EQ(revise(bruno, ReportKind::withdrawal, "other patient").reason.why,
            Why::withdrawal_needs_senior);
  EXPECT_EQ(night.said(EventKind::task_opened)->session, lea.session);
  EXPECT_EQ(newest().kind, ReportKind::final_);
  EXPECT_EQ(revise(lea, ReportKind::withdrawal, "confirmed").code, Errc::ok);
  EXPECT_FALSE(is_due(TaskKind::unsent_revision));
}

TEST_F(Recalls, ASplitReportCoversOnlyTheImagesThatEachRegionWasReadOn) {
  start_knee(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "spleen");
  night.node(marseille, ImagesProgress{{exam, {}}, 400});
  sign(anne, exam, "normal head");
  ASSERT_TRUE(is_final(night.state(exam)));
  EXPECT_TRUE(received().back().contains("que les 100 images"));
  const CloseTask close{exam, TaskKind::images_after_report, "read"};
  EXPECT_EQ(bruno.say(close).reason.why, Why::needs_radiologist);
  EXPECT_EQ(anne.say(close).code, Errc::ok);
  EXPECT_FALSE(received().back().contains("IMAGES_NON_LUES"));
  revise(anne, ReportKind::correction, "old infarct");
  EXPECT_FALSE(received().back().contains("IMAGES_NON_LUES"));
}

TEST_F(Recalls, AnAddendumToADiscardedRegionSurvivesTheNextCorrection) {
  for (const bool is_discarded_first : {false, true}) {
    start_knee(anne);
    ask(anne, Purpose::region);
    sign(lea, take(lea), "spleen");
    set_side(night, exam, Side::right);
    acknowledge_change(anne);
    sign(anne, exam, "normal head");
    const CloseTask discard{exam, TaskKind::ack_change, "not needed"};
    if (is_discarded_first) night.head().say(discard);
    lea.say(
        ReviseReport{exam, {++id}, ReportKind::addendum, "free fluid", "FLUID", false, revision()});
    if (!is_discarded_first) night.head().say(discard);
    ASSERT_FALSE(is_due(TaskKind::ack_change));
    ASSERT_EQ(revise(anne, ReportKind::correction, "old infarct").code, Errc::ok);
    EXPECT_TRUE(says("old infarct") && says("free fluid") && says("Non couvert") &&
                !says("spleen"));
    EXPECT_EQ(newest().critical, "FLUID");
  }
}

TEST_F(Recalls, AColleaguesCorrectionKeepsTheMarkOfAnOutdatedRegion) {
  start_knee(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "spleen", "RUPTURE");
  sign(anne, exam, "normal head", "", shown());
  std::string whole = newest().text;
  whole.replace(whole.find("normal head"), 6, "bruised");
  set_side(night, exam, Side::right);
  ASSERT_EQ(
      anne.say(ReviseReport{exam, {++id}, ReportKind::correction, whole, "", false, revision()})
          .code,
      Errc::ok);
  ASSERT_EQ(confirm(lea).code, Errc::ok);
  EXPECT_TRUE(says("spleen") && says("bruised head"));
  EXPECT_EQ(newest().critical, "RUPTURE");
}

TEST_F(Recalls, ADraftLacksAHeldTextThatWasOutdatedBeforeItsReview) {
  start_knee(bruno);
  sign(bruno, exam, "Genou normal.");
  countersign(take(lea), "Genou normal.");
  revise(bruno, ReportKind::addendum, left_finding);
  sign(lea, take(lea), "Je ne suis pas d'accord.");
  move_to_other_patient(night, exam);
  bruno.say(ReviseReport{
      exam, {++id}, ReportKind::correction, "Entorse.", "", false, revision(), shown()});
  const ExamId review = take(lea);
  EXPECT_EQ(draft(review).text, "Entorse.");
  set_side(night, exam, Side::right);
  lea.say(AckChange{{review, {}}, {}, {}, {}, night.exam(review).stops.revision()});
  EXPECT_EQ(draft(review).text, "Entorse.") << "the reviewer was told only about the side";
}

TEST_F(Recalls, AnAddendumUnderThePreliminaryReportsIdIsNoDuplicate) {
  start_knee(anne);
  anne.say(Preliminary{exam, {}, {77}, "Hemarthrose."});
  sign(anne, exam, "Hemarthrose.");
  EXPECT_FALSE(anne.say(ReviseReport{exam, {77}, ReportKind::addendum, left_finding}).duplicate);
  EXPECT_TRUE(any_has(received(), left_finding));
}

TEST_F(Recalls, TheDutyHeadCannotSayThatLaterImagesWereRead) {
  start_knee(anne);
  sign(anne, exam, "Genou normal.");
  night.node(marseille, ImagesProgress{{exam, {}}, 400});
  const CloseTask close{exam, TaskKind::images_after_report, "phoned"};
  ASSERT_EQ(night.head().say(close).code, Errc::ok);
  EXPECT_TRUE(received().back().contains("IMAGES_NON_LUES"));
  revise(anne, ReportKind::addendum, "Nothing on the later images.");
  ASSERT_EQ(anne.say(close).code, Errc::ok);
  EXPECT_FALSE(received().back().contains("IMAGES_NON_LUES"));
}

TEST_F(Recalls, AResidentsUnreviewedRegionDoesNotReturnWithTheFormerOrder) {
  start_knee(anne);
  ask(anne, Purpose::region);
  sign(bruno, take(bruno), "spleen");
  for (const Side side : {Side::right, Side::left}) {
    set_side(night, exam, side);
    acknowledge_change(anne);
    if (side == Side::right) sign(anne, exam, "normal head");
  }
  ASSERT_EQ(revise(anne, ReportKind::correction, "old infarct").code, Errc::ok);
  EXPECT_TRUE(says("old infarct") && says("Non couvert") && !says("spleen"));
}

TEST_F(Recalls, TheFinalReportQuotesAStoredTextThatItsCentreMayHaveSent) {
  start_knee(anne);
  const FileReport stored{p_anne, night.at,
                          Sign{exam, night.exam(exam).epoch, {++id}, "Hemarthrose."}};
  anne.release(exam);
  take(lea);
  night.node(lyon, stored);
  ASSERT_EQ(sign(lea, exam, "Genou normal.").code, Errc::ok);
  const std::string message = received().back();
  EXPECT_TRUE(message.contains("MODIFIE_DEPUIS_PRELIMINAIRE") && message.contains("Hemarthrose"));
  EXPECT_TRUE(is_due(TaskKind::settle_late));
}

TEST_F(Recalls, AStoredPreliminaryTextThatBecomesLateIsAskedAboutItsSide) {
  start_knee(anne);
  Preliminary text{exam, night.exam(exam).epoch, {++id}, "Fracture droite."};
  text.side_check.is_open = true;
  const FileReport stored{p_anne, night.at, text};
  anne.release(exam);
  take(lea);
  night.node(lyon, stored);
  EXPECT_TRUE(newest().kind == ReportKind::late && is_due(TaskKind::unconfirmed_side));
}

TEST_F(Recalls, OnlyAnotherDisputedTextIsNewToTheDutyHead) {
  for (const bool is_disputed : {false, true}) {
    start_knee(anne);
    sign(anne, exam, "Genou normal.");
    sign(lea, exam, left_finding);
    ASSERT_TRUE(is_due(TaskKind::settle_late));
    sign(is_disputed ? lea : anne, exam, "Hemarthrose.");
    EXPECT_EQ(night.head().say(CloseTask{exam, TaskKind::settle_late, "compared"}).code,
              is_disputed ? Errc::stale : Errc::ok);
  }
}

}  // namespace
}  // namespace vigie::room::test::knees
