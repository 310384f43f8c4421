// The local room of a centre that works alone (T35 to T39).
#include <algorithm>
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct LocalRoom : ::testing::Test, TwoRooms {};

TEST_F(LocalRoom, StartsEmptyAndNumbersItsExamsApart) {
  const ExamId before = shared.submit("A1");
  Night& here = open();
  EXPECT_EQ(here.room.state().exams().size(), 0u);
  const ExamId exam = submit(here.request("A2"));
  EXPECT_TRUE(is_local_exam(exam));
  EXPECT_FALSE(is_local_exam(before));
  const std::string number = exam_number(here.room.directory(), exam);
  EXPECT_TRUE(number.starts_with("MRS-U")) << number;
  EXPECT_EQ(*typed_exam_number(here.room.directory(), number), exam);
  EXPECT_EQ(*parse_exam_number(here.room.directory(), std::to_string(exam.value)), exam);
  EXPECT_FALSE(parse_exam_number(here.room.directory(), "MRS-" + number.substr(5)));
}

TEST_F(LocalRoom, NeverRepeatsANumberInALaterOpening) {
  const ExamId lost = submit(open().request("A1"));
  const ExamId second = submit(open().request("A2"));
  EXPECT_GT(second, lost) << "although the shared room never heard of it";
  hand_over(second);
  const FoundLocalRoom clock_set_back = local_founding(shared.room.state(), marseille, 1);
  room = std::make_unique<Night>(clock_set_back, shared.at);
  EXPECT_GT(submit(local().request("A3")), second);
}

TEST_F(LocalRoom, CannotBeFoundedInTheSharedRoom) {
  FoundLocalRoom command = local_founding(shared.room.state(), marseille, 7);
  ++command.directory.version;
  EXPECT_EQ(shared.node(marseille, command).reason.why, Why::no_local_room);
  EXPECT_EQ(shared.room.state().local_room(), 0u);
}

TEST_F(LocalRoom, TakesANewerDirectoryFromItsNodeAndNoOtherChange) {
  Night& here = open();
  Actor& admin = here.actor(p_admin, Role::administrator, marseille);
  for (const Command& command : {Command{ApplyDirectory{}}, Command{ChangeKey{}},
                                 Command{ChangeSite{}}, Command{RotateKey{}}}) {
    EXPECT_EQ(admin.say(command).reason.why, Why::not_in_local_room) << name_of(command);
  }
  FoundLocalRoom newer =
      local_founding(shared.room.state(), marseille, here.room.state().local_room());
  EXPECT_TRUE(here.node(marseille, newer).duplicate);
  ++newer.directory.version;
  std::ranges::find(newer.directory.keys, key_of(p_admin), &Key::id)->revoked = true;
  EXPECT_EQ(here.node(marseille, newer).code, Errc::ok);
  EXPECT_EQ(admin.say(Detach{}).code, Errc::unknown_key);
}

TEST_F(LocalRoom, AReaderRegulatesAndSteersAndTheDutyHeadReviewsIt) {
  Night& here = open();
  const ExamId by_regulator = here.accepted(submit(here.request("A1")));
  const ExamId exam = submit(here.request("A2")), steered = submit(here.request("A3"));
  Actor& pia = here.actor(p_pia, Role::regulator, marseille);
  EXPECT_EQ(pia.claim(exam).code, Errc::ok);
  EXPECT_EQ(pia.accept(exam).code, Errc::ok);
  EXPECT_EQ(here.actor(p_mia, Role::duty_head, marseille).say(Bypass{steered, "dying"}).code,
            Errc::ok);
  EXPECT_TRUE(has_task(shared.exam(hand_over(exam)), TaskKind::review_local));
  EXPECT_TRUE(has_task(shared.exam(hand_over(steered)), TaskKind::review_local));
  EXPECT_FALSE(has_task(shared.exam(hand_over(by_regulator)), TaskKind::review_local));
  Proposal attach;
  attach.key = key_of(p_pia);
  attach.door = marseille;
  attach.command = Attach{{77}, {1}, {}, Role::duty_head, {}, {}};
  EXPECT_EQ(shared.apply(attach).code, Errc::unauthorised);
}

TEST_F(LocalRoom, ItsReadersReadUnderEveryAgreementWhateverTheRoster) {
  Directory d = with_one_entry_node();
  d.version = 2;
  d.groups[0].sites = {lyon};
  d.roster = {{p_pia, marseille, begin, begin + 8_h}};
  ASSERT_EQ(shared.node(lyon, ApplyDirectory{d}).code, Errc::ok);
  const ExamId exam = order_and_read(open().request("A1"), 1);
  EXPECT_EQ(local().state(exam), ExamState::delivered);
  EXPECT_EQ(std::ranges::count(local().room.directory().groups[0].sites, bordeaux), 1)
      << "a visitor from Bordeaux reads too";
}

TEST_F(LocalRoom, AReportIsFinalOnlyIfNoOtherCentreCanReadTheExam) {
  shared.submit("KNOWN");
  Night& here = open();
  const auto is_preliminary = [&](ExamId id) {
    return has(here.exam(id).flags, ExamFlag::goes_preliminary);
  };
  EXPECT_FALSE(is_preliminary(submit(here.request("NEW"))));
  EXPECT_TRUE(is_preliminary(submit(here.request("KNOWN"))));
  const ExamId two_entry_nodes = here.submit(marseille, here.request(edouard, "E1"), "M").exam;
  EXPECT_TRUE(is_preliminary(two_entry_nodes)) << "even if the node did not say so";
  Actor& mia = here.read(p_mia);
  mia.next();
  here.complete(here.accepted(two_entry_nodes));
  EXPECT_EQ(mia.sign(two_entry_nodes, 1).reason.why, Why::sent_preliminary);
  EXPECT_EQ(here.exam(two_entry_nodes).deliveries.at(0).owner, marseille);
  EXPECT_TRUE(has_task(here.exam(two_entry_nodes), TaskKind::phone_preliminary));
  mia.say(TellResult{two_entry_nodes, "urgentiste", "normal"});
  EXPECT_FALSE(has_task(here.exam(two_entry_nodes), TaskKind::phone_preliminary));
}

TEST_F(LocalRoom, ARepeatedOrderIsOneExamWhateverTheNodeDoubts) {
  Night& here = open();
  Request request = here.request("A1");
  const ExamId exam = submit(request);
  request.flags = ExamFlag::goes_preliminary;
  EXPECT_TRUE(here.submit(marseille, request, "MSG-A1").duplicate);
  EXPECT_FALSE(has(here.exam(exam).flags, ExamFlag::goes_preliminary));
  EXPECT_FALSE(has(shared.exam(shared.submit(marseille, request, "M").exam).flags,
                   ExamFlag::goes_preliminary));
}

TEST_F(LocalRoom, ClosesNothingAndSurvivesASnapshot) {
  Night& here = open();
  order_and_read(here.request("A1"), 1);
  here.requester().cancel(submit(here.request("A2")));
  here.wait(48_h);
  here.wait(48_h);
  EXPECT_EQ(here.room.state().exams().size(), 2u);
  const auto loaded = through_snapshot(here.room);
  ASSERT_TRUE(loaded);
  EXPECT_EQ(loaded->state().local_room(), here.room.state().local_room());
}

TEST_F(LocalRoom, ReadHereCopiesTheOrderAndItsProtocolOnce) {
  const ExamId waiting = shared.protocolled("A1");
  const ExamId held = shared.being_read("A2", shared.read(p_lea));
  Night& here = open();
  const auto by_node = [&](ExamId id) {
    return here.node(marseille, ReadHere{id, {}, record_for_local(shared.room.state(), id)});
  };
  const ExamId first = by_node(waiting).exam;
  EXPECT_EQ(here.state(first), ExamState::protocolled);
  EXPECT_EQ(here.exam(first).protocol, "TDM v1");
  EXPECT_EQ(by_node(held).code, Errc::wrong_state) << "only a person asks for a second reading";
  EXPECT_EQ(here.regulator().say(ReadHere{held, ""}).reason.why, Why::reason_size);
  EXPECT_EQ(here.regulator().say(ReadHere{{99}, "r"}).reason.why, Why::not_readable_here);
  const ExamId second = copy(held);
  EXPECT_EQ(here.state(second), ExamState::ready);
  EXPECT_TRUE(has(here.exam(second).flags, ExamFlag::goes_preliminary));
  EXPECT_EQ(copy(held), second);
  EXPECT_EQ(here.count(EventKind::protocol_assigned), 0u) << "the hospital has its protocol";
}

TEST_F(LocalRoom, AnAssignedExamFinishesBeforeItMoves) {
  Night& here = open();
  Actor& mia = here.read(p_mia);
  const ExamId exam = here.being_read("A1", mia);
  const auto step = [&] { return return_step(here.room.state(), here.exam(exam)); };
  here.node(marseille, MoveExams{{exam}});
  EXPECT_EQ(here.state(exam), ExamState::reading);
  mia.sign(exam, 1);
  EXPECT_EQ(step(), ReturnStep::stay) << "its report is on its way";
  here.wait(31_s);
  EXPECT_EQ(step(), ReturnStep::move);
  EXPECT_EQ(shared.exam(hand_over(exam)).deliveries.at(0).state, DeliveryState::pending);
}

TEST_F(LocalRoom, AMovedExamIsNotOfferedUntilAPersonTakesItBack) {
  Night& here = open();
  Actor& mia = here.read(p_mia);
  mia.free();
  const ExamId exam = here.ready("A1");
  const ExportedExam exported = move(exam);
  EXPECT_FALSE(mia.in_hand());
  EXPECT_EQ(here.regulator().say(Resume{exam}).code, Errc::moved);
  EXPECT_EQ(mia.say(ReadHere{exam, "cut again"}).code, Errc::ok);
  EXPECT_EQ(mia.in_hand(), exam);
  EXPECT_TRUE(has(here.exam(exam).flags, ExamFlag::goes_preliminary));
  here.node(marseille, RemoveExams{{{exam, exported.hash}}});
  EXPECT_TRUE(here.has_exam(exam));
}

TEST_F(LocalRoom, AnExamThatChangedSinceItsExportIsImportedAgain) {
  Night& here = open();
  const ExamId exam = here.protocolled("A1");
  const ExportedExam first = move(exam);
  import(first);
  here.complete(exam);
  here.node(marseille, RemoveExams{{{exam, first.hash}}});
  ASSERT_TRUE(here.has_exam(exam));
  EXPECT_EQ(shared.state(exam), ExamState::protocolled);
  EXPECT_EQ(shared.state(hand_over(exam)), ExamState::ready);
}

}  // namespace
}  // namespace vigie::room::test
