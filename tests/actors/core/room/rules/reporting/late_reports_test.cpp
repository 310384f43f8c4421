// The settle_late task, on every path by which a report can come late.
#include "actors/core/room/rules/late_reports.hpp"

#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

/// Anne lost her exam to Bruno, and has not signed yet.
struct TwoReaders {
  explicit TwoReaders(Level level = level_max) : night(three_centres(), level) {
    bruno.free();
    night.node(lyon, ExpireSession{anne.session, anne.incarnation});
    EXPECT_EQ(bruno.accept_offer(exam).code, Errc::ok);
    anne.attach(lyon, next(anne.incarnation));
  }
  Sign annes(std::uint64_t id = 1) const { return {exam, epoch, {id}, "M1 occlusion"}; }
  void bruno_signs() { EXPECT_EQ(bruno.sign(exam, 100).code, Errc::ok); }
  void close() {
    night.acknowledge(exam);
    night.wait(13_h);
    EXPECT_FALSE(night.has_exam(exam));
  }
  bool has_open_task() const {
    return night.has_exam(exam) ? has_task(night.exam(exam), TaskKind::settle_late)
                                : closed_exam_with_task(night.room.state(), exam).has_value();
  }
  Answer close_as(Actor& who) { return who.say(CloseTask{exam, TaskKind::settle_late, "same"}); }

  Night night;
  Actor& anne = night.read(p_anne);
  ExamId exam = night.being_read("A1", anne);
  Epoch epoch = night.exam(exam).epoch;
  Actor& bruno = night.read(p_bruno);
};

TEST(LateReportTask, OpensOnEveryPathAndTheDutyHeadSettlesIt) {
  enum class When { before_signing, after_signing, after_closing };
  for (const When when : {When::before_signing, When::after_signing, When::after_closing}) {
    for (const int variant : {0, 1, 2, 3}) {
      const bool is_forwarded = variant % 2 == 1, closes_task = variant / 2 == 1;
      SCOPED_TRACE(std::to_string(static_cast<int>(when)) + " " + std::to_string(variant));
      TwoReaders story;
      Night& night = story.night;
      if (when != When::before_signing) story.bruno_signs();
      if (when == When::after_closing) story.close();
      is_forwarded ? night.node(lyon, FileReport{p_anne, night.at, story.annes()})
                   : story.anne.say(story.annes());
      if (when == When::before_signing) {
        EXPECT_FALSE(story.has_open_task()) << "Bruno sees it while he reads";
        story.bruno_signs();
      }
      EXPECT_TRUE(story.has_open_task());
      ASSERT_TRUE(night.said(EventKind::task_opened));
      EXPECT_EQ(night.said(EventKind::task_opened)->exam, story.exam);
      EXPECT_EQ(story.close_as(night.regulator()).code, Errc::unauthorised);
      Actor& head = night.head();
      EXPECT_EQ((closes_task ? story.close_as(head) : head.settle(story.exam, 1, false)).code,
                Errc::ok);
      EXPECT_TRUE(night.said(EventKind::task_closed));
      EXPECT_FALSE(story.has_open_task());
      if (when == When::after_closing) continue;
      // The hospital may have had a stored text as preliminary.
      const CloseTask call{story.exam, TaskKind::phone_preliminary, "phoned", 0,
                           false,      night.room.applied()};
      EXPECT_EQ(head.say(call).code, is_forwarded ? Errc::ok : Errc::wrong_state);
      story.close();
    }
  }
}

TEST(LateReportTask, StaysUntilEveryReportIsSettledAlsoBeyondWhatAnExamHolds) {
  TwoReaders story;
  story.bruno_signs();
  constexpr std::uint64_t last = limits::reports_per_exam + 1;
  for (std::uint64_t id = 1; id <= last; ++id) story.anne.say(story.annes(id));
  ASSERT_EQ(story.night.room.state().parked().size(), 2u);
  for (std::uint64_t id = 1; id <= last; ++id) {
    EXPECT_TRUE(story.has_open_task()) << id;
    EXPECT_EQ(story.night.head().settle(story.exam, id, false).code, Errc::ok) << id;
  }
  EXPECT_FALSE(story.has_open_task());
  EXPECT_EQ(story.night.room.state().parked().size(), 2u) << "no text is dropped";
  EXPECT_TRUE(story.anne.say(story.annes(last)).duplicate);
  EXPECT_FALSE(story.night.said(EventKind::report_late));
}

TEST(LateReportTask, ClosingItSettlesNoReportThatWasNotShown) {
  for (const bool is_closed : {false, true}) {
    TwoReaders story;
    story.bruno_signs();
    if (is_closed) story.close();
    Actor& head = story.night.head();
    const LogIndex first = story.anne.say(story.annes(1)).index;
    const LogIndex second = story.anne.say(story.annes(2)).index;
    for (const LogIndex seen : {LogIndex{}, first, second}) {
      const Answer answer =
          head.say(CloseTask{story.exam, TaskKind::settle_late, "same", 0, false, seen});
      EXPECT_EQ(answer.code, seen == second ? Errc::ok : Errc::stale);
      EXPECT_EQ(story.has_open_task(), seen != second);
    }
  }
}

TEST(LateReportTask, ASecondTextOfTheSignerOpensNone) {
  TwoReaders story;
  story.bruno_signs();
  EXPECT_EQ(story.bruno.sign(story.exam, 101).code, Errc::already_final);
  EXPECT_FALSE(story.has_open_task());
}

TEST(LateReportTask, ReopeningKeepsItOpenOrSettled) {
  for (const bool is_settled : {false, true}) {
    TwoReaders story;
    story.bruno_signs();
    story.close();
    story.anne.say(story.annes());
    Actor& head = story.night.head();
    if (is_settled) story.close_as(head);
    const Reopen reopen{story.exam, "compare", story.night.archive.back().bytes};
    ASSERT_EQ(head.say(reopen).code, Errc::ok);
    const Exam& exam = story.night.exam(story.exam);
    EXPECT_EQ(exam.reports.back().text, "M1 occlusion");
    EXPECT_EQ(story.has_open_task(), !is_settled);
    EXPECT_EQ(has(exam.flags, ExamFlag::late_report), !is_settled);
  }
}

TEST(LateReportTask, Level8OpensNoneUntilTheLevelRises) {
  for (const bool is_closed : {false, true}) {
    TwoReaders story(Level{8});
    story.bruno_signs();
    if (is_closed) story.close();
    story.anne.say(story.annes());
    EXPECT_FALSE(story.night.said(EventKind::task_opened));
    EXPECT_FALSE(story.has_open_task());
    EXPECT_EQ(story.close_as(story.night.head()).code,
              is_closed ? Errc::unknown_exam : Errc::wrong_state);
    if (is_closed) {
      EXPECT_EQ(story.night.head().settle(story.exam, 1, false).code, Errc::unknown_exam);
    }
    story.night.node(lyon, SetLevel{Level{9}});
    EXPECT_TRUE(story.has_open_task());
  }
}

}  // namespace
}  // namespace vigie::room::test
