// Level 10: a study must fit its order, orders share a study, and stalled images are a task.
#include "actors/core/room/rules/imaging.hpp"
#include "messages/support/timestamps.hpp"
#include "tests/actors/core/room/imaging_night.hpp"

namespace vigie::room::test {
namespace {

/// One CT order, N1 of patient P1, that waits for its images.
struct OrderedScan : testing::Test {
  NoteStudy scan(Modality modality = Modality::ct, std::uint32_t images = 24,
                 const std::string& uid = "1.1") const {
    NoteStudy c = night.study(uid, "N1", "P1", StudyState::quiet, images);
    c.modality = modality;
    return c;
  }
  NoteStudy old_scan() const {
    NoteStudy c = scan();
    c.date = "20190301";
    return c;
  }
  Request same_number(const std::string& number) const {
    Request r = night.order_of("N1", "P1");
    r.key.number = number;
    return r;
  }
  std::string dated(Millis from_now) const {
    std::string text = support::iso_utc(night.room.state().utc() + from_now);
    std::erase_if(text, [](char c) { return c < '0' || c > '9'; });
    return text.substr(0, 14);
  }
  bool has_offer(ExamId id) { return has_task(night.exam(id), TaskKind::study_offered); }
  bool is_stalled(ExamId id) { return has_task(night.exam(id), TaskKind::images_stalled); }

  ImagingNight night;
  ExamId exam = night.awaiting("N1", "P1");
};

TEST_F(OrderedScan, ADayOldStudyFitsAtEveryHourInEveryZoneAndThreeDaysOldNever) {
  for (int hour = 0; hour < 24; ++hour) {
    night.wait(1_h);
    Exam order;
    order.received_at = night.at;
    const auto fits = [&](const std::string& date) {
      return is_fitting_date(night.room.state(), order, date);
    };
    for (int zone = -10; zone <= 12; ++zone) {
      for (const std::size_t digits : {8u, 14u}) {
        for (const int age : {-73, 0, 6, 24, 73})
          EXPECT_EQ(fits(dated(1_h * (zone - age)).substr(0, digits)), age >= 0 && age <= 24);
      }
    }
    for (const char* unknown : {"", "2026", "00000000", "20261340"}) EXPECT_TRUE(fits(unknown));
  }
}

TEST_F(OrderedScan, AnOldStudyAndItsAiResultWaitForTheRegulator) {
  night.report(old_scan());
  NoteFinding result = night.result("N1", "P1");
  result.study = "1.1";
  night.node(lyon, result);
  EXPECT_TRUE(has_offer(exam));
  EXPECT_TRUE(night.exam(exam).findings.empty());
  night.settle(exam, "1.1", StudyAction::link);
  night.report(old_scan());
  EXPECT_EQ(night.state(exam), ExamState::ready);
  EXPECT_EQ(night.exam(exam).findings.size(), 1u);
}

TEST_F(OrderedScan, AnOrderWithTheUidWaivesTheDateButNotTheModality) {
  night.report(old_scan());
  night.report(scan(Modality::mr, 5, "1.2"));
  Request opinion = night.order_of("N2", "P1");
  opinion.studies = {"1.1", "1.2"};
  EXPECT_EQ(night.exam(night.ordered(opinion)).images, 24u);
}

TEST_F(OrderedScan, ARadiographIsOfferedUntilTheCtJoinsItsStudy) {
  night.report(scan(Modality::ct, 0));
  night.report(scan(Modality::cr, 1));
  EXPECT_TRUE(has_offer(exam));
  EXPECT_EQ(night.count(EventKind::exam_ready), 0u);
  night.report(scan());
  Request radiograph = same_number("RX");
  radiograph.modality = Modality::dx;
  const ExamId second = night.ordered(radiograph);
  night.report(scan(Modality::cr));
  EXPECT_TRUE(night.report(scan(Modality::cr)).duplicate);
  EXPECT_EQ(night.exam(second).images, 24u);
  EXPECT_EQ(night.state(exam), ExamState::ready);
  EXPECT_FALSE(has_offer(exam));
}

TEST_F(OrderedScan, AChangedModalityTakesTheLinkOff) {
  night.report(scan());
  Request changed = night.order_of("N1", "P1");
  changed.modality = Modality::mr;
  night.node(marseille, Amend{changed, "XO", true});
  EXPECT_TRUE(has_offer(exam));
  EXPECT_EQ(night.state(exam), ExamState::acquiring);
}

TEST_F(OrderedScan, NoReaderGetsARadiographWhenTheProtocolSaysCt) {
  night.read(p_anne).next();
  Request vague = night.order_of("N2", "P2");
  vague.modality = Modality::unknown;
  const ExamId id = night.ordered(vague);
  NoteStudy radiograph = night.study("2.1", "N2", "P2");
  radiograph.modality = Modality::cr;
  night.report(radiograph);
  night.regulator().claim(id);
  Accept accept{id, "R1", "TDM v1", Urgency::p2};
  accept.modality = Modality::ct;
  ASSERT_EQ(night.regulator().say(accept).code, Errc::ok);
  EXPECT_EQ(night.state(id), ExamState::acquiring);
  EXPECT_TRUE(has_offer(id));
}

TEST_F(OrderedScan, AFollowUpUnderTheSameNumberDoesNotGetTheReportedStudy) {
  night.read(p_anne).next();
  night.report(scan());
  night.read(p_anne).sign(exam, 1);
  night.acknowledge(exam);
  const ExamId control = night.accepted(night.ordered(same_number("CONTROL")));
  for (const Millis wait : {1_min, 13_h}) {  // the first exam closes meanwhile
    night.wait(wait);
    night.report(scan());
    EXPECT_EQ(night.exam(control).images, 0u);
    EXPECT_TRUE(has_offer(control));
  }
}

TEST_F(OrderedScan, TwoOrdersShareUpdatesResultsAndDeletionButNotTheDose) {
  const ExamId chest = night.awaiting("N2", "P1"), stranger = night.awaiting("N3", "P3");
  night.report(scan());
  night.node(lyon, night.result("N1", "P1"));
  EXPECT_TRUE(has_offer(chest));
  EXPECT_EQ(night.settle(stranger, "1.1", StudyAction::link).reason.why, Why::study_is_linked);
  night.settle(chest, "1.1", StudyAction::link);
  night.report(scan(Modality::ct, 30));
  night.node(lyon, night.result("N1", "P1", Verdict::doubt));
  night.technologist().say(AcquisitionComplete{{chest, {}}, {}, {}, 0, false, "300 mGy.cm"});
  for (const ExamId id : {exam, chest}) {
    EXPECT_EQ(night.state(id), ExamState::ready);
    EXPECT_EQ(night.exam(id).images, 30u);
    EXPECT_EQ(night.exam(id).findings.size(), 2u);
    EXPECT_EQ(night.exam(id).dose.empty(), id == exam);
    EXPECT_TRUE(night.exam(id).tasks.empty());
  }
  night.report(night.study("1.1", "", "", StudyState::gone, 0));
  EXPECT_EQ(night.tasks_opened(TaskKind::study_gone), 2u);
}

TEST_F(OrderedScan, ASharedOfferEndsWithOwnImagesARejectionOrADeletion) {
  const ExamId chest = night.awaiting("N2", "P1"), neck = night.awaiting("N3", "P1"),
               spine = night.awaiting("N4", "P1");
  night.report(scan());
  night.report(night.study("1.2", "N2", "P1", StudyState::growing));
  night.regulator().say(CloseTask{neck, TaskKind::study_offered, "not scanned yet"});
  night.report(scan(Modality::ct, 30));
  EXPECT_FALSE(has_offer(chest) || has_offer(neck));
  EXPECT_TRUE(has_offer(spine));
  night.report(night.study("1.1", "", "", StudyState::gone, 0));
  EXPECT_EQ(night.room.state().unmatched().size(), 0u);
}

TEST_F(OrderedScan, ALaterOrderGetsAnOfferOnlyWhenItsOwnImagesAreOverdue) {
  night.report(scan());
  night.wait(1_h);
  EXPECT_EQ(night.exam(night.ordered(same_number("NECK"))).images, 24u);
  const ExamId later = night.complete(night.awaiting("N2", "P1"));
  EXPECT_FALSE(has_offer(later));
  night.wait(5_min);
  EXPECT_TRUE(has_offer(later));
}

TEST_F(OrderedScan, AnExamThatLosesASharedStudyHasATask) {
  const ExamId neck = night.accepted(night.ordered(same_number("NECK")));
  night.report(scan());
  night.node(marseille, Amend{night.order_of("N1", "P3"), "A44", true});
  EXPECT_TRUE(is_stalled(exam));
  EXPECT_EQ(night.state(neck), ExamState::ready);
}

TEST_F(OrderedScan, ALocalizerAloneIsATaskThatReturnsUntilImagesArrive) {
  night.regulator().say(Hold{exam, "agitated"});
  night.report(scan(Modality::ct, 0));
  night.regulator().say(Resume{exam});
  night.wait(5_min);
  EXPECT_EQ(night.regulator().say(CloseTask{exam, TaskKind::images_stalled, "called"}).code,
            Errc::ok);
  night.wait(14_min);
  EXPECT_FALSE(is_stalled(exam));
  night.wait(1_min);
  EXPECT_TRUE(is_stalled(exam));
  night.report(night.study("1.1", "N1", "P1", StudyState::growing));
  EXPECT_FALSE(is_stalled(exam));
}

TEST_F(OrderedScan, AnOrdinaryScanWithAStudyOfDocumentsAndALatePhaseHasNoTask) {
  Actor& anne = night.read(p_anne);
  anne.next();
  night.report(scan(Modality::unknown, 0, "1.2"));
  EXPECT_EQ(night.state(night.complete(exam)), ExamState::acquiring);
  night.report(scan(Modality::ct, 0));
  night.wait(4_min);
  night.report(scan());
  night.wait(10_min);
  ASSERT_EQ(anne.say(WantImages{exam, night.exam(exam).epoch, "late phase"}).code, Errc::ok);
  night.technologist().say(AckInstructions{{exam, {}}});
  night.wait(10_min);
  night.report(scan(Modality::unknown, 0, "1.3"));
  EXPECT_EQ(night.state(exam), ExamState::acquiring);
  EXPECT_EQ(night.count(EventKind::task_opened), 0u);
}

TEST_F(OrderedScan, ALatePriorReachesTheColleagueWhoGivesAnOpinion) {
  night.report(scan());
  night.regulator().say(AskRead{exam, Purpose::opinion, {}, {}, {}, false, "bleed?"});
  NoteStudy prior = night.study("0.1", "OLD", "P1", StudyState::prior);
  prior.exam = exam;
  night.report(prior);
  EXPECT_EQ(prior_uids(night.exam(night.exam(exam).children.at(0))).size(), 1u);
}

TEST_F(OrderedScan, LevelNineLinksByNumberAloneAndHasNoNewTask) {
  ImagingNight old(with_pacs(), Level{9});
  const ExamId head = old.awaiting("N1", "P1"), chest = old.complete(old.awaiting("N2", "P1"));
  NoteStudy study = old_scan();
  study.modality = Modality::cr;
  EXPECT_EQ(old.report(study).exam, head);
  old.wait(10_min);
  EXPECT_EQ(old.settle(chest, "1.1", StudyAction::link).reason.why, Why::study_is_linked);
  EXPECT_EQ(old.count(EventKind::task_opened), 0u);
}

}  // namespace
}  // namespace vigie::room::test
