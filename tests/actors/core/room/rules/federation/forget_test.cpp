// T32, I21: the room's part of erasure.
#include "actors/core/room/state/blank.hpp"
#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {
namespace {

struct Forgetting : ::testing::Test {
  ArchivedExam close(const std::string& number) {
    const ExamId exam = night.being_read(number, night.read(p_anne));
    EXPECT_EQ(night.read(p_anne).sign(exam, 70 + exam.value).code, Errc::ok);
    EXPECT_EQ(night.acknowledge(exam).code, Errc::ok);
    night.wait(13_h);
    EXPECT_FALSE(night.has_exam(exam));
    return night.archive.back();
  }
  Answer erase(std::vector<ExamId> exams, EstablishmentId hospital = {}, LogIndex as_of = {}) {
    return auditor().say(Forget{{}, 0, std::move(exams), hospital, as_of, "request 12"});
  }
  Answer expire(LogIndex through) { return night.node(lyon, Forget{through, 90}); }
  Errc reopen(const ArchivedExam& closed) {
    return night.head().say(Reopen{closed.exam, "addendum", closed.bytes}).code;
  }
  void park(ExamId exam, std::uint64_t report) {
    EXPECT_EQ(night.read(p_bruno).sign(exam, report, {}).code, Errc::unknown_exam);
  }
  bool is_parked(std::uint64_t report) { return night.room.state().parked().find({report}); }
  bool covers(const ArchivedExam& closed) {
    return is_covered(forgotten(), closed.index, closed.exam, closed.bytes);
  }
  Actor& auditor() { return night.actor(p_auditor, Role::auditor, lyon); }
  const Forgotten& forgotten() { return night.room.state().forgotten(); }

  Night night{with_privacy()};
};

TEST_F(Forgetting, CoversTheListedExamAloneWhichCannotBeReopenedOrResent) {
  const ArchivedExam first = close("A1"), second = close("A2");
  const Answer answer = erase({first.exam});
  ASSERT_EQ(answer.code, Errc::ok);
  EXPECT_EQ(forgotten().changed, answer.index);
  EXPECT_TRUE(covers(first));
  EXPECT_FALSE(covers(second));
  EXPECT_EQ(reopen({first.exam, first.index, blank_of(first.bytes)}), Errc::erased);
  EXPECT_EQ(forgotten().changed, answer.index) << "a blank puts nothing into the log";
  EXPECT_EQ(night.head().say(ResendReport{first.exam, {}, "lost", first.bytes}).code, Errc::erased);
  EXPECT_EQ(forgotten().changed, night.room.applied()) << "the record is in the log again";
  EXPECT_EQ(reopen(first), Errc::erased);
  EXPECT_EQ(reopen(second), Errc::ok);
}

TEST_F(Forgetting, ARepeatedOrderDoesNotCreateTheExamAgain) {
  const ArchivedExam closed = close("A1");
  ASSERT_EQ(erase({closed.exam}).code, Errc::ok);
  EXPECT_EQ(night.submit("A1"), closed.exam);
  EXPECT_FALSE(night.has_exam(closed.exam));
}

TEST_F(Forgetting, IsRefusedAsAWholeIfOneExamIsOpenUnknownOrClosedAgain) {
  const ArchivedExam closed = close("A1");
  const ExamId open = night.submit("A2");
  const Answer refused = erase({closed.exam, open});
  EXPECT_EQ(refused.code, Errc::wrong_state);
  EXPECT_EQ(refused.exam, open);
  EXPECT_EQ(erase({closed.exam, next(open)}).code, Errc::unknown_exam);
  EXPECT_EQ(erase({closed.exam}, {}, previous(closed.index)).code, Errc::stale);
  EXPECT_EQ(erase({closed.exam}, timone).code, Errc::wrong_state);
  EXPECT_EQ(erase({closed.exam}, {999}).code, Errc::unknown_establishment);
  EXPECT_EQ(erase({}).code, Errc::bad_value);
  EXPECT_EQ(auditor().say(Forget{{}, 0, {closed.exam}}).code, Errc::bad_value) << "no reason";
  EXPECT_EQ(forgotten(), Forgotten{});
  EXPECT_EQ(erase({closed.exam}, {}, closed.index).code, Errc::ok);
}

TEST_F(Forgetting, AHospitalCoversItsPastExamsOnly) {
  const ArchivedExam before = close("A1");
  ASSERT_EQ(erase({}, edouard).code, Errc::ok);
  EXPECT_FALSE(covers(before));
  ASSERT_EQ(erase({}, timone).code, Errc::ok);
  const ArchivedExam after = close("A2");
  EXPECT_EQ(reopen(before), Errc::erased);
  EXPECT_EQ(reopen(after), Errc::ok);
}

TEST_F(Forgetting, TakesParkedReportsOnceTheDutyHeadHasSettledThem) {
  const ArchivedExam listed = close("A1"), expired = close("A2");
  park(listed.exam, 1), park(expired.exam, 2), park(expired.exam, 3);
  EXPECT_EQ(erase({listed.exam}).reason.why, Why::late_report_open);
  ASSERT_EQ(night.head().settle(listed.exam, 1, false).code, Errc::ok);
  ASSERT_EQ(night.head().settle(expired.exam, 2, false).code, Errc::ok);
  ASSERT_EQ(erase({listed.exam}).code, Errc::ok);
  EXPECT_FALSE(is_parked(1));
  ASSERT_EQ(expire(expired.index).code, Errc::ok);
  EXPECT_TRUE(is_parked(2)) << "it came after that index";
  ASSERT_EQ(expire(night.room.applied()).code, Errc::ok);
  EXPECT_FALSE(is_parked(2));
  EXPECT_TRUE(is_parked(3));
}

TEST_F(Forgetting, ALateReportForAnErasedExamIsNotStored) {
  const ExamId exam = close("A1").exam;
  ASSERT_EQ(erase({exam}).code, Errc::ok);
  EXPECT_EQ(night.read(p_bruno).sign(exam, 1, {}).code, Errc::erased);
  const Answer forwarded =
      night.node(lyon, FileReport{p_bruno, night.at, Sign{exam, {}, {2}, "x"}});
  EXPECT_EQ(forwarded.code, Errc::ok) << "or the node would forward it for ever";
  EXPECT_EQ(forwarded.text, "erased");
  EXPECT_EQ(night.room.state().parked().size(), 0u);
  EXPECT_EQ(forgotten().changed, forwarded.index);
}

TEST_F(Forgetting, OnlyANodeAppliesTheRetentionPeriodThatTheDirectoryHas) {
  const ArchivedExam first = close("A1"), second = close("A2");
  EXPECT_EQ(auditor().say(Forget{first.index, 90, {}, {}, {}, "x"}).code, Errc::bad_value);
  EXPECT_EQ(night.node(lyon, Forget{first.index, 30}).reason.why, Why::retention_changed);
  EXPECT_EQ(expire(next(night.room.applied())).code, Errc::bad_value);
  EXPECT_EQ(forgotten(), Forgotten{});
  ASSERT_EQ(expire(first.index).code, Errc::ok);
  const Forgotten state = forgotten();
  ASSERT_EQ(expire(previous(first.index)).code, Errc::ok);
  EXPECT_EQ(forgotten(), state) << "it never goes back";
  EXPECT_EQ(reopen(first), Errc::erased);
  EXPECT_EQ(reopen(second), Errc::ok);
}

TEST(ForgettingWithoutAPeriod, ErasesNothing) {
  Night night;
  EXPECT_EQ(night.node(lyon, Forget{{1}, 0}).code, Errc::bad_value);
  EXPECT_EQ(night.node(lyon, Forget{{1}, 90}).code, Errc::bad_value);
  EXPECT_EQ(night.room.state().forgotten(), Forgotten{});
}

TEST_F(Forgetting, AFullListFitsTheFirstChunkAndIsEmptiedByTheRetentionPeriod) {
  ASSERT_EQ(night.node(lyon, SkipExamNumbers{100'000}).code, Errc::ok);
  std::uint64_t sequence = 0;
  while (sequence < limits::forgotten_exams_count) {
    std::vector<ExamId> exams(limits::forget_exams_count);
    for (ExamId& exam : exams) exam = make_exam_id(lyon, ++sequence);
    ASSERT_EQ(erase(exams).code, Errc::ok);
  }
  const ExamId another = make_exam_id(lyon, ++sequence);
  EXPECT_EQ(erase({another}).code, Errc::limit_reached);
  const auto archive = archive_of_snapshot(first_snapshot_chunk(night.room));
  ASSERT_TRUE(archive) << archive.error().what;
  EXPECT_TRUE(archive->forgotten == forgotten());
  ASSERT_EQ(expire(night.room.applied()).code, Errc::ok);
  EXPECT_EQ(erase({another}).code, Errc::ok);
  EXPECT_EQ(forgotten().exams.size(), 1u);
}

TEST_F(Forgetting, IsInTheDigestAndComesBackFromASnapshot) {
  ASSERT_EQ(erase({close("A1").exam}, edouard).code, Errc::ok);
  const auto loaded = through_snapshot(night.room);
  ASSERT_TRUE(loaded) << loaded.error().what;
  EXPECT_EQ(loaded->state().forgotten(), forgotten());
  EXPECT_EQ(loaded->digest(), night.room.digest());
  State state;
  const Bits128 empty = state.digest();
  state.set_forgotten(forgotten());
  EXPECT_NE(state.digest(), empty);
}

TEST(Objections, AreKeptThroughASnapshotUntilTheyAreWithdrawn) {
  Night night(with_privacy());
  Actor& auditor = night.actor(p_auditor, Role::auditor, lyon);
  const PatientKey patient{1, 2};
  EXPECT_EQ(auditor.say(SetObjection{{}, true, "letter"}).code, Errc::bad_value);
  EXPECT_EQ(auditor.say(SetObjection{patient, true, ""}).code, Errc::bad_value);
  EXPECT_FALSE(auditor.say(SetObjection{patient, true, "letter"}).duplicate);
  EXPECT_TRUE(auditor.say(SetObjection{patient, true, "letter"}).duplicate);
  const auto loaded = through_snapshot(night.room);
  ASSERT_TRUE(loaded);
  EXPECT_TRUE(loaded->state().has_objected(patient));
  auditor.say(SetObjection{patient, false, "letter"});
  EXPECT_FALSE(night.room.state().has_objected(patient));
}

}  // namespace
}  // namespace vigie::room::test
