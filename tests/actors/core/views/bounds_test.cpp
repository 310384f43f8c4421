// What happens at the bounds of tables, and to idle exams.
#include "actors/core/views/bounds.hpp"

#include "actors/core/room/listing.hpp"
#include "actors/core/views/incidents.hpp"
#include "actors/core/views/waits_view.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/workflow/problems.hpp"
#include "tests/actors/core/room/imaging_night.hpp"

namespace vigie::room::test {
namespace {

struct AgedNight : Night {
  using Night::Night;
  views::View view() const { return {room.state(), room.directory(), at}; }
  std::uint32_t idle() const { return views::idle_exams(view()).count; }
  const std::vector<Shift>& roster() const { return room.directory().roster; }
  Shift tonight() const { return {p_lea, lyon, room.state().utc(), room.state().utc() + 8_h}; }
  ExamId delivered_critical(const std::string& number) {
    const ExamId id = being_read(number, read(p_anne));
    read(p_anne).say(Sign{id, exam(id).epoch, {id.value}, "text", "AVC"});
    acknowledge(id);
    return id;
  }
  std::string problems() const {
    presentation::ProblemFacts facts{{}, views::incidents(view()), view().utc(at)};
    facts.status.in_service = true;
    std::string text;
    for (const auto& one : presentation::problems(facts))
      text += one.kind + ' ' + one.subject + ';';
    return text;
  }
};

Directory with_full_roster(UtcTime from) {
  Directory directory = three_centres();
  for (; directory.roster.size() < limits::roster_count; from = from + 1_min)
    directory.roster.push_back({p_anne, bordeaux, from, from + 1_min});
  return directory;
}

TEST(Bounds, ARosterThatFilledUpAtLevel11GetsSpaceForAMonthWithLevel12) {
  AgedNight night(with_full_roster(begin - 24_h * 60), Level{11});
  const SetShift call_in{{}, night.tonight(), "called in"};
  EXPECT_EQ(night.head().say(call_in).reason.why, Why::roster_full);
  night.node(lyon, SetLevel{Level{12}});
  EXPECT_EQ(night.roster().size(), limits::roster_count - limits::published_shifts_count);
  EXPECT_EQ(night.head().say(call_in).code, Errc::ok);
}

TEST(Bounds, AFullRosterDropsOnlyAsManyRecentShiftsAsItMust) {
  const Directory full = with_full_roster(begin - 24_h * 10);
  AgedNight night(full);
  EXPECT_EQ(night.problems(), "");
  EXPECT_EQ(night.head().say(SetShift{{}, night.tonight(), "called in"}).code, Errc::ok);
  const PublishRoster import{
      night.room.directory().version, {}, {{p_luc, lyon, begin, begin + 1_h}}};
  EXPECT_EQ(night.actor(p_lead, Role::site_lead, lyon).say(import).code, Errc::ok);
  EXPECT_EQ(night.roster().front(), full.roster.at(2));
}

TEST(Bounds, FiveYearsOfShiftsAndSwapsTakeNoMoreThanOne) {
  AgedNight night;
  for (int week = 0; week < 5 * 52; ++week) {
    ASSERT_EQ(night.head().say(SetShift{{}, night.tonight(), "called in"}).code, Errc::ok);
    night.wait(24_h * 7);
  }
  EXPECT_EQ(night.roster().size(), 54u);
  EXPECT_EQ(night.room.directory().swaps.size(), 53u);
}

TEST(Bounds, FutureShiftsAreNeverDroppedButRaiseATicketUntilSomeAreRemoved) {
  AgedNight night(with_full_roster(begin + 24_h));
  EXPECT_EQ(night.head().say(SetShift{{}, night.tonight(), "x"}).reason.why, Why::roster_full);
  EXPECT_EQ(night.problems(), "table_filling roster;");
  Directory shorter = night.room.directory();
  shorter.roster.resize(6000);
  ++shorter.version;
  night.node(lyon, ApplyDirectory{shorter});
  EXPECT_EQ(night.problems(), "");
}

TEST(Bounds, OneHospitalsStudiesRaiseATicketBeforeAnyIsRefused) {
  ImagingNight night;
  night.is_checked = false;
  const auto filling = [&] {
    return views::filling_tables({night.room.state(), night.room.directory(), night.at});
  };
  for (std::size_t count = 0; count <= limits::unmatched_count * 8 / 10; ++count) {
    ASSERT_TRUE(filling().empty()) << count;
    ASSERT_EQ(night.report(night.study("2." + std::to_string(count), "", "P2")).code, Errc::ok);
  }
  ASSERT_EQ(filling().size(), 1u);
  EXPECT_EQ(filling()[0].table, "hospital_studies");
}

TEST(Bounds, AnExamWithFullListsIsSignedPhonedWithdrawnAndReadAgain) {
  AgedNight night;
  const ExamId exam = night.submit("A");
  for (std::uint64_t n = 1; n <= limits::timeline_count; ++n) {
    night.regulator().say(
        PostMessage{.exam = exam, .message = {n}, .to = Role::reader, .text = "x"});
    night.regulator().say(
        DeferWait{.exam = exam, .wait = "regulator", .minutes = 1, .reason = "busy"});
  }
  ASSERT_EQ(night.exam(exam).messages.size(), limits::messages_count);
  ASSERT_EQ(night.exam(exam).notes.size(), limits::notes_count);
  ASSERT_EQ(night.exam(exam).timeline.size(), limits::timeline_count);
  Actor& anne = night.read(p_anne);
  anne.free();
  anne.accept_offer(night.complete(night.accepted(exam)));
  ASSERT_EQ(anne.sign(exam, 1).code, Errc::ok);
  EXPECT_EQ(night.regulator().say(TellResult{exam, "Dr Fictif", "normal"}).code, Errc::ok);
  night.acknowledge(exam);
  EXPECT_EQ(night.state(exam), ExamState::delivered);
  const auto revise = [&](std::uint64_t id, ReportKind kind) {
    ReviseReport command;
    command.exam = exam;
    command.report = {id};
    command.kind = kind;
    command.text = "text " + std::to_string(id);
    return anne.say(command).code;
  };
  for (std::uint64_t id = 2; id <= limits::reports_per_exam; ++id) revise(id, ReportKind::addendum);
  EXPECT_EQ(revise(98, ReportKind::addendum), Errc::limit_reached);
  EXPECT_EQ(revise(99, ReportKind::withdrawal), Errc::ok);
  EXPECT_EQ(night.exam(exam).children.size(), 1u);
}

TEST(IdleExams, AnUpgradeAndALostCentreOpenNoTaskAndNoPageForThem) {
  AgedNight night(three_centres(), Level{11});
  night.protocolled("A", Urgency::p0);
  night.protocolled("B", Urgency::p1);
  night.wait(24_h * 8);
  const std::size_t tasks = night.count(EventKind::task_opened);
  night.node(lyon, SetLevel{Level{12}});
  EXPECT_EQ(night.problems(), "exams_idle ;");
  night.node(lyon, SiteContact{marseille, {}, false});
  night.wait(24_h);
  EXPECT_EQ(night.count(EventKind::task_opened), tasks);
  EXPECT_EQ(night.problems(), "exams_idle ;");
  EXPECT_EQ(views::idle_exams(night.view()).urgent, 2u);
}

TEST(IdleExams, OnePagesForAWeekAndAgainAfterAnyNews) {
  AgedNight night;
  const ExamId exam = night.protocolled("A", Urgency::p0);
  night.wait(24_h * 7 - 1_min);
  EXPECT_NE(night.problems().find("hospital_waits"), std::string::npos);
  night.wait(24_h);
  ASSERT_EQ(night.regulator().say(CloseTask{exam, TaskKind::find_patient, "gone"}).code, Errc::ok);
  EXPECT_EQ(night.problems(), "exams_idle ;");
  night.requester().say(
      PostMessage{.exam = exam, .message = {1}, .to = Role::reader, .text = "back"});
  EXPECT_EQ(night.idle(), 0u);
  EXPECT_NE(night.problems().find("hospital_waits"), std::string::npos);
}

TEST(IdleExams, ACriticalResultPagesUntilItIsSettledUnlessItWasIdleAtTheUpgrade) {
  AgedNight night(three_centres(), Level{11});
  night.delivered_critical("old");
  night.wait(24_h * 2);
  const ExamId before = night.delivered_critical("before");
  night.wait(24_h * 6);
  night.node(lyon, SetLevel{Level{12}});
  const ExamId after = night.delivered_critical("after");
  night.wait(24_h * 100);
  night.node(lyon, SetLevel{Level{12}});
  EXPECT_EQ(night.idle(), 1u);
  for (const ExamId exam : {after, before}) {
    EXPECT_NE(night.problems().find("critical_waits"), std::string::npos);
    night.regulator().say(TellResult{exam, "doctor", "AVC"});
  }
  EXPECT_EQ(night.problems(), "exams_idle ;");
}

TEST(IdleExams, AnUpgradeSilencesNoPatientWhoWaitsForTheService) {
  AgedNight night(three_centres(), Level{11});
  night.being_read("being read", night.read(p_anne), Urgency::p1);
  night.submit("unclaimed");
  night.ready("unread", Urgency::p1);
  night.regulator().say(Hold{night.ready("held with images"), "a prior"});
  const ExamId unscanned = night.protocolled("unscanned", Urgency::p1);
  night.wait(24_h * 3);
  night.node(lyon, SetLevel{Level{12}});
  EXPECT_EQ(night.idle(), 1u);
  night.complete(unscanned);
  EXPECT_EQ(night.idle(), 0u);
}

TEST(IdleExams, NeitherALongTargetNorALongClosingDelayMakesOne) {
  Directory directory = three_centres();
  directory.rules.target_p3 = directory.rules.close_after = 24_h * 10;
  AgedNight night(directory);
  const ExamId delivered = night.being_read("A", night.read(p_anne));
  night.read(p_anne).sign(delivered, 1);
  night.read(p_anne).away();
  night.acknowledge(delivered);
  night.ready("B", Urgency::p3);
  night.wait(24_h * 9);
  EXPECT_EQ(night.idle(), 0u);
}

TEST(IdleExams, AThousandDoNotPushANewExamOffTheList) {
  AgedNight night;
  night.is_checked = false;
  for (std::size_t n = 0; n < limits::hand_over_count; ++n) night.submit(std::to_string(n));
  night.wait(24_h * 8);
  const ExamId fresh = night.protocolled("new", Urgency::p3);
  EXPECT_EQ(night.idle(), limits::hand_over_count);
  EXPECT_EQ(list_exams(night.room.state(), [](const ExamBrief&) { return true; }).exams.front(),
            fresh);
}

}  // namespace
}  // namespace vigie::room::test
