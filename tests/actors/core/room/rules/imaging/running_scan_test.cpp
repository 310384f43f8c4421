// A pause in the images between the RIS's "started" and "done" (T67).
#include "tests/actors/core/room/imaging_night.hpp"

namespace vigie::room::test {
namespace {

struct ScanNight : ImagingNight {
  explicit ScanNight(Level level = level_max) : ImagingNight(with_pacs(), level) {}

  Answer start() { return node(marseille, AcquisitionStarted{{id, {}}}); }
  void images(StudyState study_state, std::uint32_t total) {
    report(study("1.1", "N1", "P1", study_state, total));
  }
  void pause() {
    accepted(id);
    start();
    images(StudyState::quiet, 24);
  }
  void make_urgent() {
    EXPECT_EQ(regulator().say(SetUrgency{{id, {}}, Urgency::p1, "worse"}).code, Errc::ok);
  }
  bool is_stalled() { return has_task(exam(id), TaskKind::images_stalled); }

  ExamId id = ordered(order_of("N1", "P1"));
};

TEST(RunningScan, ARoutineExamWaitsForDoneInWhateverOrderItsStartIsKnown) {
  std::string steps = "aqs";  // accepted, quiet, started
  do {
    ScanNight night;
    for (const char step : steps) {
      if (step == 'a') night.accepted(night.id);
      if (step == 'q') night.images(StudyState::quiet, 24);
      if (step == 's') night.start();
    }
    night.wait(2_min);
    const bool is_start_late = steps.ends_with('s');
    EXPECT_EQ(night.state(night.id), is_start_late ? ExamState::ready : ExamState::acquiring)
        << steps;
    EXPECT_EQ(is_read_during_scan(night.exam(night.id)), is_start_late) << steps;
    night.complete(night.id);
    EXPECT_TRUE(night.start().duplicate) << steps;
    night.wait(11_s);
    EXPECT_EQ(night.state(night.id), ExamState::ready) << steps;
    EXPECT_FALSE(is_read_during_scan(night.exam(night.id))) << steps;
    EXPECT_EQ(night.tasks_opened(TaskKind::images_stalled), 0u) << steps;
  } while (std::ranges::next_permutation(steps).found);
}

TEST(RunningScan, TheLastSeriesMayFollowDone) {
  ScanNight night;
  night.pause();
  night.complete(night.id);
  night.wait(5_s);
  night.images(StudyState::growing, 30);
  night.wait(1_min);
  EXPECT_EQ(night.state(night.id), ExamState::acquiring);
  night.images(StudyState::quiet, 48);
  EXPECT_EQ(night.state(night.id), ExamState::ready);
}

TEST(RunningScan, WithoutDoneAPersonDecides) {
  ScanNight night;
  night.pause();
  night.wait(6_min);
  EXPECT_TRUE(night.is_stalled());
  night.technologist().complete(night.id);
  EXPECT_EQ(night.state(night.id), ExamState::ready);
  EXPECT_FALSE(night.is_stalled() || is_read_during_scan(night.exam(night.id)));
}

TEST(RunningScan, AnExamThatBecomesUrgentIsReadWithAMarkUntilDone) {
  ScanNight night;
  Actor& anne = night.read(p_anne);
  anne.next();
  night.pause();
  night.make_urgent();
  night.wait(1_s);
  ASSERT_EQ(night.state(night.id), ExamState::reading);
  EXPECT_TRUE(is_read_during_scan(night.exam(night.id)));
  night.complete(night.id);
  const Event* update = night.said(EventKind::order_updated);
  ASSERT_TRUE(update);
  EXPECT_EQ(update->session, anne.session);
  EXPECT_FALSE(update->card->in_progress);
}

TEST(RunningScan, APauseInCountedImagesCompletesOnlyAnUrgentExam) {
  ScanNight night;
  night.accepted(night.id);
  night.start();
  night.node(marseille, ImagesProgress{{night.id, {}}, 24, 0});
  night.wait(6_min);
  EXPECT_TRUE(night.is_stalled());
  night.regulator().say(CloseTask{night.id, TaskKind::images_stalled, "called"});
  night.make_urgent();
  night.wait(1_s);
  EXPECT_TRUE(is_read_during_scan(night.exam(night.id)));
}

TEST(RunningScan, BelowLevel12APauseCompletesTheExam) {
  ScanNight night(Level{11});
  night.pause();
  EXPECT_EQ(night.state(night.id), ExamState::ready);
  EXPECT_EQ(night.exam(night.id).scan, ScanProgress{});
}

}  // namespace
}  // namespace vigie::room::test
