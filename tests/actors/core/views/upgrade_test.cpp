// What the rise from level 11 to 12 causes in a room of full size (T71).
#include <random>
#include <set>

#include "actors/core/views/waits_view.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

/// Three months with an abandoned order a day, then a week of 1,000 exams a day. People forget one
/// step in a hundred and never return to it. The polyclinic has no feed and never opens the board.
class BusyWeek : public Night {
 public:
  BusyWeek() : Night(three_centres(), Level{11}) {
    is_checked = false;
    for (int day = 0; day < 90; ++day) {
      protocolled("old" + std::to_string(day), any_urgency());
      wait(24_h);
    }
    last_day_from_ = at + 24_h * 6;
    for (std::uint64_t n = 1; n <= 7000; ++n) {
      play(n);
      events.clear();
      archive.clear();
      wait(Millis{86'400});
    }
  }

  views::View view() const { return {room.state(), room.directory(), at}; }

  std::set<ExamId> due_exams() const {
    const views::View now = view();
    const Viewer anyone;
    const auto is_due = views::due_filter(now, anyone);
    std::set<ExamId> due;
    room.state().briefs().each([&](const ExamBrief& exam) {
      if (is_due(exam)) due.insert(exam.id);
    });
    return due;
  }

  std::size_t tasks_opened_within(Millis span) {
    events.clear();
    for (const FedTime end = at + span; at < end;) wait(10_min);
    return count(EventKind::task_opened);
  }

  /// The doctor was not told the result, or any step was forgotten on the last day.
  std::set<ExamId> waiting;
  std::size_t left_over = 90;  ///< the other forgotten exams

 private:
  bool one_in(unsigned count) { return random_() % count == 0; }
  bool forgets() { return one_in(100); }
  Urgency any_urgency() { return one_in(10) ? Urgency::p0 : one_in(4) ? Urgency::p1 : Urgency::p2; }

  void leave(ExamId exam) {
    if (at > last_day_from_) {
      waiting.insert(exam);
    } else {
      ++left_over;
    }
  }

  void leave_after(ExamId exam, Command last) {
    EXPECT_EQ(regulator().say(std::move(last)).code, Errc::ok);
    leave(exam);
  }

  void play(std::uint64_t n) {
    const bool has_feed = !one_in(5);
    const std::string number = std::to_string(n);
    const ExamId id =
        submit(marseille, request(has_feed ? timone : polyclinique, number), number).exam;
    regulator().claim(id);
    if (one_in(10) && forgets()) return leave_after(id, AskInfo{id, "creatinine?"});
    regulator().accept(id, any_urgency());
    if (one_in(10) && forgets()) return leave_after(id, Hold{id, "unstable"});
    if (forgets()) return leave(id);
    complete(id);
    const bool is_critical = one_in(20);
    Actor& anne = read(p_anne);
    anne.free();
    anne.accept_offer(id);
    EXPECT_EQ(anne.say(Sign{id, exam(id).epoch, {n}, "text", is_critical ? "AVC" : ""}).code,
              Errc::ok);
    if (has_feed) acknowledge(id);
    if ((is_critical || !has_feed) && forgets()) {
      waiting.insert(id);
      return;
    }
    if (!has_feed) regulator().say(TellResult{id, "doctor", "text"});
    if (is_critical) regulator().say(CloseTask{id, TaskKind::critical_result, "phoned"});
    if (!has_feed && one_in(20))
      leave_after(id, PostMessage{.exam = id, .message = {n}, .to = Role::requester, .text = "x"});
  }

  std::mt19937 random_{1};
  FedTime last_day_from_;
};

TEST(Upgrade, OpensNoTaskAndEscalatesOnlyUntoldResultsAndTheLastDay) {
  BusyWeek week, not_upgraded;
  ASSERT_EQ(week.node(lyon, SetLevel{Level{12}}).code, Errc::ok);
  EXPECT_EQ(week.out.events.size(), 1u);
  const std::set<ExamId> due = week.due_exams();
  EXPECT_EQ(views::idle_exams(week.view()).count, week.left_over);

  std::uint32_t paging = 0;
  std::set<std::pair<std::string, Urgency>> pages;
  for (const replies::WaitGroup& group : views::due_waits(week.view())) {
    if (group.stage != replies::WaitStage::pager) continue;
    paging += group.count;
    pages.emplace(group.problem, group.urgency);
  }
  EXPECT_LE(due.size(), 26u);
  EXPECT_LE(paging, 12u);
  EXPECT_LE(pages.size(), 7u);
  EXPECT_GT(week.left_over, 200u);

  EXPECT_EQ(week.tasks_opened_within(2_h), not_upgraded.tasks_opened_within(2_h));
  EXPECT_EQ(week.due_exams(), week.waiting);
  EXPECT_EQ(week.tasks_opened_within(48_h), not_upgraded.tasks_opened_within(48_h));
}

}  // namespace
}  // namespace vigie::room::test
