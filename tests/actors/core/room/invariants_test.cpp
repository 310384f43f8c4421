// The invariants accept the states that the rules create on purpose.
#include "actors/core/room/invariants.hpp"

#include <gtest/gtest.h>

#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

class Invariants : public ::testing::Test {
 protected:
  ExamId announce_ultrasound() {
    Request request = night.request("US1");
    request.modality = Modality::us;
    request.flags = ExamFlag::announced;
    return night.submit(marseille, request, "M1").exam;
  }
  ExamId call(const std::string& number) {
    Request request = night.request(number);
    request.key.authority = "phone";
    request.modality = Modality::unknown;
    request.flags = ExamFlag::phoned;
    return night.regulator().say(Submit{{request}, number}).exam;
  }
  void expect_sound(ExamId exam, ExamState state) {
    EXPECT_EQ(night.state(exam), state);
    EXPECT_EQ(violations(night.room), std::vector<std::string>{});
  }

  Night night;
};

TEST_F(Invariants, AnAnnouncedUltrasoundIsHeldAndExpires) {
  const ExamId exam = announce_ultrasound();
  expect_sound(exam, ExamState::held);
  night.wait(12_h);
  expect_sound(exam, ExamState::cancelled);
}

TEST_F(Invariants, AnAnnouncedUltrasoundIsNeitherJoinedNorResumedIntoTheWaitingRoom) {
  const ExamId exam = announce_ultrasound(), phoned = call("T1");
  EXPECT_EQ(night.regulator().say(LinkOrder{phoned, {}, exam}).code, Errc::modality_excluded);
  night.regulator().say(Resume{exam});
  expect_sound(exam, ExamState::refused);
}

TEST_F(Invariants, ACallIsLinkedToAnotherCallAndThenToItsWrittenOrder) {
  const ExamId first = call("T1"), second = call("T2");
  const OrderKey key = night.exam(second).request.key;
  ASSERT_EQ(night.regulator().say(LinkOrder{first, key}).code, Errc::ok);
  ASSERT_EQ(night.regulator().say(LinkOrder{first, night.request("W1").key}).code, Errc::ok);
  ASSERT_EQ(night.room.state().order_of(order_hash(key)), nullptr);
  expect_sound(second, ExamState::cancelled);
}

}  // namespace
}  // namespace vigie::room::test
