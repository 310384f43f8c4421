// Corrections of the clock, and exams that stay unfinished.
#include <gtest/gtest.h>

#include <random>

#include "actors/core/room/rules/local_rules.hpp"
#include "messages/types/node/date_range.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

TEST(TimeScale, BothBoundsOfADateAreExact) {
  std::mt19937 random(1);
  const auto below = [&](unsigned n) { return static_cast<std::int64_t>(random() % n); };
  for (int round = 0; round < 300; ++round) {
    TimeScale dates{{below(50)}};
    for (auto n = below(4); n > 0; --n)
      dates.steps.push_back({{300 + below(100)}, {below(100) - 50}});
    const UtcTime when{250 + below(200)};
    FedTime first{1};
    while (dates.utc(first) < when) first = first + 1_ms;
    ASSERT_EQ(dates.first_at(when), first) << round;
    FedTime end{1000};
    while (dates.utc(end - 1_ms) >= when) end = end - 1_ms;
    ASSERT_EQ(end_before(dates, when), end) << round;
  }
}

TEST(ClockStep, ChangesNoExamAndNoEarlierDateAndAppliesOnce) {
  for (const Millis change : {24_h * 400, 24_h * -400}) {
    Night night;
    night.read(p_anne).free();
    const ExamId exam = night.ready("A");
    const Exam before = night.exam(exam);
    night.pass(1_s);
    const ClockCorrection correction{change, night.at, {}};
    ASSERT_EQ(night.node(lyon, correction).code, Errc::ok);
    EXPECT_EQ(night.node(lyon, correction).code, Errc::stale);
    EXPECT_EQ(canonical_bytes(night.exam(exam)), canonical_bytes(before));
    EXPECT_EQ(night.room.next_due(), before.offered_until);
    EXPECT_EQ(night.room.state().utc().value, (night.at + change).value);
    EXPECT_EQ(night.room.state().utc(before.received_at).value, before.received_at.value);
  }
}

TEST(ClockStep, AKeyRotatedAtTheWrongTimeStaysValidAndShiftsAreFollowedAgain) {
  Directory directory = three_centres();
  directory.roster = {{p_anne, bordeaux, begin + 1_h, begin + 8_h}};
  Night night(directory);
  night.pass(24_h * 400);
  const FedTime since = night.at - 1_h;
  const RotateKey rotation{key_of(p_anne), PublicKey{7}, begin + 24_h * 401 + 40_s};
  ASSERT_EQ(night.actor(p_admin, Role::administrator, lyon).say(rotation).code, Errc::ok);
  ASSERT_EQ(night.node(lyon, ClockCorrection{24_h * -400 + 7_ms, since, {}}).code, Errc::ok);
  EXPECT_TRUE(Directory(night.room.directory()).normalise());
  EXPECT_TRUE(night.room.directory().key_with(PublicKey{7})->is_good(night.room.state().utc()));
  EXPECT_EQ(night.room.state().utc(night.room.next_due()), begin + 1_h);
}

TEST(ClockStep, AnExportIsRedatedWithATaskIfItsReportLeftAsFinal) {
  Night night;
  const ExamId id = night.being_read("A", night.read(p_anne));
  night.pass(2_h);
  night.read(p_anne).sign(id, 1);
  Exam exam = night.exam(id);
  for (const ReportVersion sent : {ReportVersion{}, ReportVersion{1}}) {
    exam.local.room = 1;
    exam.local.final_through = sent;
    const std::string record = redated(transfer_bytes({{}, {}, {exam}}), {night.at, 1_h * -1}, {});
    const Exam moved = read_transfer(record).value().exams.at(0);
    EXPECT_EQ(moved.received_at, exam.received_at);
    EXPECT_EQ(moved.reports.at(0).at, night.at - 1_h);
    EXPECT_EQ(has_task(moved, TaskKind::local_conflict), sent.value == 1);
  }
}

TEST(ClockStep, NeitherRuleAppliesAtLevel9) {
  Night night(three_centres(), Level{9});
  const ExamId exam = night.protocolled("A");
  night.wait(24_h * 9);
  EXPECT_FALSE(has_task(night.exam(exam), TaskKind::stale_exam));
  EXPECT_EQ(night.node(lyon, ClockCorrection{1_h, night.at, {}}).code, Errc::bad_value);
}

TEST(StaleExam, ARegulatorIsAskedEveryWeekUntilItMovesOn) {
  Night night;
  const ExamId exam = night.protocolled("A");
  const auto is_asked_after = [&](int days) {
    night.wait(24_h * days);
    return has_task(night.exam(exam), TaskKind::stale_exam);
  };
  EXPECT_FALSE(is_asked_after(6));
  EXPECT_TRUE(is_asked_after(2));
  EXPECT_EQ(night.regulator().say(CloseTask{exam, TaskKind::stale_exam, "due soon"}).code,
            Errc::ok);
  EXPECT_FALSE(is_asked_after(6));
  EXPECT_TRUE(is_asked_after(2));
  night.complete(exam);
  EXPECT_FALSE(is_asked_after(0));
}

TEST(StaleExam, AnUndeliveredReportIsArchivedOnlyOnceTheHospitalWasNotified) {
  Night night;
  const ExamId exam = night.being_read("A", night.read(p_anne));
  ASSERT_EQ(night.read(p_anne).sign(exam, 1).code, Errc::ok);
  for (const bool is_communicated : {false, true}) {
    night.wait(24_h * 8);
    night.head().say(CloseTask{exam, TaskKind::undelivered, "their system is gone"});
    if (is_communicated)
      night.regulator().say(TellResult{exam, "Dr Fictif", "read out, and posted"});
    EXPECT_EQ(night.regulator().say(CloseTask{exam, TaskKind::stale_exam, "seen"}).code, Errc::ok);
    ASSERT_EQ(night.has_exam(exam), !is_communicated);
  }
  EXPECT_FALSE(night.room.state().orders().find(exam)->unread);
}

}  // namespace
}  // namespace vigie::room::test
