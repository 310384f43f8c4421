// The command with which `vigie recover` moves the exam numbers past those that may be lost.
#include "messages/types/exam_number.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

TEST(SkipExamNumbers, MovesEveryCentreForwardAndNeverBack) {
  Night night;
  const ExamId before = night.submit("A1");
  ASSERT_EQ(night.node(lyon, SkipExamNumbers{5000}).code, Errc::ok);
  EXPECT_EQ(night.submit("A2"), make_exam_id(marseille, 5001));
  EXPECT_EQ(night.submit(lyon, night.request("A3"), "M3").exam, make_exam_id(lyon, 5001))
      << "a centre that had issued no number yet";
  ASSERT_EQ(night.node(lyon, SkipExamNumbers{10}).code, Errc::ok);
  EXPECT_EQ(night.submit("A4"), make_exam_id(marseille, 5002));
  EXPECT_EQ(night.submit("A1"), before) << "a known order keeps its exam";
}

TEST(SkipExamNumbers, CoversCentresThatAreNotInTheDirectoryYet) {
  Night night;
  ASSERT_EQ(night.node(lyon, SkipExamNumbers{5000}).code, Errc::ok);
  const auto& counters = night.room.state().scalars().doors;
  const auto last = std::ranges::find(counters, SiteId{64}, &DoorCounter::door);
  ASSERT_NE(last, counters.end());
  EXPECT_EQ(last->last, 5000u);
}

TEST(SkipExamNumbers, IsRefusedBeyondItsLimitAndBelowLevelNine) {
  EXPECT_EQ(Night().node(lyon, SkipExamNumbers{skipped_sequence_max + 1}).code, Errc::bad_value);
  Night older(three_centres(), Level{8});
  EXPECT_EQ(older.node(lyon, SkipExamNumbers{5000}).code, Errc::unknown_command);
  EXPECT_EQ(older.submit("A1"), make_exam_id(marseille, 1));
}

}  // namespace
}  // namespace vigie::room::test
