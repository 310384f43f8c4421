// T53: a report that no feed receives is opened by its hospital, or phoned.
#include "actors/core/room/rules/context.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

struct ReportWithoutFeed {
  static Directory directory() {
    Directory all = three_centres();
    for (Establishment& one : all.establishments) one.recipients.clear();
    return all;
  }
  explicit ReportWithoutFeed(Urgency urgency, Level level = level_max)
      : night(directory(), level), exam(night.being_read("A", night.read(p_anne), urgency)) {
    night.read(p_anne).sign(exam, 1);
    EXPECT_EQ(night.state(exam), ExamState::delivered);
  }
  bool needs_call_after(Millis span) {
    night.wait(span);
    return night.has_exam(exam) && room::has_task(night.exam(exam), TaskKind::call_hospital);
  }
  Answer open(ReportVersion version) {
    return night.requester().say(AckReport{{exam, {}}, version});
  }

  Night night;
  ExamId exam;
};

TEST(UnopenedReports, ArePhonedAfterAWaitThatSuitsTheUrgency) {
  for (const auto& [urgency, wait] :
       {std::pair{Urgency::p1, 10_min}, {Urgency::p2, 1_h}, {Urgency::p3, 8_h}}) {
    ReportWithoutFeed one(urgency);
    EXPECT_FALSE(one.needs_call_after(wait - 1_s));
    EXPECT_TRUE(one.needs_call_after(1_s));
    EXPECT_TRUE(one.needs_call_after(24_h));
  }
  EXPECT_FALSE(ReportWithoutFeed(Urgency::p1, Level{10}).needs_call_after(1_h));
}

TEST(UnopenedReports, CloseOnceTheyAreOpenedOrPhoned) {
  for (const int way : {0, 1, 2}) {
    ReportWithoutFeed one(Urgency::p1);
    ASSERT_TRUE(one.needs_call_after(10_min));
    if (way == 0) one.open({1});
    if (way == 1) one.night.regulator().say(TellResult{one.exam, "urgentiste", "normal"});
    if (way == 2) one.night.regulator().say(CloseTask{one.exam, TaskKind::call_hospital, "dit"});
    one.night.wait(12_h);
    EXPECT_FALSE(one.night.has_exam(one.exam)) << way;
  }
}

TEST(UnopenedReports, OnlyTheirHospitalAndTheNewestVersionCount) {
  ReportWithoutFeed one(Urgency::p3);
  one.open({1});
  EXPECT_FALSE(one.needs_call_after(9_h));
  one.night.read(p_anne).say(ReviseReport{one.exam, {2}, ReportKind::correction, "fracture"});
  EXPECT_TRUE(one.open({1}).duplicate);
  Actor& stranger = one.night.actor(p_requester_edouard, Role::requester, lyon);
  EXPECT_NE(stranger.say(AckReport{{one.exam, {}}, {2}}).code, Errc::ok);
  EXPECT_TRUE(one.needs_call_after(10_min));
  one.open({2});
  EXPECT_FALSE(one.needs_call_after(1_h));
}

}  // namespace
}  // namespace vigie::room::test
