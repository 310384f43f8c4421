// The phone_hospital task of urgent exams whose hospital's centre is lost.
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

void set_contact(Night& night, SiteId site, bool is_reachable) {
  const SiteId leader = site == lyon ? bordeaux : lyon;
  EXPECT_EQ(night.node(leader, SiteContact{site, {1}, is_reachable}).code, Errc::ok);
}

bool has_phone_task(const Night& night, ExamId exam) {
  return has_task(night.exam(exam), TaskKind::phone_hospital);
}

TEST(LostCentre, OnlyItsUrgentExamsThatWaitForImagesGetTheTask) {
  Night night;
  const ExamId stroke = night.protocolled("P0", Urgency::p0);
  const ExamId begun = night.protocolled("P1", Urgency::p1);
  night.node(marseille, AcquisitionStarted{{begun, {}}});
  const ExamId routine = night.protocolled("P2", Urgency::p2);
  const ExamId ready = night.ready("READY", Urgency::p0);
  const ExamId by_lyon =
      night.accepted(night.submit(lyon, night.request("LYON"), "M1").exam, Urgency::p0);
  set_contact(night, marseille, false);
  EXPECT_TRUE(has_phone_task(night, stroke));
  EXPECT_TRUE(has_phone_task(night, begun));
  for (const ExamId exam : {routine, ready, by_lyon}) EXPECT_FALSE(has_phone_task(night, exam));
  ASSERT_TRUE(night.said(EventKind::task_opened));
  EXPECT_TRUE(night.said(EventKind::task_opened)->card) << "with the number to call back";
  night.wait(2_min);
  ASSERT_TRUE(night.said(EventKind::task_overdue)) << "the duty head is alerted";
  EXPECT_EQ(night.said(EventKind::task_overdue)->text, "phone_hospital");
}

TEST(LostCentre, ExamsThatComeToWaitDuringTheOutageGetItToo) {
  Night night;
  const ExamId requested = night.submit("A1");
  const ExamId routine = night.protocolled("A2");
  set_contact(night, marseille, false);
  EXPECT_TRUE(has_phone_task(night, night.accepted(requested, Urgency::p1)));
  night.regulator().say(SetUrgency{{routine, {}}, Urgency::p0, "worse"});
  EXPECT_TRUE(has_phone_task(night, routine));
  Request call = night.request("CALL");
  call.flags = ExamFlag::phoned;
  const ExamId phoned = night.regulator().say(Submit{{call}, "PHONE-1"}).exam;
  EXPECT_TRUE(has_phone_task(night, night.accepted(phoned, Urgency::p0)))
      << "its images would be reported at the hospital's home centre";
}

TEST(LostCentre, APlannedStopDelaysTheTaskByTwoMinutes) {
  Night night;
  const ExamId exam = night.protocolled("A1", Urgency::p0);
  night.node(marseille, NoteLinks{{}, true});
  set_contact(night, marseille, false);
  night.wait(119_s);
  EXPECT_FALSE(has_phone_task(night, exam));
  night.wait(1_s);
  EXPECT_TRUE(has_phone_task(night, exam));
}

TEST(LostCentre, ACrashSoonAfterAPlannedStopOpensTheTaskAtOnce) {
  Night night;
  const ExamId exam = night.protocolled("A1", Urgency::p0);
  night.node(marseille, NoteLinks{{}, true});
  for (const bool is_reachable : {false, true, false}) set_contact(night, marseille, is_reachable);
  EXPECT_TRUE(has_phone_task(night, exam));
}

TEST(LostCentre, TheTaskComesOnceInEachOutage) {
  Night night;
  const ExamId exam = night.protocolled("A1", Urgency::p0);
  set_contact(night, marseille, false);
  const CloseTask called{exam, TaskKind::phone_hospital, "scanner in 5 min"};
  EXPECT_EQ(night.regulator().say(called).code, Errc::ok);
  night.regulator().say(ReviseProtocol{exam, "AVC v3", "stroke"});
  set_contact(night, bordeaux, false);
  EXPECT_FALSE(has_phone_task(night, exam));
  set_contact(night, marseille, true);
  set_contact(night, marseille, false);
  EXPECT_TRUE(has_phone_task(night, exam));
}

TEST(LostCentre, TheTaskClosesWhenItNoLongerApplies) {
  using Change = Command (*)(ExamId);
  const Change changes[] = {
      [](ExamId exam) -> Command { return AcquisitionComplete{{exam, {}}, {}, {}, 1, false}; },
      [](ExamId exam) -> Command { return SetUrgency{{exam, {}}, Urgency::p2, "stable"}; },
      [](ExamId exam) -> Command { return Hold{exam, "in theatre"}; },
      [](ExamId exam) -> Command { return Cancel{{exam, {}}, "transferred"}; }};
  for (const Change change : changes) {
    Night night;
    const ExamId exam = night.protocolled("A1", Urgency::p1);
    set_contact(night, marseille, false);
    EXPECT_EQ(night.regulator().say(change(exam)).code, Errc::ok);
    EXPECT_FALSE(has_phone_task(night, exam)) << name_of(change(exam));
  }
  Night night;
  const ExamId exam = night.protocolled("A1", Urgency::p1);
  set_contact(night, marseille, false);
  set_contact(night, marseille, true);
  EXPECT_FALSE(has_phone_task(night, exam));
}

TEST(LostCentre, Level8OpensNoTaskUntilTheLevelRises) {
  Night night(three_centres(), Level{8});
  const ExamId exam = night.protocolled("A1", Urgency::p0);
  const std::string before = canonical_bytes(night.exam(exam));
  set_contact(night, marseille, false);
  EXPECT_EQ(canonical_bytes(night.exam(exam)), before);
  night.node(lyon, SetLevel{Level{9}});
  EXPECT_TRUE(has_phone_task(night, exam));
}

}  // namespace
}  // namespace vigie::room::test
