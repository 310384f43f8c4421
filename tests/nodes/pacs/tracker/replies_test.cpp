// The Tracker against a PACS that lacks lists or counts, or that fails some searches.
#include <gtest/gtest.h>

#include <string>

#include "nodes/pacs/tracker/survey.hpp"
#include "tests/nodes/pacs/world.hpp"

namespace vigie::imaging {
namespace {

/// Exams A0, A1... with the studies 9.0, 9.1...
World with_exams(int count, bool are_ready = false) {
  World world;
  for (int n = 0; n < count; ++n) {
    const std::string number = std::to_string(n), uid = "9." + number;
    WantedExam& exam = world.order("A" + number);
    world.rows.push_back(study(uid, "A" + number, "P" + number));
    world.store(uid, "AXIAL", 24);
    if (!are_ready) continue;
    exam.studies = exam.linked = {uid};
    world.lists[0].records[uid] = {StudyState::quiet, 24};
  }
  return world;
}

bool is_quiet(const World& world, const std::string& uid) {
  return world.record(uid).state == StudyState::quiet;
}

TEST(Fallback, SimultaneousExamsCompleteWhateverThePacsDoesWithLists) {
  for (const int fault : {1, 2, 400, 500}) {
    World world = with_exams(4);
    world.uids_max = fault;
    world.failure = [&](const PageQuery& query) {
      const bool is_list = query.kind <= SearchKind::accessions && query.values.size() > 1;
      return !is_list || fault < 400 ? Errc::ok
             : fault == 400          ? Errc::bad_value
                                     : Errc::unreachable;
    };
    world.run(40_s);
    for (const StudyRow& row : world.rows) EXPECT_TRUE(is_quiet(world, row.uid)) << fault;
    EXPECT_EQ(world.tracker.failing_for(SearchKind::studies, world.now), 0_ms);
  }
}

TEST(Fallback, ExamsCompleteIfOnlyListsLongerThanTheProbeFail) {
  World world = with_exams(8);
  world.failure = [](const PageQuery& query) {
    return query.kind == SearchKind::studies && query.values.size() > 3 ? Errc::unreachable
                                                                        : Errc::ok;
  };
  world.run(90_s);
  for (const StudyRow& row : world.rows) EXPECT_TRUE(is_quiet(world, row.uid));
}

TEST(Fallback, FailedSeriesSearchesDoNotUseUpTheTriesForInstances) {
  World world = with_exams(1);
  world.frames = 10;
  int series = 0, instances = 0;
  world.failure = [&](const PageQuery& query) {
    const bool fails = (query.kind == SearchKind::series && ++series <= 2) ||
                       (query.kind == SearchKind::instances && ++instances == 1);
    return fails ? Errc::unreachable : Errc::ok;
  };
  world.run(60_s);
  EXPECT_EQ(world.record("9.0").images, 240u);
}

TEST(Fallback, MonitoringThatTheRoomHasAsImagesCompletesNothing) {
  World world = with_exams(1, true);
  world.series["9.0"]["AXIAL"].description = "Monitoring";
  world.lists[0].records["9.0"] = {StudyState::growing, 24};
  world.run(40_s);
  EXPECT_EQ(world.record("9.0").images, 0u);
}

TEST(Fallback, OneFailingStudyIsMeasuredAndDelaysNoOther) {
  for (const auto kind : {SearchKind::studies, SearchKind::series, SearchKind::instances}) {
    World world = with_exams(3);
    world.has_series_counts = false;
    bool is_broken = true;
    world.failure = [&](const PageQuery& query) {
      const bool fails =
          is_broken && query.kind == kind && std::ranges::count(query.values, "9.1") > 0;
      return fails ? Errc::unreachable : Errc::ok;
    };
    world.run(70_s);
    EXPECT_TRUE(is_quiet(world, "9.0") && is_quiet(world, "9.2"));
    EXPECT_EQ(world.record("9.1").state == StudyState::growing, kind != SearchKind::studies);
    EXPECT_GT(world.tracker.failing_for(kind, world.now), 60_s);
    EXPECT_EQ(world.tracker.failing_for(SearchKind::accessions, world.now), 0_ms);
    is_broken = false;
    world.run(36_s);
    EXPECT_EQ(world.tracker.failing_for(kind, world.now), 0_ms);
    EXPECT_TRUE(is_quiet(world, "9.1"));
  }
}

TEST(Fallback, ASeriesIsJudgedByItsRowIfItsInstancesCannotBeListed) {
  World world = with_exams(1);
  world.failure = [](const PageQuery& query) {
    return query.kind == SearchKind::instances ? Errc::bad_value : Errc::ok;
  };
  world.run(36_s);
  EXPECT_TRUE(is_quiet(world, "9.0"));
  EXPECT_EQ(world.tracker.failing_for(SearchKind::instances, world.now), 0_ms);
}

TEST(Fallback, AFailingPatientSearchIsMeasuredOnlyIfTheSweepCannotReplaceIt) {
  for (const bool has_sweep : {true, false}) {
    World world;
    world.order("").patient_numbers = {"P1"};
    world.failure = [&](const PageQuery& query) {
      return has_sweep && query.kind == SearchKind::dates ? Errc::ok : Errc::bad_value;
    };
    world.run(10_s);
    EXPECT_EQ(world.tracker.failing_for(SearchKind::patient, world.now) == 0_ms, has_sweep);
  }
}

TEST(Fallback, ThrottlingDoesNotRestartTheQuietTime) {
  World world = with_exams(1);
  int requests = 0;
  world.failure = [&](const PageQuery&) { return ++requests % 5 == 0 ? Errc::busy : Errc::ok; };
  world.run(34_s);
  EXPECT_TRUE(is_quiet(world, "9.0"));
}

TEST(Fallback, TheInstitutionComesFromTheSeries) {
  Policy policy;
  policy.hospitals = {
      {.name = "gap", .issuers = {}, .institutions = {"Gap"}, .unrequested_from = {}},
      {.name = "pau", .issuers = {}, .institutions = {"Pau"}, .unrequested_from = {}}};
  World world(policy);
  world.order("A1").linked = {"1.1"};
  world.rows = {study("1.1", "A1"), study("1.2", "A1"), study("2.1", "B", "P1", "20200101"),
                study("2.2", "C", "P1", "20200101")};
  const auto store = [&](const char* uid, const char* kind, const char* institution) {
    world.store(uid, kind, 24);
    world.series[uid][kind].institution = institution;
  };
  store("1.1", "AI", "Engine");
  for (const char* uid : {"1.1", "1.2", "2.1"}) store(uid, "AXIAL", "Gap");
  for (const char* uid : {"1.2", "2.2"}) store(uid, "CORONAL", "Pau");
  world.run(65_s);
  std::string noted;
  for (const StudyNote& note : world.notes) {
    if (note.command.study != "1.2") noted += note.command.study + ' ';
  }
  EXPECT_EQ(noted, "1.1 2.1 1.1 ");
  EXPECT_TRUE(world.record("1.2").lacks_hospital) << "it names two hospitals";
  EXPECT_TRUE(world.lists[1].records.empty());
}

TEST(Fallback, WithoutCountsAnImageBetweenTwoListingsDelaysQuiet) {
  World world = with_exams(1);
  world.has_study_counts = world.has_series_counts = false;
  world.lists[0].exams[0].is_hurried = true;
  world.store("9.0", "AXIAL", 4000);
  world.run(9_s);
  world.store("9.0", "AXIAL", 4001);
  while (!is_quiet(world, "9.0") && world.targets.size() < 1000) world.run(1_s);
  EXPECT_TRUE(is_quiet(world, "9.0"));
  EXPECT_EQ(world.record("9.0").images, 4001u);
}

TEST(Load, ThreeThousandImagesAmongAHundredOpenExams) {
  for (const bool is_capable : {true, false}) {
    World world = with_exams(100, true);
    world.has_study_counts = world.has_series_counts = world.takes_lists = is_capable;
    world.uids_max = is_capable ? 25 : 1;
    world.run(40_s);
    world.order("BIG");
    world.rows.push_back(study("1.1", "BIG", "Q"));
    world.targets.clear();
    world.instance_rows = 0;
    for (std::uint32_t images = 100; images <= 3000; images += 100) {
      world.store("1.1", "AXIAL", images);
      world.run(1_s);
    }
    world.run(28_s);
    EXPECT_FALSE(is_quiet(world, "1.1"));
    world.run(is_capable ? 5_s : 22_s);
    EXPECT_TRUE(is_quiet(world, "1.1")) << is_capable;
    EXPECT_EQ(world.record("1.1").images, 3000u);
    EXPECT_LE(world.targets.size(), (is_capable ? 63u : 80u) * 15 + 4);
    EXPECT_LE(world.instance_rows, is_capable ? 300u : 80u * 350);
  }
}

TEST(Cap, ACutSeriesIsQuietOnlyIfThePacsCountsIt) {
  for (const bool is_announced : {true, false}) {
    for (const int counts : {0, 1, 2}) {
      World world = with_exams(1);
      world.cap = 100;
      world.announces_cap = is_announced;
      world.ignores_offset = true;
      world.has_study_counts = counts == 1;
      world.has_series_counts = counts == 2;
      world.store("9.0", "AXIAL", 300);
      world.run(50_s);
      EXPECT_EQ(is_quiet(world, "9.0"), counts > 0);
      EXPECT_EQ(world.record("9.0").images, counts > 0 ? 300u : 100u);
    }
  }
}

TEST(Cap, AHundredUncountedImagesAreCompleteOnlyAfterALongerList) {
  World world = with_exams(1);
  world.has_study_counts = world.has_series_counts = false;
  world.store("9.0", "AXIAL", 100);
  world.run(50_s);
  EXPECT_FALSE(is_quiet(world, "9.0"));
  world.store("9.0", "CORONAL", 130);
  world.run(70_s);
  EXPECT_TRUE(is_quiet(world, "9.0"));
  EXPECT_EQ(world.tracker.result_cap(), 0u);
}

TEST(Cap, AStudyThatTheSweepLacksProvesItAndIsNotGone) {
  World world = with_exams(9, true);
  world.cap = 7;
  world.run(130_s);
  EXPECT_EQ(world.tracker.result_cap(), 7u);
  EXPECT_TRUE(world.tracker.is_sweep_cut());
  for (const StudyNote& note : world.notes) EXPECT_NE(note.command.state, StudyState::gone);
  const auto found = survey(two_hospitals(), {SearchKind::accessions, {"A8"}},
                            [&](const PageQuery& query) { return world.page_for(query); });
  EXPECT_EQ(found->capabilities->cap.rows(), 7u);
  world.cap = SIZE_MAX;
  world.run(1_min);
  EXPECT_EQ(world.tracker.result_cap(), 0u);
}

TEST(Cap, LateImagesOfAClosedExamNeedNoSweep) {
  World world = with_exams(3);
  world.lists[0].exams.clear();
  world.cap = 2;
  world.announces_cap = true;
  world.lists[0].records["9.2"] = {StudyState::quiet, 24, true};
  world.run(10_s);
  world.store("9.2", "CORONAL", 10);
  world.run(1_min);
  EXPECT_EQ(world.record("9.2").images, 34u);
}

TEST(Load, AnotherHospitalsStudiesWithEqualNumbersDelayNoTransfer) {
  Policy policy = two_hospitals();
  policy.sweep = 1_s;
  World world = with_exams(30);
  world.tracker = Tracker(policy);
  for (StudyRow& row : world.rows) row.issuer = row.uid == "9.9" ? "GAP" : "DAX";
  world.run(50_s);
  EXPECT_TRUE(is_quiet(world, "9.9"));
}

TEST(Load, AHundredWaitingPatientsDelayNoTransfer) {
  World world = with_exams(1);
  world.takes_lists = false;
  for (int n = 1; n <= 100; ++n)
    world.order("B" + std::to_string(n)).patient_numbers = {"Q" + std::to_string(n)};
  world.run(10_s);
  world.store("9.0", "AXIAL", 48);
  world.rows.push_back(study("1.1", "", "Q1"));
  world.store("1.1", "AXIAL", 24);
  world.run(20_s);
  EXPECT_EQ(world.record("1.1").images, 24u);
  world.run(13_s);
  EXPECT_TRUE(is_quiet(world, "9.0"));
  EXPECT_LE(world.targets.size(), 43u * 15 + 4);
}

TEST(Survey, ShowsAnUnknownSenderAfterManyKnownOnes) {
  World world = with_exams(20);
  world.rows.back().issuer = "DAX";
  const Survey found = *survey(two_hospitals(), {SearchKind::dates, {"20261225", "20261227"}},
                               [&](const PageQuery& query) { return world.page_for(query); });
  ASSERT_EQ(found.studies.size(), 9u);
  EXPECT_FALSE(found.studies.back().hospital);
}

TEST(Survey, ReportsWhatThePacsLacks) {
  for (const bool has : {true, false}) {
    World world = with_exams(2);
    world.has_study_counts = world.has_series_counts = world.takes_lists = has;
    world.uids_max = has ? 25 : 1;
    const Survey found = *survey(two_hospitals(), {SearchKind::accessions, {"A1"}},
                                 [&](const PageQuery& query) { return world.page_for(query); });
    ASSERT_EQ(found.studies.size(), 1u);
    EXPECT_EQ(found.studies[0].images, 24u);
    const Capabilities& c = *found.capabilities;
    for (const bool one :
         {c.has_uid_lists, c.has_accession_lists, c.has_study_counts, c.has_series_counts})
      EXPECT_EQ(one, has);
    EXPECT_TRUE(c.has_patient_search && c.has_instance_search && c.has_image_types);
  }
}

}  // namespace
}  // namespace vigie::imaging
