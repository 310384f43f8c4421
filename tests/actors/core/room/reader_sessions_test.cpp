// A reader's mode, post and centre (T50). Night::apply() checks that each change of state is sent.
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

ReaderState state_of_reader(const Actor& reader) {
  return reader_state(reader.night->room.state(), reader.record());
}

void expire_lease(const Actor& reader) {
  EXPECT_EQ(reader.night->node(lyon, ExpireSession{reader.session, reader.incarnation}).code,
            Errc::ok);
}

void return_after(Actor& reader, Millis absence) {
  reader.night->pass(absence);
  EXPECT_EQ(reader.attach(lyon, next(reader.incarnation)).code, Errc::ok);
}

TEST(ReaderSessions, EachModeOutlastsTheLeaseForAnHourFromLevel11) {
  for (const ReaderMode mode : {ReaderMode::free, ReaderMode::away, ReaderMode::rest}) {
    for (const auto& [level, absence] :
         {std::pair{level_max, 3599_s}, {level_max, 1_h}, {Level{10}, 1_s}}) {
      Night night(three_centres(), level);
      Actor& anne = night.read(p_anne);
      anne.be(mode);
      expire_lease(anne);
      EXPECT_FALSE(state_of_reader(anne).is_in_contact);
      EXPECT_EQ(night.state(night.ready("1")), ExamState::ready);
      return_after(anne, absence);
      const ReaderMode expected = absence == 3599_s ? mode : ReaderMode::off;
      EXPECT_EQ(state_of_reader(anne).mode, expected);
      EXPECT_EQ(state_of_reader(anne).is_offered(), expected == ReaderMode::free);
    }
  }
}

TEST(ReaderSessions, ALogoutEndsTheMode) {
  Night night;
  Actor& anne = night.read(p_anne);
  anne.free();
  anne.say(Detach{});
  return_after(anne, 1_s);
  EXPECT_EQ(state_of_reader(anne).mode, ReaderMode::off);
}

TEST(ReaderSessions, AReturningReaderLearnsWhyTheyAreOffDutyUntilTheyChoose) {
  for (const OffDuty cause : {OffDuty::missed_offer, OffDuty::set_away}) {
    Night night;
    Actor& anne = night.read(p_anne);
    anne.free();
    night.ready("1");
    if (cause == OffDuty::set_away) night.head().say(SetAway{p_anne, "left the room"});
    night.wait(31_s);
    expire_lease(anne);
    return_after(anne, 70_s);
    EXPECT_EQ(state_of_reader(anne).off_duty, cause);
    anne.away();
    EXPECT_EQ(state_of_reader(anne).off_duty, OffDuty::none);
  }
}

TEST(ReaderSessions, OnlyAnAbsentReaderWithoutAnExamYieldsAPost) {
  for (const bool has_exam : {false, true}) {
    Directory directory = three_centres();
    std::ranges::find(directory.sites, bordeaux, &Site::id)->posts = 1;
    std::ranges::find(directory.people, p_bruno, &Person::id)->site = bordeaux;
    Night night(directory);
    Actor& bruno = night.read(p_bruno);
    bruno.say(Detach{});
    Actor& anne = night.read(p_anne);
    anne.free();
    if (has_exam) night.being_read("1", anne);
    EXPECT_EQ(bruno.attach(lyon, {2}).code, Errc::site_full);
    night.node(bordeaux, ReaderContact{anne.session, anne.incarnation, false});
    EXPECT_EQ(listed_mode(anne.record()), ReaderMode::away);
    EXPECT_EQ(bruno.attach(lyon, {2}).code, has_exam ? Errc::site_full : Errc::ok);
    EXPECT_EQ(anne.record().live, has_exam);
  }
}

TEST(ReaderSessions, TheStateHasTheLeaseAndTheExamSetAside) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("1", anne);
  EXPECT_EQ(state_of_reader(anne).lease, 180_s);
  anne.say(Suspend{exam, night.exam(exam).epoch});
  const ExamId urgent = night.ready("2", Urgency::p0);
  EXPECT_EQ(state_of_reader(anne).set_aside, exam);
  EXPECT_EQ(state_of_reader(anne).exam(), urgent);
}

TEST(ReaderSessions, ThePostComesBeforeTheShiftAndTheHomeCentre) {
  Directory directory = three_centres();
  ASSERT_TRUE(directory.normalise());
  const auto centre = [&](const char* post) {
    return centre_of_reader(directory, p_anne, post, begin);
  };
  EXPECT_EQ(centre("M1"), bordeaux);
  directory.roster = {{p_anne, lyon, begin, begin + 1_h}};
  std::ranges::find(directory.sites, marseille, &Site::id)->enrolled = {{"M1"}, {"both"}};
  std::ranges::find(directory.sites, bordeaux, &Site::id)->enrolled = {{"both"}};
  EXPECT_EQ(centre(""), lyon);
  EXPECT_EQ(centre("M1"), marseille);
  EXPECT_EQ(centre("both"), bordeaux);
}

}  // namespace
}  // namespace vigie::room::test
