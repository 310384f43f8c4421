// A study that is unlinked in one room while the other still has it (T41), at levels 9 and 10.
#include "tests/actors/core/room/imaging_night.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct JoinedStudies : ::testing::TestWithParam<std::uint16_t>, TwoRooms {
  JoinedStudies() : TwoRooms{Night{with_pacs(), Level{GetParam()}}, {}} {
    id = shared.accepted(shared.submit(marseille, samples.order_of("N1", "P1"), "M1").exam);
  }
  static bool is_joined() { return GetParam() >= 10; }

  void report(Night& night, const std::string& uid, StudyState state = StudyState::quiet) const {
    NoteStudy study = samples.study(uid, state == StudyState::prior ? "OLD" : "N1", "P1", state);
    if (state == StudyState::prior) study.exam = local_id;
    EXPECT_EQ(night.actor(p_pacs, Role::gateway, marseille).say(study).code, Errc::ok);
  }
  void settle(Night& night, StudyAction action = StudyAction::unlink) const {
    const SettleStudy command{&night == &shared ? id : local_id, timone, "1.1", action,
                              "checked by phone"};
    EXPECT_EQ(night.regulator().say(command).code, Errc::ok);
  }
  void link_and_cut(StudyState state = StudyState::quiet) {
    report(shared, "1.1", state);
    open();
    local_id = copy(id);
  }
  void change_identity_locally() {
    NoteStudy study = samples.study("1.1", "N1", "P2");
    study.seen = local().room.applied();
    EXPECT_EQ(local().actor(p_pacs, Role::gateway, marseille).say(study).code, Errc::ok);
  }
  void expect_reopening_after_close() {
    Actor& anne = shared.read(p_anne);
    anne.next();
    anne.sign(id, 7);
    shared.acknowledge(id);
    shared.wait(13_h);
    hand_over(local_id);
    ASSERT_EQ(exams_to_reopen(shared.room.state()).size(), is_joined() ? 1u : 0u);
    if (!is_joined()) return;
    ASSERT_EQ(shared.node(lyon, Reopen{id, "cut", shared.archive.back().bytes}).code, Errc::ok);
    EXPECT_TRUE(shared.exam(id).imaging.studies.empty());
    EXPECT_TRUE(has_task(shared.exam(id), TaskKind::local_conflict));
    EXPECT_TRUE(was_notified(anne));
    EXPECT_TRUE(shared.room.state().memos_of(MemoKind::unlinked_studies).empty());
  }
  const Exam& joined() { return shared.exam(hand_over(local_id)); }
  bool was_notified(const Actor& reader) const {
    const Event* event = shared.said(EventKind::study_unlinked);
    return event && event->session == reader.session;
  }

  ImagingNight samples;
  ExamId id, local_id;
};

INSTANTIATE_TEST_SUITE_P(Levels, JoinedStudies, ::testing::Values(9, 10),
                         ::testing::PrintToStringParamName());

TEST_P(JoinedStudies, AWaitingExamWaitsForImagesAgain) {
  link_and_cut();
  settle(local());
  const Exam& exam = joined();
  EXPECT_EQ(exam.state, is_joined() ? ExamState::acquiring : ExamState::ready);
  EXPECT_EQ(exam.request.studies.empty(), is_joined());
  EXPECT_EQ(shared.room.state().unmatched().size(), is_joined() ? 1u : 0u);
  report(shared, "1.1");
  EXPECT_EQ(shared.exam(id).imaging.studies.empty(), is_joined());
}

TEST_P(JoinedStudies, ItsReaderIsNotified) {
  link_and_cut();
  Actor& anne = shared.read(p_anne);
  anne.next();
  settle(local());
  EXPECT_EQ(joined().imaging.studies.empty(), is_joined());
  EXPECT_EQ(was_notified(anne), is_joined());
  EXPECT_EQ(anne.in_hand(), id);
}

TEST_P(JoinedStudies, ItsAuthorIsNotifiedAndTheDutyHeadHasATask) {
  link_and_cut();
  Actor& anne = shared.read(p_anne);
  anne.next();
  ASSERT_EQ(anne.sign(id, 7).code, Errc::ok);
  settle(local());
  EXPECT_EQ(has_task(joined(), TaskKind::local_conflict), is_joined());
  EXPECT_EQ(was_notified(anne), is_joined());
}

TEST_P(JoinedStudies, AGatewaysDoubtIsHandedOver) {
  link_and_cut();
  change_identity_locally();
  const Exam& exam = joined();
  EXPECT_EQ(exam.state, is_joined() ? ExamState::acquiring : ExamState::ready);
  EXPECT_EQ(has_task(exam, TaskKind::local_conflict), is_joined());
}

TEST_P(JoinedStudies, ARegulatorsUnlinkReopensAClosedExam) {
  link_and_cut();
  settle(local());
  expect_reopening_after_close();
}

TEST_P(JoinedStudies, AGatewaysDoubtReopensAClosedExam) {
  link_and_cut();
  change_identity_locally();
  expect_reopening_after_close();
}

TEST_P(JoinedStudies, AReportOnTheReplacingStudyNeedsNoTask) {
  link_and_cut();
  settle(local());
  report(local(), "1.2");
  read(local_id, 7);
  const Exam& exam = joined();
  EXPECT_EQ(exam.imaging.studies.size(), is_joined() ? 1u : 2u);
  EXPECT_EQ(exam.state, ExamState::validated);
  EXPECT_FALSE(has_task(exam, TaskKind::local_conflict));
}

TEST_P(JoinedStudies, AStudyUnlinkedInTheSharedRoomCompletesNothing) {
  link_and_cut(StudyState::growing);
  settle(shared);
  report(local(), "1.1");
  const Exam& exam = joined();
  EXPECT_EQ(exam.state, is_joined() ? ExamState::acquiring : ExamState::ready);
  EXPECT_EQ(exam.images, is_joined() ? 0u : 24u);
}

TEST_P(JoinedStudies, ALocalAuthorLearnsOfAnUnlinkInTheSharedRoom) {
  link_and_cut();
  const Actor& mia = shared.read(p_mia);
  settle(shared);
  read(local_id, 7);
  EXPECT_EQ(has_task(joined(), TaskKind::local_conflict), is_joined());
  EXPECT_EQ(was_notified(mia), is_joined());
}

TEST_P(JoinedStudies, ARejectionFromBeforeTheCutDoesNotUndoAManualLink) {
  report(shared, "1.1");
  settle(shared);
  link_and_cut();
  settle(shared, StudyAction::link);
  const Exam& exam = joined();
  EXPECT_EQ(exam.imaging.studies.size(), 1u);
  EXPECT_EQ(has_task(exam, TaskKind::local_conflict), is_joined());
}

TEST_P(JoinedStudies, AnOrdinaryReturnIsQuietAndBringsPriorsAndExcludedReaders) {
  link_and_cut(StudyState::growing);
  report(local(), "1.1");
  report(local(), "0.1", StudyState::prior);
  local().read(p_mia).free();
  ASSERT_EQ(local().read(p_mia).decline(local_id).code, Errc::ok);
  const Exam& exam = joined();
  EXPECT_EQ(exam.state, ExamState::ready);
  EXPECT_TRUE(exam.tasks.empty());
  EXPECT_FALSE(shared.said(EventKind::study_unlinked));
  EXPECT_EQ(exam.imaging.is_complete, is_joined());
  EXPECT_EQ(exam.imaging.priors.size(), is_joined() ? 1u : 0u);
  EXPECT_EQ(exam.excluded.size(), is_joined() ? 1u : 0u);
}

}  // namespace
}  // namespace vigie::room::test
