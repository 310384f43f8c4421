// The report of a split exam (T59).
#include "messages/types/node/report_timeline.hpp"
#include "tests/actors/core/room/rules/reporting/colleagues.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

using SplitReport = Colleagues;

TEST_F(SplitReport, EachTextGoesOutAtOnceInAnyOrderAndTheLastMakesItFinal) {
  Actor& luc = night.read(p_luc);
  std::vector<PersonId> order = {p_anne, p_lea, p_luc};
  do {
    start(anne);
    for (Actor* colleague : {&lea, &luc}) {
      ask(anne, Purpose::region, Region::limb);
      take(*colleague);
    }
    std::vector<std::string> sections;
    for (const PersonId author : order) {
      const std::string number = std::to_string(author.value);
      Actor& reader = night.read(author);
      sign(reader, reader.in_hand(), "finding " + number);
      sections.push_back(number + ")\nfinding ");
      sections.back() += number;
      for (const std::string& section : sections) EXPECT_TRUE(says(section)) << newest().text;
      EXPECT_TRUE(night.said(EventKind::delivery_owed));
      EXPECT_FALSE(reader.in_hand());
      EXPECT_EQ(says("INCOMPLET"), sections.size() < 3);
      EXPECT_EQ(newest().kind == ReportKind::final_, sections.size() == 3);
    }
    EXPECT_EQ(newest().author, p_anne);
    EXPECT_TRUE(sign(anne, exam, "finding 21").duplicate);
    EXPECT_TRUE(night.exam(exam).tasks.empty());
  } while (std::ranges::next_permutation(order).found);
}

TEST_F(SplitReport, ACopyOfTheIncompleteReportIsNotTheTextOfAnotherRegion) {
  Actor& luc = night.read(p_luc);
  start(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "spleen");
  ask(anne, Purpose::region, Region::limb);
  take(luc);
  const std::string copy = newest().text;
  for (Actor* reader : {&anne, &luc}) {
    const ExamId reading = reader->in_hand();
    const Answer preliminary = reader->say(Preliminary{reading, {}, {++id}, copy});
    EXPECT_EQ(preliminary.reason.why, Why::own_text_needed);
    EXPECT_EQ(sign(*reader, reading, copy).reason.why, Why::own_text_needed);
    night.node(lyon,
               FileReport{night.exam(reading).reader, night.at, Sign{reading, {}, {++id}, copy}});
    EXPECT_EQ(reader->settle(reading, id, true).reason.why, Why::own_text_needed);
    EXPECT_TRUE(preliminary_of(night.exam(exam))->text.contains("INCOMPLET"));
    sign(*reader, reading, "normal\n" + copy);
  }
  EXPECT_TRUE(newest().kind == ReportKind::final_ && says("normal") && says("spleen"));
  EXPECT_FALSE(says("INCOMPLET") || says(">"));
}

TEST_F(SplitReport, ACopyOfARegionThatHasChangedSinceIsNotTheMainText) {
  start(anne);
  ask(anne, Purpose::region);
  const ExamId region = take(lea);
  lea.say(Preliminary{region, {}, {++id}, "spleen?"});
  const std::string copy = newest().text;
  sign(lea, region, "normal spleen");
  EXPECT_EQ(sign(anne, exam, copy).reason.why, Why::own_text_needed);
}

TEST_F(SplitReport, AProgramThatRepeatsAForwardedCopyIsToldWhatItLacks) {
  start(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "spleen");
  const Sign copy{exam, night.exam(exam).epoch, {++id}, newest().text};
  night.node(lyon, FileReport{p_anne, night.at, copy});
  EXPECT_EQ(anne.say(copy).reason.why, Why::own_text_needed);
}

TEST_F(SplitReport, AForwardedCopyOfTheIncompleteReportIsNoDraftToCountersign) {
  start(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "spleen");
  const ExamId review = ask(anne, Purpose::supervision);
  night.node(lyon, FileReport{p_anne, night.at, Sign{exam, {}, {++id}, newest().text}});
  EXPECT_EQ(draft(review).text, "");
  night.node(lyon, FileReport{p_anne, night.at, Sign{exam, {}, {++id}, "normal head"}});
  EXPECT_NE(draft(review).text.find("normal head"), std::string::npos);
}

TEST_F(SplitReport, AProgramThatSignsAfterTheRegionCorrectsItsOwnText) {
  exam = night.being_read("1", anne);
  ask(anne, Purpose::region);
  sign(anne, exam, "normal head");
  EXPECT_FALSE(anne.in_hand()) << "the region is for a colleague";
  sign(lea, take(lea), "spleen");
  EXPECT_EQ(sign(anne, exam, "contusion").code, Errc::ok);
  EXPECT_TRUE(newest().kind == ReportKind::correction && says("contusion") && says("spleen"));
}

TEST_F(SplitReport, ACorrectionDropsNeitherAColleaguesTextNorTheirMark) {
  start(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "spleen", "RATE");
  sign(anne, exam, "normal head");
  const std::string first = newest().text;
  night.requester().say(AckCritical{{exam, {}}});
  EXPECT_EQ(revise(lea, ReportKind::addendum, "liver").code, Errc::ok);
  revise(anne, ReportKind::correction, "contusion");
  EXPECT_TRUE(says("contusion") && says("spleen") && says("liver") && !says("normal head"));
  revise(anne, ReportKind::correction, first);
  EXPECT_TRUE(says("liver") && says("normal head") && !says("RELECTURE"));
  EXPECT_EQ(newest().critical, "RATE");
  revise(anne, ReportKind::correction, newest().text + " and kidney");
  EXPECT_TRUE(says("RELECTURE : anne") && says("liver and kidney"));
  revise(lea, ReportKind::correction, "pancreas");
  EXPECT_EQ(revise(anne, ReportKind::correction, first).reason.why, Why::reviewed_text_changed);
}

TEST_F(SplitReport, ACancelledRegionOrAChangedOrderReturnsTheExamToItsReader) {
  for (const bool is_cancelled : {true, false}) {
    start(anne);
    const ExamId region = ask(anne, Purpose::region);
    sign(anne, exam, "normal head");
    if (is_cancelled) {
      night.head().cancel(region);
    } else {
      change_side();
      sign(lea, take(lea), "spleen");
      anne.say(AckChange{{exam, {}}, {}, {}, {}, night.exam(exam).stops.revision()});
    }
    EXPECT_EQ(anne.in_hand(), exam);
    EXPECT_EQ(sign(anne, exam, "all read").code, Errc::ok);
    EXPECT_EQ(newest().text == "all read", is_cancelled);
  }
}

TEST_F(SplitReport, ASupervisedTextIsReviewedWhicheverRegionItIs) {
  for (const auto& [first, second] : {std::pair{&anne, &bruno}, {&bruno, &anne}}) {
    start(*first);
    ask(*first, Purpose::region);
    take(*second);
    sign(anne, anne.in_hand(), "senior's text");
    sign(bruno, bruno.in_hand(), "resident's text");
    EXPECT_EQ(newest().kind, ReportKind::preliminary);
    EXPECT_EQ(countersign(take(lea), "edited").code, Errc::ok);
    EXPECT_EQ(newest().kind, ReportKind::final_);
    EXPECT_TRUE(says("senior's text") &&
                says("bruno (RPPS 100022) - RELECTURE : lea (RPPS 100031)\nedited"))
        << newest().text;
  }
}

TEST_F(SplitReport, ASupervisedRegionFromBeforeLevel12IsReviewedToo) {
  Night older{directory(), Level{11}};
  Actor &senior = older.read(p_anne), &resident = older.read(p_bruno);
  exam = older.ready("1");
  take(senior);
  ask(senior, Purpose::region);
  ASSERT_EQ(sign(resident, take(resident), "resident's text").code, Errc::ok);
  ASSERT_EQ(older.node(lyon, SetLevel{Level{12}}).code, Errc::ok);
  sign(senior, exam, "senior's text");
  EXPECT_EQ(older.state(exam), ExamState::preliminary);
  Actor& reviewer = older.read(p_lea);
  EXPECT_EQ(sign(reviewer, take(reviewer), "agreed").code, Errc::ok);
  sign(senior, exam, "senior's text");
  EXPECT_EQ(older.state(exam), ExamState::validated);
  EXPECT_TRUE(older.exam(exam).reports.back().text.contains("resident's text"));
}

TEST_F(SplitReport, AReviewThatBeganBeforeLevel12CoversARegionOnlyIfItIsShown) {
  Directory two_residents = directory();
  std::ranges::find(two_residents.people, p_anne, &Person::id)->privileges[0].status =
      PrivilegeStatus::supervised;
  Night older{two_residents, Level{11}};
  Actor &first = older.read(p_anne), &second = older.read(p_bruno), &reviewer = older.read(p_lea);
  exam = older.ready("1");
  take(first);
  ask(first, Purpose::region);
  ASSERT_EQ(sign(second, take(second), "spleen").code, Errc::ok);
  sign(first, exam, "normal head");
  const ExamId review = take(reviewer);
  ASSERT_EQ(older.node(lyon, SetLevel{Level{12}}).code, Errc::ok);
  const Report shown =
      draft_to_countersign(older.room.state(), older.exam(review)).value_or(Report{});
  EXPECT_TRUE(shown.text.contains("normal head") && shown.text.contains("spleen")) << shown.text;
  EXPECT_EQ(sign(reviewer, review, "agreed").code, Errc::ok);
  sign(first, exam, "normal head");
  EXPECT_EQ(older.state(exam), ExamState::preliminary);
}

TEST_F(SplitReport, AHeldCorrectionDoesNotUndoANewerOne) {
  start(bruno);
  ask(bruno, Purpose::region);
  sign(anne, take(anne), "normal spleen");
  sign(bruno, exam, "normal head");
  countersign(take(lea), "normal head");
  std::string edited = newest().text;
  edited.replace(edited.find("\nnormal head"), 12, " contusion");  // on the heading's line
  EXPECT_EQ(revise(bruno, ReportKind::correction, edited).reason.why, Why::awaits_review);
  revise(anne, ReportKind::correction, "ruptured spleen", "RATE");
  const ExamId review = take(lea);
  countersign(review, draft(review).text, draft(review).critical.c_str());
  EXPECT_TRUE(says(")\ncontusion") && says("ruptured") && !says("normal")) << newest().text;
  EXPECT_EQ(newest().critical, "RATE");
}

TEST_F(SplitReport, TheReaderOfTwoRegionsMustSayWhichOneTheyCorrect) {
  start(anne);
  for (const Region region : {Region::chest, Region::spine}) {
    ask(anne, Purpose::region, region);
    sign(lea, take(lea), "normal");
  }
  sign(anne, exam, "normal");
  EXPECT_EQ(revise(lea, ReportKind::correction, "fracture").reason.why, Why::heading_needed);
  EXPECT_EQ(revise(lea, ReportKind::correction, newest().text + " but C2").code, Errc::ok);
}

TEST_F(SplitReport, ARegionsAuthorAddsAFindingAtOnceAndItsRetractionIsPhoned) {
  start(anne);
  ask(anne, Purpose::region);
  sign(lea, take(lea), "normal liver");
  EXPECT_EQ(revise(lea, ReportKind::addendum, "spleen", "RATE").code, Errc::ok);
  EXPECT_TRUE(says("normal liver") && says("spleen") && is_due(TaskKind::critical_result));
  sign(anne, exam, "haematoma", "HED");
  EXPECT_EQ(newest().critical, "HED ; RATE");
  night.regulator().say(TellResult{exam, "doctor", ""});
  EXPECT_EQ(revise(lea, ReportKind::withdrawal, "wrong").code, Errc::not_holder);
  lea.say(ReviseReport{exam, {++id}, ReportKind::correction, "normal", "", true});
  EXPECT_EQ(newest().critical, "HED");
  EXPECT_TRUE(is_due(TaskKind::critical_result));
}

TEST_F(SplitReport, AForwardedCopyOfTheSignatureLeavesNoLateReport) {
  start(anne);
  ask(anne, Purpose::region);
  sign(anne, exam, "normal head");
  night.node(lyon, FileReport{p_anne, night.at, Sign{exam, {}, {id}, "normal head"}});
  sign(lea, take(lea), "spleen");
  EXPECT_EQ(newest().kind, ReportKind::final_);
  EXPECT_FALSE(has(night.exam(exam).flags, ExamFlag::late_report));
}

TEST_F(SplitReport, TheSameWordsDoNotCoverARegionThatWasCancelled) {
  start(anne);
  const ExamId region = ask(anne, Purpose::region);
  sign(anne, exam, "normal head");
  night.head().cancel(region);
  sign(anne, exam, "normal head");
  EXPECT_TRUE(newest().kind == ReportKind::final_ && says("Non couvert") && says("ABDOMEN"));
}

using SplitReportAtLevel12 = ColleaguesAtLevel12;

TEST_F(SplitReportAtLevel12, AnOrdinaryReviewCoversTheWholeText) {
  start(bruno);
  ask(bruno, Purpose::region);
  sign(anne, take(anne), "spleen");
  sign(bruno, exam, "normal head");
  const ExamId review = take(lea);
  sign(bruno, exam, "normal head");
  sign(lea, review, "agreed");
  EXPECT_EQ(sign(bruno, exam, "normal head").code, Errc::ok);
  EXPECT_TRUE(says("spleen"));
}

TEST_F(SplitReport, ARegionReachesAReportThatWasSignedInALocalRoom) {
  for (const int signed_at_step : {0, 1, 2}) {
    TwoRooms rooms;
    Actor &first = rooms.shared.read(p_anne), &second = rooms.shared.read(p_lea);
    exam = rooms.shared.being_read("1", first);
    ask(first, Purpose::region);
    const ExamId region = take(second);
    const auto reach = [&](int step) {
      if (step == signed_at_step) sign(second, region, "spleen", "RATE");
    };
    reach(0);
    rooms.open();
    const ExamId copy = rooms.read(rooms.copy(exam), 700);
    reach(1);
    rooms.hand_over(copy);
    reach(2);
    const Exam& joined = rooms.shared.exam(exam);
    EXPECT_EQ(joined.reports.back().kind,
              signed_at_step == 0 ? ReportKind::final_ : ReportKind::correction);
    EXPECT_TRUE(joined.reports.back().text.ends_with("lea (RPPS 100031)\nspleen"));
    EXPECT_TRUE(has_task(joined, TaskKind::critical_result));
  }
}

}  // namespace
}  // namespace vigie::room::test
