// Studies from a PACS: matching, readiness, late images and a regulator's decisions (T33).
#include <functional>
#include <random>

#include "messages/types/node/basis.hpp"
#include "tests/actors/core/room/imaging_night.hpp"

namespace vigie::room::test {
namespace {

using Uids = std::vector<std::string>;

TEST(Studies, AnExamIsReadyOnlyWhenAllItsStudiesAreQuiet) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P1");
  EXPECT_EQ(night.report(night.study("1.1", "N1", "P1", StudyState::quiet, 0)).exam, exam);
  night.wait(1_h);
  EXPECT_EQ(night.state(exam), ExamState::acquiring) << "a localizer, and no timeout completes it";
  EXPECT_EQ(night.count(EventKind::images_stalled), 1u);
  night.report(night.study("1.2", "N1", "P1", StudyState::growing, 10));
  night.report(night.study("1.1", "N1", "P1"));
  EXPECT_EQ(night.state(exam), ExamState::acquiring);
  night.report(night.study("1.2", "N1", "P1", StudyState::quiet, 10));
  EXPECT_EQ(night.state(exam), ExamState::ready);
  EXPECT_EQ(night.exam(exam).images, 34u);
  EXPECT_EQ(night.exam(exam).request.studies, (Uids{"1.1", "1.2"}));
}

TEST(Studies, Hl7DoneWaitsForThePacsAndAPersonOverridesIt) {
  ImagingNight night;
  const ExamId exam = night.complete(night.awaiting("N1", "P1"));
  EXPECT_TRUE(night.exam(exam).imaging.reported_at);
  EXPECT_TRUE(night.node(marseille, AcquisitionComplete{{exam, {}}, {}, {}}).duplicate);
  night.wait(10_min);
  EXPECT_EQ(night.state(exam), ExamState::acquiring);
  EXPECT_TRUE(night.said(EventKind::images_stalled)) << "the regulator hears that none came";
  night.technologist().complete(exam);
  EXPECT_EQ(night.state(exam), ExamState::ready);

  Request performed = night.order_of("N2", "P2");
  performed.images_complete = true;
  EXPECT_EQ(night.state(night.accepted(night.ordered(performed))), ExamState::acquiring);
  const ExamId elsewhere = night.accepted(night.ordered(night.order_of("N3", "P3", edouard)));
  EXPECT_EQ(night.state(night.complete(elsewhere)), ExamState::ready);
}

TEST(Studies, ImagesWithoutARequestAlertOnceAndJoinTheirOrder) {
  ImagingNight night;
  night.report(night.study("1.1", "N1", "P1"));
  EXPECT_EQ(night.room.next_due(), night.at + 2_min);
  night.wait(119_s);
  EXPECT_EQ(night.count(EventKind::images_unrequested), 0u);
  night.wait(1_s);
  night.wait(1_h);
  EXPECT_EQ(night.count(EventKind::images_unrequested), 1u);
  const ExamId exam = night.ordered(night.order_of("N1", "P1"));
  EXPECT_EQ(night.status("1.1"), "none");
  EXPECT_EQ(night.state(night.accepted(exam)), ExamState::ready);
}

TEST(Studies, AStudyThatGrowsAgainBeforeTheProtocolIsAwaited) {
  ImagingNight night;
  const ExamId exam = night.ordered(night.order_of("N1", "P1"));
  night.report(night.study("1.1", "N1", "P1"));
  night.report(night.study("1.1", "N1", "P1", StudyState::growing, 30));
  EXPECT_EQ(night.state(night.accepted(exam)), ExamState::acquiring);
}

TEST(Studies, RepeatsAndOlderViewsOfASecondGatewayChangeNothing) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P1");
  const NoteStudy older = night.study("1.1", "N1", "P1", StudyState::quiet, 10);
  const NoteStudy missing = night.study("1.1", "N1", "P1", StudyState::gone, 0);
  night.report(night.study("1.1", "N1", "P1", StudyState::growing, 24));
  const std::string before = canonical_bytes(night.exam(exam));
  EXPECT_EQ(night.report(older).code, Errc::stale);
  EXPECT_EQ(night.report(missing).code, Errc::stale);
  EXPECT_TRUE(night.report(night.study("1.1", "N1", "P1", StudyState::growing, 24)).duplicate);
  EXPECT_EQ(canonical_bytes(night.exam(exam)), before);
  night.report(night.study("1.1", "N1", "P1"));
  EXPECT_TRUE(night.report(night.study("1.1", "N1", "P1", StudyState::growing, 24)).duplicate)
      << "a restarted gateway";
  night.report(night.study("1.1", "N1", "P1", StudyState::quiet, 20));
  EXPECT_EQ(night.exam(exam).images, 20u) << "a current view may lower the count";
}

TEST(Studies, ImagesRemovedAfterTheReportAreATaskForItsAuthor) {
  for (const bool is_deleted : {true, false}) {
    ImagingNight night;
    Actor& anne = night.read(p_anne);
    anne.next();
    const ExamId exam = night.awaiting("N1", "P1");
    night.report(night.study("1.1", "N1", "P1"));
    anne.sign(exam, 1);
    is_deleted ? night.report(night.study("1.1", "N1", "P1", StudyState::gone))
               : night.settle(exam, "1.1", StudyAction::unlink);
    EXPECT_TRUE(has_task(night.exam(exam), TaskKind::images_after_report));
  }
}

TEST(Studies, ALateSeriesIsShownToTheReaderAndAfterTheReportIsOneTask) {
  ImagingNight night;
  Actor& anne = night.read(p_anne);
  anne.next();
  const ExamId exam = night.awaiting("N1", "P1");
  night.report(night.study("1.1", "N1", "P1"));
  ASSERT_EQ(night.state(exam), ExamState::reading);
  const auto grow = [&](StudyState state, std::uint32_t images) {
    night.pass(2_s);
    night.report(night.study("1.1", "N1", "P1", state, images));
    const Event* added = night.said(EventKind::images_added);
    return added && added->session == anne.session;
  };
  const auto close = [&] {
    anne.say(
        CloseTask{exam, TaskKind::images_after_report, "seen", 0, false, night.room.applied()});
  };
  EXPECT_TRUE(grow(StudyState::growing, 30));
  EXPECT_FALSE(grow(StudyState::growing, 40));
  EXPECT_TRUE(grow(StudyState::quiet, 40));
  anne.sign(exam, 1);
  EXPECT_FALSE(grow(StudyState::quiet, 40));
  EXPECT_TRUE(grow(StudyState::growing, 50));
  grow(StudyState::growing, 60);
  close();
  grow(StudyState::quiet, 60);
  EXPECT_EQ(night.tasks_opened(TaskKind::images_after_report), 1u);
  grow(StudyState::growing, 70);
  close();
  grow(StudyState::growing, 80);
  EXPECT_EQ(night.tasks_opened(TaskKind::images_after_report), 3u) << "she has not seen these";
}

TEST(Studies, AfterTheReaderAsksForMoreOnlyNewImagesCompleteTheExam) {
  ImagingNight night;
  Actor& anne = night.read(p_anne);
  anne.next();
  const ExamId exam = night.awaiting("N1", "P1");
  night.report(night.study("1.1", "N1", "P1"));
  anne.say(WantImages{exam, night.exam(exam).epoch, "late phase"});
  night.report(night.study("1.1", "N1", "P1"));
  EXPECT_EQ(night.state(exam), ExamState::acquiring);
  night.report(night.study("1.1", "N1", "P1", StudyState::quiet, 48));
  EXPECT_EQ(night.state(exam), ExamState::reading);
}

TEST(Studies, AnyDoubtAboutThePatientIsATaskAndNoLink) {
  const auto doubts = [](const auto& change) {
    ImagingNight night;
    const ExamId exam = night.awaiting("N1", "P1");
    NoteStudy c = night.study("1.1", "N1", "P1");
    change(c);
    night.report(c);
    night.report(c);
    return night.state(exam) == ExamState::protocolled && night.status("1.1") == "doubt" &&
           night.tasks_opened(TaskKind::study_identity) == 1;
  };
  EXPECT_TRUE(doubts([](NoteStudy& c) { c.sealed = payload_of("P2"); }));
  EXPECT_TRUE(doubts([](NoteStudy& c) { c.sealed = payload_of("P11"); }));
  EXPECT_TRUE(doubts([](NoteStudy& c) { c.sealed = payload_of("P1", "19510424"); }));
  EXPECT_TRUE(doubts([](NoteStudy& c) { c.sealed = {}; }));
  EXPECT_TRUE(doubts([](NoteStudy& c) { c.second = payload_of("P2"); }));
  EXPECT_FALSE(doubts([](NoteStudy& c) { c.sealed = payload_of("P1", ""); }));
}

TEST(Studies, EveryNumberOfThePatientCountsButNotThatOfAVisit) {
  const auto links = [](const std::string& number, const std::string& born = "19510423") {
    ImagingNight night;
    Request r = night.order_of("N1", "P1");
    r.sealed =
        payload_of("P1", "19510423",
                   "pid=PID|1||P1^^^H^PI~R7^^^REG^PI~V9^^^H^VN||DURAND\nid.former=OLD^^^H^PI\n");
    night.ordered(r);
    NoteStudy c = night.study("1.1", "N1", number);
    c.sealed = payload_of(number, born);
    return static_cast<bool>(night.report(c).exam);
  };
  EXPECT_TRUE(links("R7"));
  EXPECT_TRUE(links("OLD"));
  EXPECT_FALSE(links("R7", "19510424"));
  EXPECT_FALSE(links("V9"));
  EXPECT_FALSE(links("DURAND"));
}

TEST(Studies, NumbersDoNotCrossHospitalsAndAreNoPatterns) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P1");
  NoteStudy elsewhere = night.study("1.1", "N1", "P1");
  elsewhere.establishment = edouard;
  night.report(elsewhere);
  EXPECT_EQ(night.record("1.1", edouard)->status, UnmatchedStatus::unrequested);
  EXPECT_EQ(night.actor(p_gateway, Role::gateway, lyon).say(elsewhere).code, Errc::unauthorised);
  elsewhere.state = StudyState::prior;
  elsewhere.exam = exam;
  EXPECT_EQ(night.report(elsewhere).code, Errc::unknown_exam);
  for (const std::string accession : {"", "N*", "N1,N2", "n1"}) {
    night.report(night.study("2." + accession, accession, "P2"));
    EXPECT_EQ(night.status("2." + accession), "unrequested");
  }
  EXPECT_EQ(night.exam(exam).imaging, Imaging{});
}

TEST(Studies, AStudyWithoutTheNumberIsOfferedAndOnlyARegulatorLinksIt) {
  ImagingNight night;
  night.report(night.study("1.1", "", "P1"));
  const ExamId exam = night.awaiting("N1", "P1");
  EXPECT_EQ(night.status("1.1"), "offered");
  EXPECT_TRUE(has_task(night.exam(exam), TaskKind::study_offered));
  EXPECT_EQ(night.regulator().say(SettleStudy{exam, {}, "1.1", StudyAction::link, ""}).code,
            Errc::bad_value);
  EXPECT_EQ(night.settle(exam, "1.1", StudyAction::link).code, Errc::ok);
  EXPECT_EQ(night.state(exam), ExamState::ready);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  EXPECT_EQ(night.exam(exam).imaging.studies.at(0).linked_by, p_regulator);
}

TEST(Studies, ACorrectedIdentityEndsADoubtAndAnotherPatientStartsOne) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P2");
  night.report(night.study("1.1", "N1", "P1"));
  night.node(marseille, Amend{night.order_of("N1", "P1"), "A40", true});
  EXPECT_EQ(night.state(exam), ExamState::ready);
  Request corrected = night.order_of("N1", "P1");
  corrected.sealed = payload_of("P1", "19520101");
  night.node(marseille, Amend{corrected, "A08", true});
  EXPECT_EQ(night.exam(exam).imaging.studies.size(), 1u) << "only the birth date was corrected";
  night.node(marseille, Amend{night.order_of("N1", "P3"), "A44", true});
  EXPECT_EQ(night.status("1.1"), "doubt");
  EXPECT_EQ(night.state(exam), ExamState::acquiring);
  EXPECT_TRUE(night.exam(exam).request.studies.empty());
}

TEST(Studies, ASecondPatientUnderALinkedUidTakesTheLinkOff) {
  ImagingNight night;
  Actor& anne = night.read(p_anne);
  anne.next();
  const ExamId exam = night.awaiting("N1", "P1");
  NoteStudy mixed = night.study("1.1", "N1", "P1");
  night.report(mixed);
  mixed.second = payload_of("P2");
  night.report(mixed);
  ASSERT_TRUE(night.said(EventKind::study_unlinked));
  EXPECT_EQ(night.said(EventKind::study_unlinked)->session, anne.session);
  EXPECT_TRUE(has_task(night.exam(exam), TaskKind::study_identity));
}

TEST(Studies, AReportOnAWrongStudyDoesNotCoverTheRightOne) {
  for (const auto& [is_unlinked_first, images] :
       {std::pair{false, 280u}, {true, 280u}, {false, 1u}, {true, 1u}}) {
    ImagingNight night;
    Actor& anne = night.read(p_anne);
    anne.next();
    const ExamId exam = night.awaiting("N1", "P1");
    night.report(night.study("1.1", "N1", "P1", StudyState::quiet, 300));
    ASSERT_EQ(anne.sign(exam, 1).code, Errc::ok);
    if (is_unlinked_first) night.settle(exam, "1.1", StudyAction::unlink);
    night.report(night.study("1.2", "N1", "P1", StudyState::quiet, images));
    if (!is_unlinked_first) night.settle(exam, "1.1", StudyAction::unlink);
    ASSERT_EQ(night.exam(exam).images, images);
    const Report& report = night.exam(exam).reports.back();
    EXPECT_TRUE(report.is_partial) << is_unlinked_first << ' ' << images;
    EXPECT_EQ(report.basis.images.count, 300u) << "the number that its readers are told";
  }
}

TEST(Studies, AReportStaysCompleteWhenALaterWrongStudyIsUnlinked) {
  ImagingNight night;
  Actor& anne = night.read(p_anne);
  anne.next();
  const ExamId exam = night.awaiting("N1", "P1");
  night.report(night.study("1.1", "N1", "P1", StudyState::quiet, 300));
  ASSERT_EQ(anne.sign(exam, 1).code, Errc::ok);
  night.report(night.study("1.2", "N1", "P1", StudyState::quiet, 280));
  night.settle(exam, "1.2", StudyAction::unlink);
  EXPECT_FALSE(night.exam(exam).reports.back().is_partial);
}

TEST(Studies, ATextThatWaitsForARegionReturnsWhenItsStudyIsDeleted) {
  ImagingNight night;
  Actor &anne = night.read(p_anne), &lea = night.read(p_lea);
  anne.next();
  const ExamId exam = night.awaiting("N1", "P1");
  night.report(night.study("1.1", "N1", "P1", StudyState::quiet, 300));
  const ExamId region =
      anne.say(AskRead{exam, Purpose::region, {}, Region::abdomen_pelvis, {}, false, "?"}).exam;
  anne.sign(exam, 1);
  anne.next();
  ASSERT_TRUE(night.exam(exam).submission.since);
  night.report(night.study("1.1", "", "", StudyState::gone, 0));
  night.report(night.study("1.2", "N1", "P1", StudyState::quiet, 280));
  lea.next();
  ASSERT_EQ(lea.sign(region, 2).code, Errc::ok);
  EXPECT_FALSE(is_final(night.state(exam)));
  EXPECT_TRUE(lacks_images(night.exam(exam).regions.front().text, night.exam(exam)));
}

TEST(Studies, AGatewayNeverOverridesARegulator) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P1");
  night.report(night.study("1.1", "N1", "P1"));
  EXPECT_EQ(night.settle(exam, "1.1", StudyAction::dismiss).reason.why, Why::study_is_linked);
  night.settle(exam, "1.1", StudyAction::unlink);
  EXPECT_EQ(night.state(exam), ExamState::acquiring) << "no reader gets an exam without images";
  night.report(night.study("1.1", "N1", "P1", StudyState::quiet, 30));
  EXPECT_EQ(night.status("1.1"), "unrequested");
  EXPECT_EQ(night.exam(exam).images, 0u);

  night.report(night.study("1.2", "N1", "P2"));
  night.settle(exam, "1.2", StudyAction::link);
  night.report(night.study("1.2", "N1", "P2", StudyState::quiet, 30));
  EXPECT_EQ(night.exam(exam).images, 30u);

  night.report(night.study("1.3", "N3", "P3"));
  night.settle({}, "1.3", StudyAction::dismiss);
  night.report(night.study("1.3", "N3", "P3", StudyState::quiet, 30));
  EXPECT_EQ(night.status("1.3"), "dismissed");
  const ExamId later = night.awaiting("N3", "P3");
  EXPECT_EQ(night.status("1.3"), "offered");
  night.regulator().say(CloseTask{later, TaskKind::study_offered, "not this one"});
  night.report(night.study("1.3", "N3", "P3", StudyState::quiet, 31));
  EXPECT_EQ(night.status("1.3"), "dismissed");
  EXPECT_EQ(night.state(later), ExamState::protocolled);
}

TEST(Studies, ADeletedStudyIsShownToItsReaderAndCanBeUnlinked) {
  ImagingNight night;
  Actor& anne = night.read(p_anne);
  anne.next();
  const ExamId exam = night.awaiting("N1", "P1");
  night.report(night.study("1.1", "N1", "P1"));
  night.report(night.study("1.1", "", "", StudyState::gone, 0));
  ASSERT_TRUE(night.said(EventKind::study_gone));
  EXPECT_EQ(night.said(EventKind::study_gone)->session, anne.session);
  EXPECT_TRUE(night.report(night.study("1.1", "", "", StudyState::gone, 0)).duplicate);
  EXPECT_EQ(night.tasks_opened(TaskKind::study_gone), 1u);
  night.settle(exam, "1.1", StudyAction::unlink);
  EXPECT_TRUE(night.exam(exam).tasks.empty());
  EXPECT_EQ(night.status("1.1"), "none");
}

TEST(Studies, TheNewestSixteenPriorsOfTheSamePatientAreKept) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P1");
  const auto prior = [&](int year, const std::string& patient = "P1") {
    NoteStudy c = night.study("0." + std::to_string(year), "OLD", patient, StudyState::prior);
    c.date = std::to_string(year) + "0101";
    c.exam = exam;
    return night.report(c);
  };
  for (int year = 2000; year < 2020; ++year) prior(year);
  EXPECT_TRUE(prior(2001).duplicate);
  EXPECT_TRUE(prior(2019).duplicate);
  EXPECT_EQ(prior(2021, "P2").code, Errc::other_patient);
  const Uids uids = prior_uids(night.exam(exam));
  ASSERT_EQ(uids.size(), 16u);
  EXPECT_EQ(uids.front(), "0.2019");
  EXPECT_EQ(uids.back(), "0.2004");
  EXPECT_FALSE(has(night.exam(exam).flags, ExamFlag::amended));
  night.node(marseille, Amend{night.order_of("N1", "P3"), "A44", true});
  EXPECT_TRUE(prior_uids(night.exam(exam)).empty());
}

TEST(Studies, TwoOrdersOfOneMessageShareAStudyAndAReplacedOrderKeepsIt) {
  ImagingNight night;
  night.report(night.study("1.1", "N1", "P1"));
  Request head = night.order_of("N1", "P1"), neck = head;
  neck.key.number = "O-neck";
  const std::vector<ExamId> exams = night.node(marseille, Submit{{head, neck}, "M"}).exams;
  for (const ExamId exam : exams) EXPECT_EQ(night.exam(exam).images, 24u);
  for (const ExamId exam : exams) {
    night.regulator().claim(exam);
    night.regulator().refuse(exam);
  }
  night.wait(5_min);
  EXPECT_EQ(night.count(EventKind::images_unrequested), 0u);
  neck.key.number = "O-again";
  EXPECT_EQ(night.exam(night.ordered(neck)).images, 24u);
}

TEST(Studies, AClosedExamsStudyComesBackOnlyWithMoreImagesAndAllExpire) {
  ImagingNight night;
  Actor& anne = night.read(p_anne);
  anne.next();
  const ExamId exam = night.awaiting("N1", "P1");
  night.report(night.study("1.1", "N1", "P1"));
  anne.sign(exam, 1);
  night.acknowledge(exam);
  night.wait(13_h);
  ASSERT_FALSE(night.has_exam(exam));
  EXPECT_TRUE(night.report(night.study("1.1", "N1", "P1")).duplicate);
  EXPECT_EQ(night.status("1.1"), "closed");
  EXPECT_EQ(night.record("1.1")->study.sealed, "");
  Exam archived;
  ASSERT_TRUE(from_canonical(night.archive.back().bytes, archived));
  EXPECT_EQ(archived.imaging.studies.at(0).images, 24u);
  night.report(night.study("1.1", "N1", "P1", StudyState::quiet, 25));
  EXPECT_EQ(night.status("1.1"), "unrequested");
  night.wait(72_h);
  EXPECT_EQ(night.room.state().unmatched().size(), 0u);
}

TEST(Studies, AnAuditorErasesStudiesThatHaveNoExam) {
  ImagingNight night;
  for (const char* uid : {"1.1", "1.2"}) night.report(night.study(uid, "", uid));
  Actor& auditor = night.actor(p_auditor, Role::auditor, lyon);
  EXPECT_EQ(auditor.say(Forget{{}, 0, {}, {}, {}, "DPO-1", {study_key(timone, "1.1")}}).code,
            Errc::ok);
  EXPECT_EQ(night.status("1.1"), "none");
  EXPECT_EQ(night.status("1.2"), "unrequested");
  EXPECT_EQ(night.room.state().forgotten().changed, night.room.applied()) << "the logs are purged";
  auditor.say(Forget{{}, 0, {}, timone, {}, "DPO-2"});
  EXPECT_EQ(night.room.state().unmatched().size(), 0u);
}

TEST(Studies, AFloodWithoutRequestsDoesNotKeepAnOrderedStudyOut) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P1");
  night.is_checked = false;
  for (std::size_t i = 0; i < limits::unmatched_count; ++i) {
    ASSERT_EQ(night.report(night.study("2." + std::to_string(i), "", "P2")).code, Errc::ok);
  }
  EXPECT_EQ(night.report(night.study("3.1", "", "P2")).code, Errc::limit_reached);
  EXPECT_EQ(night.report(night.study("1.1", "N1", "P1")).exam, exam);
}

TEST(Studies, BelowLevelNineTheCommandsAreUnknownAndTheNewFieldsAreIgnored) {
  Night night(three_centres(), Level{8});
  for (const Command& command :
       {Command{PostMessage{}}, Command{ReadMessages{}}, Command{NoteStudy{}},
        Command{SettleStudy{}}, Command{NoteFinding{}}}) {
    EXPECT_EQ(night.regulator().say(command).code, Errc::unknown_command);
  }
  const ExamId exam = night.submit("O1");
  night.regulator().claim(exam);
  const Accept accept{exam, "R1", "TDM v1", Urgency::p2, {}, {}, "no contrast"};
  night.regulator().say(accept);
  night.technologist().say(AcquisitionComplete{{exam, {}}, {}, {}, 1, false, "850 mGy.cm"});
  EXPECT_EQ(night.exam(exam).instructions + night.exam(exam).dose, "");
}

TEST(Studies, ADirectorysNamesAndPacsFlagsSurviveItsStoredForm) {
  Directory d = three_centres();
  const std::string plain = canonical_bytes(d);
  d.sites[1].display_name = "Bordeaux";
  d.establishments[2].address = "13005 Marseille";
  d.establishments[2].images_from_pacs = true;
  Directory read;
  ASSERT_TRUE(from_canonical(canonical_bytes(d), read));
  EXPECT_TRUE(read == d);
  drop_level_9_fields(read);
  EXPECT_EQ(canonical_bytes(read), plain);
  inherit_level_9_fields(d, read);
  EXPECT_TRUE(read == d);
}

// domain A3
TEST(AiResults, OneThatPrecedesItsExamRaisesItOnce) {
  ImagingNight night;
  EXPECT_EQ(night.node(lyon, night.result("N1", "P1")).exam, ExamId{});
  EXPECT_TRUE(night.node(lyon, night.result("N1", "P1")).duplicate);
  const ExamId exam = night.ordered(night.order_of("N1", "P1"));
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p1);
  night.regulator().say(SetUrgency{{exam, {}}, Urgency::p3, "artefact"});
  EXPECT_TRUE(night.node(lyon, night.result("N1", "P1")).duplicate);
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p3);
  EXPECT_EQ(night.exam(exam).findings.size(), 1u);
  EXPECT_EQ(night.room.state().unmatched().size(), 0u);
}

TEST(AiResults, OneOfAnotherPatientRaisesNothingAndExpires) {
  ImagingNight night;
  night.node(lyon, night.result("N1", "P2"));
  const ExamId exam = night.ordered(night.order_of("N1", "P1"));
  EXPECT_EQ(night.node(lyon, night.result("N1", "P3")).exam, ExamId{});
  EXPECT_TRUE(night.exam(exam).findings.empty());
  EXPECT_EQ(night.exam(exam).possible_findings.size(), 2u);
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p2);
  night.wait(24_h);
  EXPECT_EQ(night.room.state().unmatched().size(), 0u);
}

TEST(AiResults, OneThatNamesOnlyAStudyFollowsItsLink) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P1");
  NoteFinding result = night.result("", "P1");
  result.study = "1.1";
  night.node(lyon, result);
  night.report(night.study("1.1", "N1", "P1", StudyState::growing));
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p1);
}

TEST(AiResults, OnlyANegativeVerdictIsNothingFound) {
  ImagingNight night;
  const ExamId exam = night.awaiting("N1", "P1");
  night.node(lyon, night.result("N1", "P1", Verdict::negative));
  night.node(lyon, night.result("N1", "P1", Verdict::unknown));
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p2);
  night.node(lyon, night.result("N1", "P1", Verdict::doubt));
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p1);
  Exam stored;
  ASSERT_TRUE(from_canonical(canonical_bytes(night.exam(exam)), stored));
  ASSERT_EQ(stored.findings.size(), 3u);
  EXPECT_EQ(stored.findings[0].code, "");
  EXPECT_EQ(stored.findings[1].code, "unrecognised");
  EXPECT_EQ(stored.findings[2].verdict, Verdict::doubt);
}

/// Few numbers, so that orders, studies and decisions keep meeting.
void play_imaging_step(ImagingNight& night, std::mt19937& random) {
  const auto below = [&](std::size_t n) { return random() % n; };
  const auto one = [&](const char* prefix) { return prefix + std::to_string(below(3)); };
  const std::string uid = one("1."), accession = one("N"), patient = one("P");
  const ExamId exam =
      make_exam_id(marseille, 1 + below(night.room.state().scalars().submitted + 1));
  const Epoch epoch = night.has_exam(exam) ? night.exam(exam).epoch : Epoch{};
  NoteStudy study =
      night.study(uid, below(4) ? accession : "", patient, static_cast<StudyState>(1 + below(4)),
                  8 * static_cast<std::uint32_t>(below(4)));
  study.seen.value -= below(3);
  study.exam = exam;
  study.modality = static_cast<Modality>(below(4) ? 1 : below(4));
  if (below(8) == 0) study.date = "20190301";
  if (below(12) == 0) study.second = payload_of("P9");
  Request order = night.order_of(accession, patient);
  order.key.number += one("-");
  const std::function<void()> steps[] = {
      [&] { night.submit(marseille, order, one("M")); },
      [&] { night.node(marseille, Amend{order, "A44", true}); },
      [&] {
        night.regulator().claim(exam),
            below(5) ? night.regulator().accept(exam) : night.regulator().refuse(exam);
      },
      [&] { night.report(study); },
      [&] { night.report(study); },
      [&] { night.settle(exam, uid, static_cast<StudyAction>(1 + below(3))); },
      [&] {
        night.regulator().say(
            CloseTask{exam, static_cast<TaskKind>(below(4) ? 16 + below(4) : 27), "r"});
      },
      [&] {
        night.node(lyon, night.result(accession, patient, static_cast<Verdict>(1 + below(4))));
      },
      [&] { night.node(marseille, AcquisitionComplete{{exam, {}}, {}, {uid}}); },
      [&] {
        below(2) ? night.regulator().say(Hold{exam, "r"}) : night.regulator().say(Resume{exam});
      },
      [&] {
        night.read(p_anne).next(),
            night.read(p_anne).sign(night.read(p_anne).in_hand(), random(), epoch);
      },
      [&] { night.read(p_anne).say(WantImages{exam, epoch, "r"}), night.acknowledge(exam); },
      [&] { night.wait(below(8) ? 1_min : 13_h); }};
  steps[below(std::size(steps))]();
}

TEST(Studies, InvariantsHoldInRandomOrderAndAfterASnapshot) {
  std::size_t linked = 0, unlinked = 0, doubts = 0;
  for (std::uint32_t seed = 1; seed <= 20 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    ImagingNight night, restarted;
    std::mt19937 random(seed), same(seed);
    restarted.is_checked = false;
    for (int step = 1; step <= 150; ++step) {
      play_imaging_step(night, random);
      play_imaging_step(restarted, same);
      if (step % 50 != 25) continue;
      auto loaded = through_snapshot(restarted.room);
      ASSERT_TRUE(loaded) << loaded.error().what;
      restarted.room = std::move(*loaded);
    }
    EXPECT_EQ(restarted.room.digest(), night.room.digest());
    EXPECT_EQ(restarted.room.state().pacs_exams(), night.room.state().pacs_exams());
    linked += night.count(EventKind::study_linked);
    unlinked += night.count(EventKind::study_unlinked);
    doubts += night.tasks_opened(TaskKind::study_identity);
  }
  EXPECT_GT(std::min({linked, unlinked, doubts}), 10u);
}

}  // namespace
}  // namespace vigie::room::test
