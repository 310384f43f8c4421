// The Tracker against a PACS and a waiting room in memory, on virtual time.
#include "nodes/pacs/tracker/tracker.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam.hpp"
#include "tests/nodes/pacs/world.hpp"

namespace vigie::imaging {
namespace {

TEST(Tracker, ALocalizerAloneIsReportedOnceAsQuietWithoutImages) {
  World world;
  world.order("A1");
  world.rows = {study("1.1", "A1")};
  world.store("1.1", "LOCALIZER", 1);
  world.run(2_min);
  EXPECT_EQ(world.record("1.1").state, StudyState::growing);
  EXPECT_EQ(world.record("1.1").images, 0u);
  ASSERT_EQ(world.notes.size(), 2u);
  EXPECT_EQ(world.notes.back().command.state, StudyState::quiet);
}

TEST(Tracker, IsQuietWithinThreeSecondsOfTheQuietTime) {
  World world = with_images(20_s);
  world.store("1.1", "AXIAL", 48);
  world.run(30_s);
  EXPECT_EQ(world.record("1.1").state, StudyState::growing);
  world.run(3_s);
  EXPECT_EQ(world.record("1.1").state, StudyState::quiet);
  EXPECT_EQ(world.record("1.1").images, 48u);
  EXPECT_EQ(hl7::unsealed(world.notes.back().command.sealed).identity.birth_name, "MARTIN");
}

TEST(Tracker, AHurriedExamHasTheShortQuietTime) {
  World world = with_images(5_s);
  world.lists[0].exams[0].is_hurried = true;
  world.run(5_s);
  EXPECT_EQ(world.record("1.1").state, StudyState::growing);
  world.run(3_s);
  EXPECT_EQ(world.record("1.1").state, StudyState::quiet);
}

TEST(Tracker, AFailedPollStartsTheQuietTimeAgain) {
  World world = with_images(25_s);
  world.is_down = true;
  world.run(3_s);
  world.is_down = false;
  world.run(29_s);
  EXPECT_EQ(world.record("1.1").state, StudyState::growing);
  world.run(4_s);
  EXPECT_EQ(world.record("1.1").state, StudyState::quiet);
}

TEST(Tracker, AStallIsNoQuietTime) {
  World world = with_images(5_s);
  world.is_stalled = true;
  world.run(1_min);
  world.is_stalled = false;
  world.run(20_s);
  EXPECT_EQ(world.record("1.1").state, StudyState::growing);
}

TEST(Tracker, ALateSeriesIsReportedAndALateStructuredReportIsNot) {
  World world = with_images(35_s);
  const std::size_t before = world.notes.size();
  world.store("1.1", "SR", 1);
  world.run(10_s);
  EXPECT_EQ(world.notes.size(), before);
  world.store("1.1", "CORONAL", 10);
  world.run(3_s);
  EXPECT_EQ(world.record("1.1").images, 34u);
}

TEST(Tracker, AStudyIsGoneOnlyAfterSearchesForItAlone) {
  World world = with_images(35_s);
  const auto rows = std::exchange(world.rows, {});
  world.run(2_s);
  world.rows = rows;
  world.run(5_s);
  EXPECT_EQ(std::ranges::count(world.notes, StudyState::gone,
                               [](const StudyNote& note) { return note.command.state; }),
            0);
  world.rows.clear();
  world.run(6_s);
  EXPECT_EQ(world.record("1.1").state, StudyState::gone);
}

TEST(Tracker, ARestartDoesNotReopenAClosedStudy) {
  World world;
  world.rows = {study("1.1", "A1")};
  world.store("1.1", "AXIAL", 24);
  world.lists[0].records["1.1"] = {StudyState::quiet, 24, true};
  world.run(70_s);
  EXPECT_TRUE(world.notes.empty());
  world.store("1.1", "CORONAL", 10);
  world.run(60_s);
  EXPECT_EQ(world.record("1.1").images, 34u);
}

TEST(Tracker, TheFirstNoteOfAUidWithTwoPatientsNamesBoth) {
  World world;
  world.order("A1");
  world.rows = {study("1.1", "A1", "P2"), study("1.1", "B7", "P1", "20200101")};
  world.run(3_s);
  ASSERT_FALSE(world.notes.empty());
  EXPECT_EQ(hl7::unsealed(world.notes[0].command.sealed).identity.ipp, "P2");
  EXPECT_EQ(hl7::unsealed(world.notes[0].command.second).identity.ipp, "P1");
  EXPECT_EQ(world.notes[0].command.accession, "A1");
}

TEST(Tracker, RowsThatWereNotAskedForAreIgnored) {
  World world;
  world.ignores_filters = true;
  world.order("A1");
  world.rows = {study("1.1", "a1", "P1", "20200101"), study("1.2", "A10", "P1", "20200101")};
  world.run(10_s);
  EXPECT_TRUE(world.notes.empty());
}

TEST(Tracker, WildcardsAloneAreNeverSearchedFor) {
  World world;
  for (const char* accession : {"", " ", "*", "??", ",", "\\"})
    world.order(accession).patient_numbers = {accession};
  world.lists[0].exams[0].studies = {"../../system", "1.2,1.3"};
  world.run(10_s);
  ASSERT_EQ(world.targets.size(), 1u);
  EXPECT_TRUE(world.targets[0].starts_with("studies?StudyDate=20261225-20261227&"));
}

TEST(Tracker, EachStudyIsReportedForItsOwnHospitalOrCountedAsUnknown) {
  World world;
  world.order("A1");
  world.rows = {study("1.1", "A1"), study("1.2", "A1")};
  world.rows[0].issuer = "PAU";
  world.rows[1].issuer = "DAX";
  world.store("1.2", "AXIAL", 24);
  world.run(5_s);
  ASSERT_EQ(world.notes.size(), 1u);
  EXPECT_EQ(world.notes[0].hospital, 1u);
  world.run(1_min);
  EXPECT_EQ(world.tracker.unknown_senders().at({"DAX", ""}), 1u);
}

TEST(Tracker, FindsAWaitingPatientsStudyWithoutASweepAndBeyondACap) {
  for (const char* number : {"P1", "P*,1"}) {
    Policy policy = two_hospitals();
    policy.hospitals[0].reports_unrequested = false;
    World world(policy);
    world.cap = 30;
    world.failure = [](const PageQuery& query) {
      return query.kind == SearchKind::dates ? Errc::bad_value : Errc::ok;
    };
    world.order("").patient_numbers = {"NEW", number};
    world.lists[0].exams[0].modality = Modality::ct;
    for (int n = 0; n < 40; ++n)
      world.rows.push_back(study("2." + std::to_string(n), "B", number, "20260101"));
    world.rows.push_back(study("1.1", "", number));
    world.rows.push_back(study("1.2", "", "P,*1"));
    world.rows.push_back(study("1.3", "", number));
    world.rows.back().modalities = {"US", "SR"};
    world.store("1.1", "AXIAL", 24);
    world.run(8_s);
    EXPECT_EQ(world.record("1.1").images, 24u);
    EXPECT_EQ(world.lists[0].records.size(), 1u);
  }
}

TEST(Tracker, AStudyWithAnotherAccessionNumberIsWantedIfItIsNewOrTheImagesAreOverdue) {
  Policy policy = two_hospitals();
  policy.hospitals[0].reports_unrequested = false;
  World world(policy);
  world.order("A1").patient_numbers = {"P1"};
  world.rows = {study("1.1", "a1"), study("1.2", "B7")};
  world.rows[1].time = "090000";
  world.run(5_s);
  ASSERT_EQ(world.notes.size(), 1u);
  EXPECT_EQ(world.notes[0].command.study, "1.1");
  world.lists[0].exams[0].is_overdue = true;
  world.run(30_s);
  EXPECT_TRUE(world.lists[0].records.contains("1.2"));
}

TEST(Tracker, TheSeriesDecideTheHospitalOnceAlsoAcrossARestart) {
  World world = with_images(0_s);
  world.rows[0].issuer = "";
  world.series["1.1"]["AXIAL"].issuer = "GAP";
  world.run(35_s);
  world.store("1.1", "SR", 1);
  world.rows[0].issuer = world.series["1.1"]["SR"].issuer = "PAU";
  world.run(10_s);
  world.restart();
  world.run(10_s);
  for (const StudyNote& note : world.notes) {
    EXPECT_EQ(note.hospital, 0u);
    EXPECT_EQ(note.command.images, 24u);
    EXPECT_FALSE(note.command.sealed.ends_with(unknown_hospital_line));
  }
  EXPECT_EQ(world.record("1.1").state, StudyState::quiet);
}

TEST(Tracker, AStudyWithoutAHospitalIsMarkedUntilASeriesNamesOne) {
  for (const std::string issuer : {"GAP", "PAU"}) {
    World world = with_images(0_s);
    world.rows[0].issuer = "";
    world.run(5_s);
    world.restart();
    world.run(5_s);
    EXPECT_TRUE(world.record("1.1").lacks_hospital);
    world.store("1.1", "SR", 1);
    world.series["1.1"]["SR"].issuer = issuer;
    world.run(5_s);
    EXPECT_FALSE(world.record("1.1").lacks_hospital);
    EXPECT_EQ(world.record("1.1").is_present(), issuer == "GAP");
    EXPECT_EQ(world.lists[1].records.contains("1.1"), issuer == "PAU");
  }
}

TEST(Tracker, APriorWithoutAHospitalIsMarked) {
  World world = with_images(2_s);
  world.lists[0].exams[0].linked = {"1.1"};
  world.rows.push_back(study("2.1", "B", "P1", "20200101"));
  world.rows.back().issuer = "";
  world.run(5_s);
  EXPECT_EQ(world.notes.back().command.state, StudyState::prior);
  EXPECT_TRUE(world.notes.back().command.sealed.ends_with(unknown_hospital_line));
}

TEST(Tracker, UnrequestedStudiesAreReportedOnlyFromTheStatedTime) {
  Policy policy = two_hospitals();
  policy.hospitals[0].unrequested_from = "202612260000";
  policy.hospitals[1].reports_unrequested = false;
  World world(policy);
  world.rows = {study("1.1", "A1", "P1", "20261225"), study("1.2", "A2"), study("1.3", "A3")};
  world.rows[2].issuer = "PAU";
  world.run(5_s);
  ASSERT_EQ(world.notes.size(), 1u);
  EXPECT_EQ(world.notes[0].command.study, "1.2");
}

TEST(Tracker, PriorsAreTheNewestSixteenOfTheSamePatientAndHospital) {
  World world = with_images(2_s);
  for (int year = 2001; year <= 2020; ++year) {
    world.rows.push_back(
        study("2." + std::to_string(year), "B", "P1", std::to_string(year) + "0101"));
  }
  world.rows[20].issuer = "PAU";
  world.rows[19].patient_number = "P2";
  world.lists[0].exams[0].linked = {"1.1"};
  world.notes.clear();
  world.run(15_s);
  ASSERT_EQ(world.notes.size(), 16u);
  EXPECT_EQ(world.notes.front().command.study, "2.2018");
  EXPECT_EQ(world.notes.back().command.study, "2.2003");
  EXPECT_EQ(world.notes.back().command.state, StudyState::prior);
}

TEST(Tracker, ALatePriorIsFoundUntilTheReport) {
  World world = with_images(2_s);
  world.lists[0].exams[0].linked = {"1.1"};
  world.run(1_min);
  world.notes.clear();
  world.rows.push_back(study("2.1", "B", "P1", "20200101"));
  world.run(11_s);
  EXPECT_EQ(world.notes.size(), 1u);
  world.lists[0].exams[0].is_open = false;
  world.run(2_s);
  world.rows.push_back(study("2.2", "C", "P1", "20210101"));
  world.run(1_min);
  EXPECT_EQ(world.notes.size(), 1u);
}

TEST(Tracker, APriorIsSentAgainSoonAfterAFailureAndLaterIfItWasDeclined) {
  for (const Errc answer : {Errc::busy, Errc::other_patient}) {
    World world = with_images(35_s);
    world.lists[0].exams[0].linked = {"1.1"};
    world.rows.push_back(study("2.1", "B", "P1", "20200101"));
    world.answer = answer;
    world.run(5_s);
    world.answer = Errc::ok;
    world.notes.clear();
    world.run(11_s);
    EXPECT_EQ(world.notes.size(), answer == Errc::busy ? 1u : 0u);
    world.run(11_min);
    EXPECT_EQ(world.notes.size(), 1u);
  }
}

TEST(Tracker, LateImagesOfAClosedExamSurviveAFailedNoteOrCount) {
  for (const bool is_note_failing : {true, false}) {
    World world = with_images(35_s);
    world.lists[0].exams.clear();
    world.lists[0].records["1.1"].is_finished = true;
    world.run(2_s);
    world.store("1.1", "CORONAL", 30);
    world.answer = is_note_failing ? Errc::busy : Errc::ok;
    world.failure = [&](const PageQuery& query) {
      return !is_note_failing && query.kind == SearchKind::series ? Errc::unreachable : Errc::ok;
    };
    world.run(1_min);
    ASSERT_EQ(world.record("1.1").images, 24u);
    world.answer = Errc::ok;
    world.failure = [](const PageQuery&) { return Errc::ok; };
    world.run(3_min);
    EXPECT_EQ(world.record("1.1").images, 54u) << is_note_failing;
  }
}

TEST(Tracker, OneStudyIsFollowedForTwoExams) {
  World world = with_images(35_s);
  world.lists[0].exams[0].linked = {"1.1"};
  world.notes.clear();
  world.order("A1");
  world.run(10_s);
  EXPECT_EQ(world.notes.size(), 1u) << "the room must see the study again for the second order";
  world.lists[0].exams[1].linked = {"1.1"};
  world.rows.push_back(study("2.1", "B", "P1", "20200101"));
  world.run(11_s);
  ASSERT_EQ(world.notes.size(), 3u);
  EXPECT_NE(world.notes[1].command.exam, world.notes[2].command.exam);
  world.lists[0].exams[0].is_open = false;
  world.store("1.1", "CORONAL", 10);
  world.run(3_s);
  EXPECT_EQ(world.record("1.1").images, 34u);
}

TEST(Tracker, UsesListsOfAccessionNumbersOnlyWhereTheyWork) {
  for (const bool takes_lists : {true, false}) {
    World world;
    world.takes_lists = takes_lists;
    for (int n = 0; n < 200; ++n) world.order("A" + std::to_string(n));
    world.rows = {study("1.1", "B1")};
    world.run(10_s);
    world.rows.push_back(study("9.77", "A77"));
    world.store("9.77", "AXIAL", 24);
    world.run(takes_lists ? 3_s : 20_s);
    EXPECT_EQ(world.record("9.77").images, 24u) << takes_lists;
    const auto lists = std::ranges::count_if(world.targets, [](const std::string& target) {
      return parameter(target, "AccessionNumber").find(',') != std::string::npos;
    });
    EXPECT_EQ(lists > 1, takes_lists);
  }
}

TEST(Tracker, TwoHundredExamsStayUnderTheRateLimitAndNoneIsStarved) {
  World world;
  for (int n = 0; n < 200; ++n) {
    world.order("A" + std::to_string(n)).studies = {"9." + std::to_string(n)};
  }
  world.run(30_s);
  EXPECT_LE(world.targets.size(), 30u * 15 + 4);
  for (const WantedExam& exam : world.lists[0].exams) {
    EXPECT_TRUE(std::ranges::any_of(world.targets, [&](const std::string& target) {
      return parameter(target, "AccessionNumber") == exam.accessions[0];
    }));
  }
  world.rows = {study("9.77", "A77")};
  world.store("9.77", "AXIAL", 24);
  world.run(33_s);
  EXPECT_EQ(world.record("9.77").state, StudyState::quiet);
}

}  // namespace
}  // namespace vigie::imaging
