// D19: stored patient keys depend on the federation's secret, and patients stay who they are.
#include "actors/core/room/state/patient_keys.hpp"

#include <set>

#include "actors/core/room/exam_lookup.hpp"
#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {
namespace {

constexpr Bits128 a_secret{0x0706050403020100, 0x0f0e0d0c0b0a0908};
constexpr PatientKey one_patient{1, 2}, another_patient{1, 3};

struct SecretPatientKeys : ::testing::Test {
  SecretPatientKeys() {
    night.room = Room();
    EXPECT_EQ(night.node(lyon, ApplyDirectory{with_privacy(), false, a_secret}).code, Errc::ok);
  }
  Request order(const std::string& number, const PatientKey& patient) {
    Request request = night.request(number);
    request.patient_key = patient;
    return request;
  }

  Night night;
};

TEST_F(SecretPatientKeys, AreStoredUnderTheSecretAndLookedUpInTheirPublicForm) {
  const ExamId exam = night.submit(marseille, order("A1", one_patient), "M1").exam;
  night.submit(marseille, order("A2", another_patient), "M2");
  const PatientKey stored = night.exam(exam).request.patient_key;
  EXPECT_NE(stored, one_patient);
  const auto loaded = through_snapshot(night.room);
  ASSERT_TRUE(loaded) << loaded.error().what;
  const auto found = look_up(loaded->state(), {{{}, one_patient}}).at(0);
  ASSERT_EQ(found.size(), 1u);
  EXPECT_EQ(found[0].id, exam);
  EXPECT_EQ(found[0].request.patient_key, one_patient);
  EXPECT_EQ(night.node(marseille, Amend{found[0].request, "M3"}).code, Errc::ok);
  EXPECT_EQ(night.exam(exam).request.patient_key, stored) << "it is not converted twice";
}

TEST_F(SecretPatientKeys, AClientAndAFeedNameTheSamePatientAndNoOther) {
  const Request first = order("A1", one_patient);
  const ExamId exam = night.requester().say(Submit{{first}, "M1"}).exam;
  const Answer again = night.submit(marseille, first, "M1");
  EXPECT_TRUE(again.duplicate);
  EXPECT_EQ(again.exam, exam);
  EXPECT_EQ(night.submit(marseille, order("A1", another_patient), "M2").code, Errc::other_patient);
  EXPECT_EQ(night.node(marseille, Cancel{{{}, first.key, another_patient}, "x"}).code,
            Errc::unknown_key_order);
  EXPECT_EQ(night.node(marseille, Cancel{{{}, first.key, one_patient}, "x"}).code, Errc::ok);
}

TEST_F(SecretPatientKeys, OnlyTheFirstDirectorySetsTheSecret) {
  Directory d = with_privacy();
  d.version = 2;
  ASSERT_EQ(night.node(lyon, ApplyDirectory{d, false, {1, 1}}).code, Errc::ok);
  EXPECT_EQ(night.room.state().patient_secret(), a_secret);
  Night upgraded;
  ASSERT_EQ(upgraded.node(lyon, ApplyDirectory{d, false, a_secret}).code, Errc::ok);
  EXPECT_EQ(stored_patient_key(upgraded.room.state(), one_patient), one_patient);
}

TEST(PatientKeyPermutation, IsReversibleAndDiffersBetweenFederations) {
  State state, other;
  state.set_patient_secret(a_secret);
  other.set_patient_secret({a_secret.high, a_secret.low + 1});
  EXPECT_NE(state.digest(), other.digest());
  EXPECT_FALSE(stored_patient_key(state, {}));
  std::set<std::uint64_t> halves;
  for (std::uint64_t n = 1; n <= 100; ++n) {
    const PatientKey key{n % 2, n}, stored = stored_patient_key(state, key);
    EXPECT_EQ(public_patient_key(state, stored), key);
    EXPECT_NE(stored_patient_key(other, key), stored);
    halves.insert({stored.high, stored.low});
  }
  EXPECT_EQ(halves.size(), 200u);
}

}  // namespace
}  // namespace vigie::room::test
