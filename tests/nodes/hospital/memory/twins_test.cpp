// One examination that is requested in both rooms during a cut. The patients are fictitious.
#include <string>
#include <tuple>
#include <vector>

#include "nodes/hospital/memory/twin_verdicts.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

enum class Way { written, form, phone, phone_with_name, phone_unnamed };
enum class Stage { waiting, reported, closed };
constexpr Way all_ways[] = {Way::written, Way::form, Way::phone, Way::phone_with_name,
                            Way::phone_unnamed};

struct TwinRooms : TwoRooms {
  void cut(bool is_cut = true) { shared.node(lyon, SiteContact{marseille, {}, !is_cut}); }

  Request request(Way way, bool is_other_patient = false) {
    Request r = shared.request("N" + std::to_string(++count));
    if (way != Way::written) r.key.authority = way == Way::form ? "board" : "phone";
    if (way >= Way::phone) r.flags = ExamFlag::phoned;
    if (way <= Way::phone) r.patient_key = {1, is_other_patient ? 3u : 2u};
    r.sealed = "vigie-sealed 1\n";
    if (way == Way::phone_unnamed) return r;
    r.sealed += is_other_patient ? "id.birth_name=FICTIF\nid.given=Paul\nid.birth_date=19620101\n"
                                 : "id.birth_name=ESSAI\nid.given=Anne\nid.birth_date=19510423\n";
    return r;
  }
  /// @param copy For the local room: the shared one, if the cut came after its last order.
  ExamId enter(Night& night, const Request& order, const State* copy = nullptr) {
    Command command = Submit{{order}, "M" + std::to_string(++count)};
    hospital::compare_with_twins(night.room.state(), copy, command);
    const SiteId entry = &night == &shared ? lyon : marseille;
    const Answer answer = order.flags == ExamFlag::phoned ? night.regulator().say(command)
                                                          : night.node(entry, command);
    EXPECT_EQ(answer.code, Errc::ok);
    return answer.exam;
  }
  ExamId bring(ExamId exam, Stage stage) {
    if (stage == Stage::waiting) return exam;
    shared.read(p_lea).next();
    shared.complete(shared.accepted(exam));
    EXPECT_EQ(shared.read(p_lea).sign(exam, 1).code, Errc::ok);
    shared.acknowledge(exam);
    if (stage == Stage::reported) return exam;
    shared.wait(13_h);
    shared.regulator().say(CloseTask{exam, TaskKind::order_awaited, "demain"});
    shared.tick();
    EXPECT_FALSE(shared.has_exam(exam));
    return exam;
  }
  void come_back(ExamId exam) {
    cut(false);
    Command command = ImportExams{{move(exam).record}};
    hospital::compare_with_twins(shared.room.state(), nullptr, command);
    shared.at = std::max(shared.at, local().at);
    EXPECT_EQ(shared.node(marseille, command).code, Errc::ok);
  }
  int tasks() const {
    int found = 0;
    for (const auto& [id, slot] : shared.room.state().exams().slots()) {
      found += has_task(slot.record, TaskKind::phoned_before) ||
               has_task(slot.record, TaskKind::local_conflict);
    }
    return found;
  }

  int count = 0;
};

class Twins : public ::testing::TestWithParam<std::tuple<Way, Stage, bool>>, protected TwinRooms {
 protected:
  /// The other request came by `second`.
  int expected(Way second) const {
    return !is_other || way == Way::phone_unnamed || second == Way::phone_unnamed;
  }
  const Way way = std::get<0>(GetParam());
  const Stage stage = std::get<1>(GetParam());
  const bool is_other = std::get<2>(GetParam());
};
INSTANTIATE_TEST_SUITE_P(EveryWay, Twins,
                         ::testing::Combine(::testing::ValuesIn(all_ways),
                                            ::testing::Values(Stage::waiting, Stage::reported,
                                                              Stage::closed),
                                            ::testing::Bool()));

TEST_P(Twins, TheImportOpensOneTaskUnlessTheyAreKnownToDiffer) {
  for (const Way second : all_ways) {
    TwinRooms rooms;
    rooms.cut();
    Night& alone = rooms.open();
    const ExamId exam = rooms.enter(alone, rooms.request(second, is_other));
    rooms.read(alone.complete(alone.accepted(exam)), 2);
    rooms.bring(rooms.enter(rooms.shared, rooms.request(way)), stage);
    rooms.come_back(exam);
    // The room keeps no name of a closed exam that has a patient number.
    const bool is_unknowable =
        stage == Stage::closed && way <= Way::phone && second == Way::phone_with_name;
    EXPECT_EQ(rooms.tasks(), is_unknowable ? 1 : expected(second)) << static_cast<int>(second);
  }
}

TEST_P(Twins, AWrittenOrderAfterTheReturnIsNoticedAndCanBeLinked) {
  cut();
  const ExamId first = enter(shared, request(way));
  cut(false);
  bring(first, stage);
  const Request order = request(Way::written, is_other);
  const ExamId second = enter(shared, order);
  EXPECT_EQ(tasks(), way == Way::written ? 0 : expected(Way::written));
  if (tasks() == 0) return;
  LinkOrder link{first, {}, second};
  if (stage == Stage::closed) link.record = shared.archive.back().bytes;
  ASSERT_EQ(shared.regulator().say(link).code, Errc::ok);
  EXPECT_EQ(shared.exam(first).request.key, order.key);
  EXPECT_EQ(tasks(), 0);
}

TEST_P(Twins, ALocalRoomKnowsTheCallsFromBeforeTheCutAndAsksOnce) {
  if (way < Way::phone) return;
  bring(enter(shared, request(way)), stage);
  const ExamId exam = enter(open(), request(Way::written, is_other), &shared.room.state());
  EXPECT_EQ(has_task(local().exam(exam), TaskKind::phoned_before), expected(Way::written));
  local().regulator().say(CloseTask{exam, TaskKind::phoned_before, "un autre examen"});
  come_back(exam);
  EXPECT_EQ(tasks(), 0);
}

struct TwinCases : ::testing::Test, TwinRooms {};

TEST_F(TwinCases, ACallThatIsEnteredAfterTheImportIsNoticed) {
  come_back(enter(open(), request(Way::written)));
  enter(shared, request(Way::phone_with_name, true));
  EXPECT_EQ(tasks(), 0);
  enter(shared, request(Way::phone_with_name));
  EXPECT_EQ(tasks(), 1);
}

TEST_F(TwinCases, ADuplicateFromJustBeforeTheCutIsDetectedGetsOneTask) {
  for (const Way way : {Way::form, Way::phone, Way::phone_with_name, Way::phone_unnamed}) {
    for (const bool is_order_first : {true, false}) {
      TwinRooms rooms;
      rooms.enter(rooms.shared, rooms.request(is_order_first ? Way::written : way));
      rooms.enter(rooms.shared, rooms.request(is_order_first ? way : Way::written));
      rooms.shared.wait(20_s);
      rooms.cut();
      EXPECT_EQ(rooms.tasks(), 1) << static_cast<int>(way) << ' ' << is_order_first;
    }
  }
}

TEST_F(TwinCases, ACutOpensNoTaskForAnEarlierCallOrAnotherPatient) {
  enter(shared, request(Way::written));
  enter(shared, request(Way::phone));
  shared.wait(6_min);
  enter(shared, request(Way::phone, true));
  cut();
  EXPECT_EQ(tasks(), 0);
}

TEST_F(TwinCases, ASecondCutKeepsTheVerdictsOfTheFirst) {
  enter(shared, request(Way::written));
  cut();
  enter(shared, request(Way::phone_with_name, true));
  cut(false);
  cut();
  EXPECT_EQ(tasks(), 0);
}

TEST_F(TwinCases, EveryCallThatAnImportedReportMayRepeatGetsTheTask) {
  cut();
  Night& alone = open();
  const ExamId exam = enter(alone, request(Way::written));
  read(alone.complete(alone.accepted(exam)), 2);
  for (int i = 0; i < 20; ++i) enter(shared, request(Way::phone_unnamed));
  for (int i = 0; i < 20; ++i) enter(shared, request(Way::phone_with_name, true));
  come_back(exam);
  EXPECT_EQ(tasks(), 20);
}

TEST_F(TwinCases, AnOrderKeepsItsTaskUntilEverySimilarCallHasAnotherOrder) {
  cut();
  std::vector<ExamId> calls;
  for (int i = 0; i < 8; ++i) calls.push_back(enter(shared, request(Way::phone_unnamed)));
  const ExamId order = enter(shared, request(Way::written));
  for (; !calls.empty(); calls.pop_back()) {
    EXPECT_TRUE(has_task(shared.exam(order), TaskKind::phoned_before)) << calls.size();
    const ExamId other = enter(shared, request(Way::written, true));
    ASSERT_EQ(shared.regulator().say(LinkOrder{calls.back(), {}, other}).code, Errc::ok);
  }
  EXPECT_EQ(tasks(), 0);
}

TEST_F(TwinCases, OnlyANumberOrAFullIdentityIsMoreThanAResemblance) {
  for (const Way way : {Way::phone, Way::phone_with_name, Way::phone_unnamed}) {
    TwinRooms rooms;
    rooms.cut();
    rooms.enter(rooms.shared, rooms.request(way));
    const ExamId order = rooms.enter(rooms.shared, rooms.request(Way::written));
    EXPECT_EQ(rooms.tasks(), 1);
    EXPECT_EQ(rooms.shared.exam(order).has_only_similar_twins, way == Way::phone_unnamed);
  }
}

TEST_F(TwinCases, TheNameOutweighsAMisheardNumberAndSide) {
  Request call = request(Way::phone), order = request(Way::written);
  call.patient_key = {9, 9};
  call.side = Side::left;
  order.side = Side::right;
  const ExamId exam = enter(open(), order);
  enter(shared, call);
  come_back(exam);
  EXPECT_EQ(tasks(), 1);
}

TEST_F(TwinCases, ANumberThatWasTypedDuringACutIsNoticedAfterItsExamHasClosed) {
  cut();
  Request order = request(Way::written);
  bring(enter(shared, order), Stage::closed);
  cut(false);
  order.procedure = "T1^Scanner thoracique";
  enter(shared, order);
  EXPECT_EQ(tasks(), 1);
}

TEST_F(TwinCases, AVitalOrderKeepsItsStandingProtocol) {
  for (const Urgency asked : {Urgency::p0, Urgency::p2}) {
    TwinRooms rooms;
    ExamId exam;
    for (const Way way : {Way::phone, Way::written}) {
      Request order = rooms.request(way);
      order.establishment = edouard;
      order.key.legal_entity = {edouard.value};
      order.key.number = "N1";
      order.modality = Modality::cr;
      order.protocol = "RX v1";
      order.asked = asked;
      exam = rooms.enter(rooms.shared, order);
    }
    EXPECT_EQ(rooms.tasks(), 1);
    EXPECT_EQ(rooms.shared.state(exam),
              asked == Urgency::p0 ? ExamState::protocolled : ExamState::requested);
  }
}

TEST_F(TwinCases, AFollowUpThroughTheSameCentreIsQuiet) {
  shared.submit(marseille, request(Way::written), "first");
  come_back(enter(open(), request(Way::written), &shared.room.state()));
  EXPECT_EQ(tasks(), 0);
}

}  // namespace
}  // namespace vigie::room::test
