// What the queries show of a local room and of imported exams.
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/incidents.hpp"
#include "actors/core/views/queries.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::views {
namespace {

struct LocalRoomViews : ::testing::Test, room::test::TwoRooms {
  static View view_of(const room::test::Night& night) {
    return {night.room.state(), night.room.directory(), night.at};
  }
  std::string number(ExamId id) const { return exam_number(shared.room.directory(), id); }
};

TEST_F(LocalRoomViews, AJoinedExamIsFoundByItsLocalNumber) {
  const ExamId exam = shared.ready("A1");
  open();
  const ExamId there = copy(exam);
  EXPECT_EQ(to_json(exam_row(view_of(local()), local().exam(there)))["shared_exam"], number(exam));
  hand_over(there);
  const Exam* found = find_named(view_of(shared), number(there), {});
  ASSERT_NE(found, nullptr);
  EXPECT_EQ(found->id, exam);
  EXPECT_EQ(to_json(exam_row(view_of(shared), *found))["local_exam"], number(there));
}

TEST_F(LocalRoomViews, OnlyADutyHeadWhoSeesThePatientLearnsWhoCanReadTheExam) {
  const ExamId exam = shared.ready("A1");
  open();
  const ExamId there = copy(exam);
  const auto readers = [&](PersonId person, Disclosure disclosure) {
    Viewer viewer;
    viewer.person = person;
    return exam_detail(view_of(local()), local().exam(there), viewer, disclosure)
        .assignable_readers;
  };
  EXPECT_TRUE(readers(room::test::p_head, Disclosure::clinical));
  EXPECT_FALSE(readers(room::test::p_head, Disclosure::tracking));
  EXPECT_FALSE(readers(room::test::p_support, Disclosure::tracking));
  EXPECT_FALSE(readers(room::test::p_requester, Disclosure::clinical));
}

TEST_F(LocalRoomViews, ARowWarnsFromAChangeOfTheOrderUntilAVersionThatKnowsIt) {
  Exam exam = shared.exam(hand_over(order_and_read(open().request("A1"), 1)));
  for (Report& report : exam.reports) report.basis = {};  // as below level 13
  const auto warns = [&] {
    return to_json(exam_row(view_of(shared), exam)).contains("outdated_report");
  };
  LogIndex index = exam.timeline.back().index;
  const auto add_event = [&](EventKind kind) {
    TimelineItem& item = exam.timeline.emplace_back();
    item.event = static_cast<std::uint8_t>(kind);
    item.index.value = ++index.value;
  };
  const auto add_report = [&](ReportKind kind, std::uint16_t version) {
    Report& report = exam.reports.emplace_back();
    report.kind = kind;
    report.version.value = version;
    report.index.value = ++index.value;
  };
  EXPECT_FALSE(warns());
  add_event(EventKind::procedure_changed);
  EXPECT_TRUE(warns());
  add_event(EventKind::change_acked);
  add_report(ReportKind::late, 0);
  EXPECT_TRUE(warns());
  add_report(ReportKind::correction, 2);
  EXPECT_FALSE(warns());
}

TEST_F(LocalRoomViews, AReportIsPreliminaryUntilItsFinalArrivesAndForGoodIfItIsLate) {
  room::test::Actor& lea = shared.read(room::test::p_lea);
  const ExamId twice = shared.being_read("A1", lea);
  lea.away();
  const ExamId once = shared.ready("A2");
  open();
  const ExamId first = read(copy(twice), 1), second = read(copy(once), 2);
  const auto report = [](const room::test::Night& night, ExamId exam) {
    return to_json(exam_detail(view_of(night), night.exam(exam)))["reports"].back();
  };
  EXPECT_EQ(report(local(), first)["sent_as"], "preliminary");
  EXPECT_FALSE(report(local(), order_and_read(local().request("A3"), 3)).contains("sent_as"));
  shared.node(room::test::marseille, room::claim_command(room::claims_of(local().room.state())));
  EXPECT_EQ(to_json(exam_row(view_of(shared), shared.exam(once)))["flags"].back(),
            "claimed_locally");

  lea.sign(twice, 4);
  hand_over(first);
  hand_over(second);
  EXPECT_EQ(report(shared, once)["sent_as"], "preliminary");
  EXPECT_EQ(report(shared, once)["replaced"], false);
  for (const ExamId exam : {once, twice}) shared.acknowledge(exam);
  EXPECT_FALSE(report(shared, once).contains("sent_as"));
  EXPECT_EQ(report(shared, twice)["sent_as"], "preliminary");
  EXPECT_EQ(report(shared, twice)["replaced"], true);
}

TEST_F(LocalRoomViews, AMovedExamIsAnIncidentUntilItIsRemoved) {
  const ExamId exam = open().ready("A1");
  EXPECT_TRUE(to_json(incidents(view_of(local())))["moved"].empty());
  move(exam);
  EXPECT_EQ(to_json(incidents(view_of(local())))["moved"].at(0)["exam"], number(exam));
  hand_over(exam);
  EXPECT_TRUE(to_json(incidents(view_of(local())))["moved"].empty());
}

}  // namespace
}  // namespace vigie::views
