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
  EXPECT_EQ(exam_row(view_of(local()), local().exam(there))["shared_exam"], number(exam));
  hand_over(there);
  const Exam* found = find_named(view_of(shared), number(there), {});
  ASSERT_NE(found, nullptr);
  EXPECT_EQ(found->id, exam);
  EXPECT_EQ(exam_row(view_of(shared), *found)["local_exam"], number(there));
}

TEST_F(LocalRoomViews, AMovedExamIsAnIncidentUntilItIsRemoved) {
  const ExamId exam = open().ready("A1");
  EXPECT_TRUE(incidents(view_of(local()))["moved"].empty());
  move(exam);
  EXPECT_EQ(incidents(view_of(local()))["moved"].at(0)["exam"], number(exam));
  hand_over(exam);
  EXPECT_TRUE(incidents(view_of(local()))["moved"].empty());
}

}  // namespace
}  // namespace vigie::views
