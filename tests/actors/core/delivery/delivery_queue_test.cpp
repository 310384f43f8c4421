// What a hospital is sent next, answer by answer, with time as the test says.
#include "actors/core/delivery/delivery_queue.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <variant>

namespace vigie::delivery {
namespace {

constexpr DeliveryTimeouts timeouts{30_s, 5_s, 2_s, 1_s, 10_s, 5_min, 1_min, 5_s};

class CourierTest : public ::testing::Test {
 protected:
  void add(const std::string& id, std::uint64_t exam) {
    act([&](Steps& out) { queue_.add(id, ExamId{exam}, now_, out); });
  }
  void opened() {
    act([&](Steps& out) { queue_.opened(now_, out); });
  }
  void lost() {
    act([&](Steps& out) { queue_.lost("connection lost", now_, out); });
  }
  /// A hospital's answer that names `id`.
  void answered(const std::string& code, const std::string& id, const std::string& error = "102",
                const std::string& ack_text = "dit") {
    const std::string frame = "MSH|^~\\&|H|H|V|V|||ACK|1|P|2.5\rMSA|" + code + "|" + id + "|" +
                              ack_text + "\rERR|||" + error + (code.ends_with('A') ? "|W\r" : "\r");
    const auto ack = hl7::parse_ack(frame, {}, {});
    act([&](Steps& out) { queue_.answered(ack, now_, out); });
  }
  void pass(Millis time) {
    now_ = now_ + time;
    act([&](Steps& out) { queue_.passed(now_, out); });
  }
  void expect_only_hanging_up() {
    EXPECT_EQ(queue_.next_due(), now_ + timeouts.idle_max);
    pass(timeouts.idle_max);
    EXPECT_EQ(done(), "idle");
    EXPECT_FALSE(queue_.next_due());
  }
  /// What the last input made of it, in a line.
  std::string done() const { return done_; }

 private:
  template <class Input>
  void act(Input input) {
    Steps steps;
    input(steps);
    done_.clear();
    for (const Step& step : steps) {
      if (const auto* aside = std::get_if<SetAside>(&step)) aside_ = *aside;
      done_ +=
          (done_.empty() ? "" : ", ") + std::visit([](const auto& s) { return text(s); }, step);
    }
  }
  static std::string text(const Connect&) { return "connect"; }
  static std::string text(const HangUp& s) { return s.is_idle ? "idle" : "hang up"; }
  static std::string text(const Transmit& s) { return "send " + s.id; }
  static std::string text(const Settle& s) {
    if (s.outcome == SendOutcome::withdrawn) return s.id + " withdrawn";
    if (s.outcome == SendOutcome::refused_after_commit)
      return s.id + " needs a new id: " + s.detail;
    const bool delivered = s.outcome == SendOutcome::delivered;
    return s.id + (delivered ? " delivered: " : " failed: ") + s.detail + " [" + s.answer + "]";
  }
  static std::string text(const SetAside& s) { return s.id + " later: " + s.why; }
  static std::string text(const Unreachable& s) { return "unreachable: " + s.why; }

  std::string done_;

 protected:
  DeliveryQueue queue_{timeouts};
  BootTime now_{1'000};
  SetAside aside_;  ///< the last one
};

TEST_F(CourierTest, AMessageThatIsWithdrawnOnItsWayIsNotRetried) {
  add("R1", 1);
  opened();
  EXPECT_FALSE(queue_.withdraw("R1"));
  lost();
  EXPECT_EQ(done(), "R1 later: connection lost, R1 withdrawn");
  EXPECT_FALSE(queue_.next_due());
}

TEST_F(CourierTest, AnUnexplainedRejectionAfterTheCommitAnswerNeedsANewId) {
  add("R1", 1);
  opened();
  answered("CA", "R1");
  answered("AE", "R1", "");
  EXPECT_EQ(done(), "R1 needs a new id: AE dit");
  expect_only_hanging_up();
}

TEST_F(CourierTest, ACommitAnswerThenSilenceIsADelivery) {
  add("R1", 1);
  EXPECT_EQ(done(), "connect");
  opened();
  EXPECT_EQ(done(), "send R1");
  answered("CA", "R1");
  EXPECT_EQ(done(), "");
  EXPECT_EQ(queue_.next_due(), now_ + 5_s);
  pass(4'999_ms);
  EXPECT_EQ(done(), "");
  pass(1_ms);
  EXPECT_EQ(done(), "R1 delivered: CA [CA]");
  expect_only_hanging_up();
}

TEST_F(CourierTest, AnErrorAfterTheCommitAnswerConcernsOnlyItsMessage) {
  add("R1", 1);
  add("R2", 2);
  opened();
  answered("CA", "R1");
  EXPECT_EQ(done(), "send R2");
  pass(4_s);
  answered("AE", "R1");
  EXPECT_EQ(done(), "R1 needs a new id: AE dit");
  answered("AA", "R2");
  EXPECT_EQ(done(), "R2 delivered: AA dit [AA 102]");
}

TEST_F(CourierTest, APreliminaryReportWithoutAnswerDoesNotKeepTheSignedOne) {
  add("P1", 1);
  opened();
  add("R2", 2);
  pass(2_s);
  answered("AA", "R2");
  add("F1", 1);
  EXPECT_EQ(done(), "") << "it may still be answered";
  pass(28_s);
  EXPECT_EQ(done(), "P1 later: no answer in time, P1 failed: no answer in time [none], send F1");
  answered("AA", "F1");
  EXPECT_EQ(done(), "F1 delivered: AA dit [AA 102]");
}

TEST_F(CourierTest, ARefusalUnderAnotherNameIsOfWhatWasCommittedToo) {
  add("R1", 1);
  opened();
  answered("CA", "R1");
  answered("AE", "ITS-OWN");
  EXPECT_EQ(done(), "hang up, connect");
  opened();
  EXPECT_EQ(done(), "send R1");
  answered("AE", "ITS-OWN");
  EXPECT_EQ(done(), "R1 later: AE 102, hang up");
}

TEST_F(CourierTest, AConnectionThatEndsAfterTheCommitAnswerIsSilence) {
  add("R1", 1);
  opened();
  answered("CA", "R1");
  lost();
  EXPECT_EQ(done(), "R1 delivered: CA [CA]");
}

TEST_F(CourierTest, WhereAnswersNameNothingEachReportHasItsOwnConnection) {
  for (const std::string name : {"", "ALWAYS-THIS"}) {
    queue_ = DeliveryQueue(timeouts);
    add("R1", 1);
    add("R2", 2);
    opened();
    answered("AA", name);
    EXPECT_EQ(done(), "hang up, connect");
    opened();
    EXPECT_EQ(done(), "send R1");
    answered("AA", name);
    EXPECT_EQ(done(), "R1 delivered: AA dit [AA 102], hang up, connect");
    opened();
    EXPECT_EQ(done(), "send R2");
    answered("AE", name);
    EXPECT_EQ(done(), "R2 later: AE 102, hang up");
  }
}

TEST_F(CourierTest, ASecondAnswerToTheReportBeforeCountsForNone) {
  add("R1", 1);
  add("R2", 2);
  opened();
  answered("AA", "R1");
  answered("AE", "R1");
  EXPECT_EQ(done(), "");
  answered("AA", "R2");
  EXPECT_EQ(done(), "R2 delivered: AA dit [AA 102]");
}

TEST_F(CourierTest, WhateverAHospitalDoesNotTakeTheNextReportGoesOn) {
  add("R1", 1);
  opened();
  for (const std::uint64_t exam : {2, 3, 4, 5}) add("R" + std::to_string(exam), exam);
  answered("AE", "R1");
  EXPECT_EQ(done(), "R1 later: AE 102, send R2");
  answered("AR", "R2");
  EXPECT_EQ(done(), "R2 later: AR 102, send R3");
  pass(30_s);
  EXPECT_EQ(done(), "R3 later: no answer in time, hang up, connect");
  opened();
  EXPECT_EQ(done(), "send R4");
  lost();
  EXPECT_EQ(done(), "R4 later: connection lost, connect");
  opened();
  EXPECT_EQ(done(), "send R5");
  answered("AA", "R5");
  EXPECT_EQ(done(), "R5 delivered: AA dit [AA 102], send R1");
}

TEST_F(CourierTest, WhereNothingIsAnsweredEachReportArrivesAllTheSame) {
  for (const std::uint64_t exam : {1, 2, 3}) add("R" + std::to_string(exam), exam);
  opened();
  EXPECT_EQ(done(), "send R1");
  pass(1'999_ms);
  EXPECT_EQ(done(), "");
  EXPECT_EQ(queue_.next_due(), now_ + 1_ms);
  pass(1_ms);
  EXPECT_EQ(done(), "send R2");
  pass(2_s);
  EXPECT_EQ(done(), "send R3");
  pass(26_s);
  EXPECT_EQ(done(),
            "R1 later: no answer in time, R2 later: no answer in time, R3 later: no answer in "
            "time, hang up");
}

TEST_F(CourierTest, AReportThatAloneGetsNoAnswerIsTriedAgainBesideTheOthers) {
  for (const std::uint64_t exam : {1, 2, 3}) add("R" + std::to_string(exam), exam);
  opened();
  pass(2_s);
  EXPECT_EQ(done(), "send R2");
  answered("AA", "R2");
  EXPECT_EQ(done(), "R2 delivered: AA dit [AA 102]");
  pass(2_s);
  EXPECT_EQ(done(), "send R3");
  answered("AA", "R3");
  pass(26_s);
  EXPECT_EQ(done(), "R1 later: no answer in time");
  pass(1_s);
  EXPECT_EQ(done(), "send R1");
}

TEST_F(CourierTest, ASlowHospitalGetsNoReportTwice) {
  for (const std::uint64_t exam : {1, 2, 3, 4, 5}) add("R" + std::to_string(exam), exam);
  opened();
  for (int second = 1; second <= 60; ++second) {  // one answer in twelve seconds, in order
    pass(1_s);
    EXPECT_EQ(done().find("later"), std::string::npos) << second << ": " << done();
    if (second % 12 == 0) answered("AA", "R" + std::to_string(second / 12));
  }
  EXPECT_EQ(done(), "R5 delivered: AA dit [AA 102]");
  expect_only_hanging_up();
}

TEST_F(CourierTest, AnAnswerThatComesAfterAllCounts) {
  add("R1", 1);
  add("R2", 2);
  opened();
  pass(2_s);
  answered("AA", "R2");
  pass(28_s);
  EXPECT_EQ(done(), "R1 later: no answer in time");
  answered("AE", "R1");
  EXPECT_EQ(done(), "") << "its retry is already due";
  answered("AA", "R1");
  EXPECT_EQ(done(), "R1 delivered: AA dit [AA 102]");
}

TEST_F(CourierTest, ANewReportDoesNotWaitForOneThatIsTriedAgain) {
  add("R1", 1);
  opened();
  for (int i = 0; i < 12; ++i) {  // by then minutes lie between two tries
    answered("XX", "R1");
    EXPECT_EQ(done(), "R1 later: the reply is not an HL7 acknowledgement, hang up");
    pass(*queue_.next_due() - now_);
    opened();
    EXPECT_EQ(done(), "send R1");
  }
  lost();
  add("R2", 2);
  EXPECT_EQ(done(), "connect");
  opened();
  EXPECT_EQ(done(), "send R2");
}

TEST_F(CourierTest, ACorrectionWaitsForWhatItCorrects) {
  add("R1", 1);
  opened();
  add("R1-corrected", 1);
  answered("AR", "R1");
  EXPECT_EQ(done(), "R1 later: AR 102");
  pass(1_s);
  EXPECT_EQ(done(), "send R1");
  answered("AA", "R1");
  EXPECT_EQ(done(), "R1 delivered: AA dit [AA 102], send R1-corrected");
}

TEST_F(CourierTest, AHospitalThatIsDownIsTriedEveryTenSecondsHoweverLong) {
  add("R1", 1);
  lost();
  EXPECT_EQ(done(), "unreachable: connection lost");
  for (const Millis wait : {1_s, 2_s, 4_s, 8_s, 10_s, 10_s, 10_s, 10_s, 10_s, 10_s}) {
    EXPECT_EQ(*queue_.next_due() - now_, wait);
    pass(wait - 1_ms);
    EXPECT_EQ(done(), "");
    pass(1_ms);
    EXPECT_EQ(done(), "connect");
    lost();
    EXPECT_EQ(done(), "");
  }
}

TEST_F(CourierTest, OnlyWhatIsNotOnItsWayIsTakenBack) {
  add("R1", 1);
  add("R2", 2);
  opened();
  EXPECT_FALSE(queue_.withdraw("R1"));
  EXPECT_TRUE(queue_.withdraw("R2"));
  EXPECT_FALSE(queue_.withdraw("R2"));
  answered("AA", "R1");
  EXPECT_EQ(done(), "R1 delivered: AA dit [AA 102]");
}

TEST_F(CourierTest, EveryRejectionIsRetriedUntilTheMessageIsAcknowledged) {
  for (const std::string code : {"AE", "AR", "CE", "CR"}) {
    for (const char* error : {"", "101", "207"}) {
      queue_ = DeliveryQueue(timeouts);
      add("R1", 1);
      opened();
      for (int count = 1; count < 320; ++count) {  // more than a day
        answered(code, "R1", error, "Patient inconnu");
        ASSERT_TRUE(queue_.next_due()) << code << error;
        ASSERT_EQ(aside_.is_fault, count >= tries_before_fault);
        const BootTime rejected_at = now_;
        pass(*queue_.next_due() - now_);
        if (count > 3) {  // a long wait leaves the listener to other centres
          ASSERT_EQ(done(), "idle");
          pass(*queue_.next_due() - now_);
          ASSERT_EQ(done(), "connect");
          opened();
        }
        const Millis wait = now_ - rejected_at;
        ASSERT_GE(wait, std::min(1_s * count, 10_s)) << "it backs off";
        ASSERT_LE(wait, timeouts.backoff_max);
        ASSERT_EQ(done(), "send R1");
      }
      EXPECT_EQ(aside_.rejection, code + " Patient inconnu");
      answered("AA", "R1");
      EXPECT_EQ(done(), "R1 delivered: AA dit [AA 102]");
    }
  }
}

TEST_F(CourierTest, ACorrectionReplacesAReportThatStaysRejected) {
  add("R1", 1);
  opened();
  add("R2", 1);
  for (int i = 1; i < tries_before_fault; ++i) {
    answered("AE", "R1", "207");
    pass(*queue_.next_due() - now_);
    EXPECT_EQ(done(), "send R1");
  }
  answered("AE", "R1", "207");
  EXPECT_EQ(done(), "R1 later: AE 207, R1 failed: AE dit [superseded], send R2");
}

TEST_F(CourierTest, ALockedRecordAfterTheCommitAnswerIsRetriedUnderTheSameId) {
  add("R1", 1);
  opened();
  answered("CA", "R1");
  answered("AE", "R1", "206");
  pass(1_s);
  EXPECT_EQ(done(), "send R1");
}

TEST_F(CourierTest, AnAcknowledgementWithAnErrorIsNotRetried) {
  add("R1", 1);
  opened();
  answered("AA", "R1", "204|E");
  EXPECT_TRUE(done().starts_with("R1 failed: AA")) << done();
  expect_only_hanging_up();
}

TEST_F(CourierTest, ATimeoutIsAFaultAtOnceAndALostConnectionIsNot) {
  add("R1", 1);
  opened();
  lost();
  EXPECT_FALSE(aside_.is_fault);
  pass(1_s);
  opened();
  pass(30_s);
  EXPECT_TRUE(aside_.is_fault);
  EXPECT_EQ(aside_.rejection, "");
}

TEST_F(CourierTest, ACentreWithoutAQuorumDoesNotKeepTheListener) {
  add("R1", 1);
  opened();
  pass(timeouts.idle_max);
  EXPECT_EQ(done(), "");
  Steps steps;
  queue_.not_sent("R1", now_, steps);
  EXPECT_EQ(queue_.next_due(), now_);
  pass(0_s);
  EXPECT_EQ(done(), "idle");
  pass(timeouts.backoff_min);
  EXPECT_EQ(done(), "connect");
}

TEST_F(CourierTest, AFailedReadBarrierIsNoFaultOfTheHospitalAndAddsNoBackoff) {
  add("R1", 1);
  opened();
  for (int i = 0; i < 10; ++i) {
    Steps steps;
    queue_.not_sent("R1", now_, steps);
    EXPECT_TRUE(steps.empty());
    pass(timeouts.backoff_min);
    EXPECT_EQ(done(), "send R1");
  }
  answered("AE", "R1");
  EXPECT_FALSE(aside_.is_fault);
}

}  // namespace
}  // namespace vigie::delivery
