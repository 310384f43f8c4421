// The list of waits: its properties over random nights, and deferrals.
#include "actors/core/views/waits.hpp"

#include <set>

#include "actors/core/views/exam_actions.hpp"
#include "actors/core/views/exam_view.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"
#include "messages/workflow/problems.hpp"
#include "tests/actors/core/room/random_night.hpp"

namespace vigie::room::test {
namespace {

using replies::WaitStage;

struct WaitingNight : Night {
  using Night::Night;
  views::Wait wait_named(ExamId id, std::string_view name) const {
    const auto waits = views::waits_of(exam(id), room.directory().rules);
    const auto found = std::ranges::find(waits, name, &views::Wait::name);
    VIGIE_ASSERT(found != waits.end());
    return *found;
  }
  WaitStage stage_after(Millis span, ExamId id, std::string_view name) {
    wait(span);
    return wait_named(id, name).stage(at);
  }
  views::View view() const { return {room.state(), room.directory(), at}; }
};

/// The regulator, the assistant or the duty head is offered one of its remedies.
bool has_offered_remedy(const views::View& view, const Exam& exam, const views::Wait& wait) {
  const auto remedies = support::split(wait.remedies(), " ");
  for (const auto& [person, role] : {std::pair{p_regulator, Role::regulator},
                                     {p_assistant, Role::assistant},
                                     {view.state.scalars().duty.head, Role::duty_head}}) {
    Viewer viewer;
    viewer.person = person;
    viewer.acts_as = role;
    replies::ExamDetail details;
    details.checked = views::checked_actions(view, exam, viewer, Disclosure::clinical);
    views::add_duty_choices(view, exam, viewer, details);
    for (const auto& action : details.checked->actions) {
      if (std::ranges::count(remedies, name_of(action.name)) > 0) return true;
    }
  }
  return false;
}

void check_waits_of(const views::View& view, const ExamBrief& brief,
                    std::set<std::string_view>& seen) {
  const Exam& exam = *view.state.exams().find(brief.id);
  const auto waits = views::waits_of(exam, view.directory.rules);
  ASSERT_TRUE(!waits.empty() || !(is_open(exam) || exam.state == ExamState::validated));
  std::vector<views::Wait> of_brief;
  views::list_waits(view.state, brief, of_brief);
  const auto times = [](const views::Wait& w) {
    return std::tuple(w.kind, w.since, w.due_at, w.duty_head_at, w.pager_at);
  };
  EXPECT_TRUE(std::ranges::equal(waits, of_brief, {}, times, times)) << name_of(exam.state);
  for (const views::Wait& wait : waits) {
    SCOPED_TRACE(std::string(wait.name()) + " in " + std::string(name_of(exam.state)));
    seen.insert(wait.name());
    EXPECT_NE(wait.owner, Role::none);
    EXPECT_TRUE(wait.since && wait.due_at && wait.due_at <= wait.duty_head_at);
    EXPECT_TRUE(!wait.pager_at || exam.urgency <= Urgency::p1 || wait.problem == "critical_waits");
    const bool has_duty_head = view.directory.person(view.state.scalars().duty.head) != nullptr;
    if (has_duty_head && wait.stage(view.now) >= WaitStage::duty_head) {
      EXPECT_TRUE(has_offered_remedy(view, exam, wait));
    }
  }
}

TEST(Waits, EveryUnfinishedExamHasOneWithAnOwnerADeadlineAndARemedy) {
  std::set<std::string_view> seen;
  for (std::uint64_t seed = 1; seed <= 8 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Night night(busy_centres());
    night.is_checked = false;
    night.head();
    Driver driver(seed, night.room);
    for (int step = 0; step < 1000 && !HasFailure(); ++step) {
      const Stamped entry = driver.draw();
      night.at = entry.at;
      night.apply(entry.proposal);
      driver.saw(night.out);
      if (step % 25 != 0) continue;
      const views::View view{night.room.state(), night.room.directory(), night.at + 1_h};
      view.state.briefs().each([&](const ExamBrief& brief) { check_waits_of(view, brief, seen); });
    }
  }
  EXPECT_GE(seen.size(), 15u);
}

TEST(Waits, EveryRowNamesALabelAProblemAndActionsThatExist) {
  std::set<std::string_view> actions;
  for (int number = 1; number < 256; ++number)
    actions.insert(name_of(static_cast<replies::ActionName>(number)));
  const auto check_row = [&](std::string_view name, std::string_view problem,
                             const char* remedies) {
    EXPECT_NE(presentation::wait_label(name), name);
    EXPECT_EQ(presentation::problem_kind(problem) == presentation::ProblemKind::unrecognised,
              problem == "none")
        << name;
    for (const auto& remedy : support::split(remedies, " "))
      EXPECT_TRUE(actions.contains(remedy)) << remedy;
  };
#define WAIT(name, owner, schedule, problem, remedies, what) check_row(#name, #problem, remedies);
#include "actors/core/views/waits.inc"
#undef WAIT
}

TEST(Waits, ALateScanAsksTheRegulatorsThenTheDutyHeadThenPages) {
  WaitingNight night;
  const ExamId stroke = night.protocolled("A", Urgency::p0), routine = night.protocolled("B");
  EXPECT_EQ(night.wait_named(stroke, "scan").asks(), Role::regulator);
  EXPECT_EQ(night.stage_after(17_min, stroke, "scan"), WaitStage::not_due);
  EXPECT_EQ(night.stage_after(1_min, stroke, "scan"), WaitStage::owner);
  EXPECT_EQ(night.stage_after(5_min, stroke, "scan"), WaitStage::duty_head);
  EXPECT_EQ(night.stage_after(5_min, stroke, "scan"), WaitStage::pager);
  EXPECT_EQ(night.stage_after(24_h, routine, "scan"), WaitStage::duty_head);
}

TEST(Waits, ACallAboutAnUnopenedReportThatOpensLateDoesNotDelayThePage) {
  Directory without_feeds = three_centres();
  for (Establishment& one : without_feeds.establishments) one.recipients.clear();
  for (const Millis opened_after : {10_min, 15_min, 20_min, 24_min}) {
    WaitingNight night(without_feeds);
    Actor& anne = night.read(p_anne);
    const ExamId exam = night.being_read("A", anne, Urgency::p0);
    anne.sign(exam, 1);
    night.wait(opened_after);  // the only tick since the signature
    EXPECT_EQ(night.stage_after(25_min - opened_after - 1_s, exam, "call_hospital"),
              WaitStage::duty_head);
    EXPECT_EQ(night.stage_after(1_s, exam, "call_hospital"), WaitStage::pager);
  }
}

TEST(Waits, ADeferralIsBoundedAndThenTheEscalationStartsAgain) {
  WaitingNight night;
  const ExamId exam = night.protocolled("A", Urgency::p0);
  night.wait(1_h);
  EXPECT_EQ(night.head().say(DeferWait{exam, "scan", 31, "intubation"}).reason.why,
            Why::deferral_length);
  EXPECT_EQ(night.head().say(DeferWait{exam, "scan", 30, ""}).reason.why, Why::reason_size);
  EXPECT_EQ(night.head().say(DeferWait{exam, "scan", 30, "intubation"}).code, Errc::ok);
  EXPECT_EQ(night.stage_after(29_min, exam, "scan"), WaitStage::not_due);
  EXPECT_EQ(night.stage_after(1_min, exam, "scan"), WaitStage::owner);
  EXPECT_EQ(night.stage_after(10_min, exam, "scan"), WaitStage::pager);
}

TEST(Waits, ADeferralCoversNeitherAHigherUrgencyNorANewInstruction) {
  WaitingNight night;
  const ExamId exam = night.protocolled("A");
  night.regulator().say(PostMessage{exam, {1}, Role::technologist, "à jeun"});
  night.wait(2_h);
  for (const char* wait : {"scan", "call_technologist"}) {
    night.regulator().say(DeferWait{exam, wait, 240, "au bloc"});
    EXPECT_EQ(night.stage_after(1_min, exam, wait), WaitStage::not_due);
  }
  night.regulator().say(PostMessage{exam, {2}, Role::technologist, "allergie"});
  EXPECT_EQ(night.stage_after(0_s, exam, "call_technologist"), WaitStage::owner);
  night.regulator().say(SetUrgency{{exam, {}}, Urgency::p0, "choc"});
  EXPECT_EQ(night.stage_after(0_s, exam, "scan"), WaitStage::duty_head);
  EXPECT_EQ(night.stage_after(5_min, exam, "scan"), WaitStage::pager);
}

TEST(Waits, ACriticalResultPagesWhateverItsUrgencyAndAlsoAfterACancellation) {
  WaitingNight night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("A", anne, Urgency::p3);
  anne.say(Preliminary{exam, night.exam(exam).epoch, {1}, "hématome", "HSD"});
  EXPECT_EQ(night.stage_after(20_min, exam, "critical_result"), WaitStage::pager);
  night.requester().cancel(exam);
  night.head().say(AnswerCancel{exam, true, "transféré"});
  EXPECT_EQ(night.stage_after(0_s, exam, "critical_result"), WaitStage::pager);
  anne.say(TellResult{exam, "urgentiste", "hématome"});
  const auto line = views::exam_row(night.view(), night.exam(exam)).critical_result;
  ASSERT_TRUE(line && line->settled && line->at);
  EXPECT_EQ(line->finding + ' ' + line->told + ' ' + line->by, "HSD urgentiste anne");
}

}  // namespace
}  // namespace vigie::room::test
