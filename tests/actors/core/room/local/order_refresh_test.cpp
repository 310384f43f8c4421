// T79: a local exam gets the shared room's changes of its order before it moves.
#include "actors/core/room/rules/order_refresh.hpp"

#include <random>

#include "messages/types/node/basis.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

enum class Change { quiet, text, hazard, side, procedure, patient, doubt };
constexpr int change_count = 7;

Amend changed(Request order, Change change, const std::string& tag) {
  const auto stop = [](auto... concerns) {
    return Assessment{Impact::stop, Concerns::of(concerns...)};
  };
  Assessment assessment{change == Change::quiet ? Impact::quiet : Impact::inform};
  if (change != Change::doubt) order.sealed += "\n" + tag;
  if (change == Change::hazard) assessment = stop(Concern::hazard);
  if (change == Change::doubt) assessment = stop(Concern::set_aside, Concern::side);
  if (change == Change::side) {
    order.side = order.side == Side::left ? Side::right : Side::left;
    assessment = stop(Concern::side);
  } else if (change == Change::procedure) {
    order.procedure = tag;
    assessment = stop(Concern::procedure);
  }
  order.patient_key = change == Change::patient ? PatientKey{7, hash_of(tag).low} : PatientKey{};
  if (change == Change::patient) assessment = stop(Concern::patient);
  return {order, "XO", change == Change::patient, 0, assessment};
}

/// Mia reads an exam in the local room, and the shared room has its order too.
struct BothRooms : TwoRooms {
  explicit BothRooms(bool is_copy = true, Level level = level_max)
      : TwoRooms{Night(with_one_entry_node(), level), {}} {
    Request order = shared.request(edouard, "A");
    order.side = Side::left;
    order.procedure = "knee";
    order.patient_key = {1, 1};
    original = shared.complete(shared.accepted(shared.submit(lyon, order, "NW").exam));
    open();
    exam = is_copy ? copy(original) : local().complete(local().accepted(submit(order)));
    mia().next();
    mia().away();
  }
  Actor& mia() { return local().read(p_mia); }
  const Exam& here() { return local().exam(exam); }
  const Exam& there() { return shared.exam(original); }
  void change(Night& night, ExamId id, Change what, const std::string& tag) {
    EXPECT_EQ(night.node(marseille, changed(night.exam(id).request, what, tag)).code, Errc::ok);
  }
  std::vector<OrderRefresh> due() {
    return order_refreshes(local().room.state(), shared.room.state(), local().at);
  }
  /// As the node does, and again as after a crash.
  void refresh() {
    for (const OrderRefresh& one : due()) {
      EXPECT_FALSE(local().node(marseille, one.command).duplicate);
      EXPECT_TRUE(local().node(marseille, one.command).duplicate);
    }
    EXPECT_TRUE(due().empty());
  }
  Answer sign(std::uint32_t revision) {
    return mia().say(Sign{exam, here().epoch, {++reports}, "normal", {}, revision});
  }
  void acknowledge_and_sign() {
    const std::uint32_t revision = here().stops.revision();
    mia().say(AckChange{{exam, {}}, {}, {}, {}, revision});
    EXPECT_EQ(sign(revision).code, Errc::ok);
    local().acknowledge(exam);
  }

  ExamId original, exam;
  std::uint64_t reports = 0;
};

/// Changes reach the shared room, or both rooms, between two refreshes.
void play_return(std::uint32_t seed) {
  std::mt19937 random(seed);
  const bool is_copy = random() % 2 == 0;
  BothRooms r(is_copy);
  for (int round = 0; round < 3; ++round) {
    const OrderBasis before = current_order(r.here());
    const std::uint32_t revision = r.here().stops.revision(), stops = r.there().stops.count;
    const bool reaches_both = random() % 4 == 0;
    for (auto left = random() % 3; left > 0; --left) {
      const auto what = static_cast<Change>(random() % change_count);
      // Until the rooms have agreed once, this looks like two versions of the first message.
      if (!is_copy && round == 0 && what == Change::quiet) continue;
      const std::string tag = std::to_string(random());
      r.change(r.shared, r.original, what, tag);
      if (reaches_both) r.change(r.local(), r.exam, what, tag);
    }
    const bool is_review_due = has_task(r.here(), TaskKind::review_change);
    const std::uint32_t unrefreshed = r.here().stops.revision();
    r.refresh();
    ASSERT_EQ(r.here().request.sealed, r.there().request.sealed);
    ASSERT_TRUE(current_order(r.here()) == current_order(r.there()));
    ASSERT_EQ(has_task(r.here(), TaskKind::review_change), is_review_due);
    if (reaches_both || r.there().stops.count == stops) {
      ASSERT_EQ(r.here().stops.revision(), unrefreshed) << "a needless stop";
    }
    if (!differences(before, r.there()).empty()) {
      ASSERT_EQ(r.sign(revision).reason.why, Why::request_changed);
    }
  }
  r.acknowledge_and_sign();
  const std::uint32_t stops = r.there().stops.count;
  ASSERT_EQ(r.hand_over(r.exam), r.original);
  EXPECT_TRUE(is_final(r.there().state) && !is_report_suspended(r.there()));
  EXPECT_EQ(r.there().stops.count, stops);
  EXPECT_FALSE(has_task(r.there(), TaskKind::local_conflict));
}

TEST(OrderRefresh, TheReaderGetsEachSharedChangeOnceAndTheirReportThenFits) {
  for (std::uint32_t seed = 1; seed <= 40 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    play_return(seed);
  }
}

TEST(OrderRefresh, ALocalChangeAloneIsLeftToTheImport) {
  for (const bool is_copy : {true, false}) {
    BothRooms r(is_copy);
    r.change(r.local(), r.exam, Change::side, "local");
    EXPECT_TRUE(r.due().empty());
    r.change(r.shared, r.original, Change::quiet, "shared");
    EXPECT_TRUE(r.due().empty());
  }
}

TEST(OrderRefresh, AfterChangesInBothRoomsTheSharedOrderStandsAndARegulatorPhones) {
  BothRooms r;
  r.change(r.local(), r.exam, Change::hazard, "local");
  r.change(r.shared, r.original, Change::side, "shared");
  r.shared.regulator().say(CloseTask{r.original, TaskKind::review_change, "seen"});
  ASSERT_TRUE(r.due().at(0).is_conflict);
  r.refresh();
  EXPECT_EQ(r.here().request.side, Side::right);
  EXPECT_TRUE(current_order(r.here()) == current_order(r.there()));
  EXPECT_TRUE(r.here().stops.unacked.contains(Concern::set_aside));
  r.acknowledge_and_sign();
  r.hand_over(r.exam);
  EXPECT_TRUE(has_task(r.there(), TaskKind::review_change));
  EXPECT_TRUE(r.there().stops.unreviewed ==
              Concerns::of(Concern::set_aside, Concern::hazard, Concern::side));
}

TEST(OrderRefresh, AChangeThatNoRegulatorHadToReviewInTheSharedRoomIsReviewedNow) {
  TwoRooms rooms;
  const ExamId original = rooms.shared.submit("A");
  Night& local = rooms.open();
  const ExamId exam = local.complete(local.accepted(rooms.copy(original)));
  rooms.shared.node(lyon, changed(rooms.shared.exam(original).request, Change::procedure, "hip"));
  local.node(
      marseille,
      order_refreshes(local.room.state(), rooms.shared.room.state(), local.at).at(0).command);
  EXPECT_EQ(local.exam(exam).request.procedure, "hip");
  EXPECT_TRUE(has_task(rooms.shared.exam(rooms.hand_over(exam)), TaskKind::review_change));
}

TEST(OrderRefresh, AChildExamAndAnUnsentTextFollow) {
  BothRooms r;
  const ExamId child = r.mia().say(AskRead{r.exam, Purpose::opinion, {}, {}, {}, false, "?"}).exam;
  r.mia().say(Preliminary{r.exam, r.here().epoch, {99}, "left knee"});
  r.change(r.shared, r.original, Change::side, "shared");
  r.refresh();
  const Exam& opinion = r.local().exam(child);
  EXPECT_TRUE(has(opinion.flags, ExamFlag::unacked_change));
  EXPECT_TRUE(current_order(opinion) == current_order(r.there()));
  EXPECT_TRUE(is_report_suspended(r.here()));
  EXPECT_EQ(std::ranges::count_if(r.here().deliveries, &Delivery::has_report), 0);
}

TEST(OrderRefresh, ASignedReportThatWaitsForItsHospitalIsSuspended) {
  BothRooms r;
  ASSERT_EQ(r.sign(1).code, Errc::ok);
  r.change(r.shared, r.original, Change::patient, "shared");
  r.refresh();
  EXPECT_TRUE(is_report_suspended(r.here()));
}

TEST(OrderRefresh, APausedReaderWhoIgnoresTheRefusalOfTheirTextLosesTheExam) {
  enum Reaction { none, acknowledges, resumes, has_not_signed };
  for (const Reaction reaction : {none, acknowledges, resumes, has_not_signed}) {
    BothRooms r;
    r.change(r.shared, r.original, Change::side, "shared");
    r.refresh();
    if (reaction != has_not_signed) {
      ASSERT_EQ(r.sign(1).code, Errc::stale);
    }
    if (reaction == acknowledges) r.mia().say(AckChange{{r.exam, {}}, {}, {}, {}, 2});
    if (reaction == resumes) r.mia().free();
    r.local().pass(89_s);
    EXPECT_TRUE(r.due().empty());
    r.local().pass(1_s);
    r.refresh();
    ASSERT_EQ(r.mia().in_hand() == r.exam, reaction != none) << reaction;
    if (reaction == none) {
      EXPECT_EQ(r.shared.state(r.hand_over(r.exam)), ExamState::ready);
    }
  }
}

TEST(OrderRefresh, TheReaderIsAskedOnceAboutACancellation) {
  for (const bool is_granted : {true, false}) {
    BothRooms r;
    r.shared.node(lyon, Cancel{{r.original, {}}, "hospital"});
    r.refresh();
    ASSERT_TRUE(has(r.here().flags, ExamFlag::cancel_asked));
    EXPECT_EQ(r.mia().say(AnswerCancel{r.exam, is_granted, "why"}).code, Errc::ok);
    EXPECT_TRUE(r.due().empty());
  }
}

TEST(OrderRefresh, AnotherPatientsOrderWithTheSameNumberIsLeftAlone) {
  BothRooms r;
  Request order = r.shared.request(edouard, "B");
  order.patient_key = {2, 2};
  r.shared.submit(lyon, order, "NW");
  order.patient_key = {3, 3};
  order.side = Side::right;
  r.local().complete(r.local().accepted(r.submit(order)));
  EXPECT_TRUE(r.due().empty());
}

TEST(OrderRefresh, ALocalRoomAtLevel12AndAPersonRefreshNothing) {
  BothRooms old(true, Level{12}), now;
  for (BothRooms* r : {&old, &now}) r->change(r->shared, r->original, Change::side, "shared");
  EXPECT_TRUE(old.due().empty());
  const ReadHere command = now.due().at(0).command;
  old.local().node(marseille, command);
  now.local().regulator().say(command);
  for (BothRooms* r : {&old, &now}) EXPECT_EQ(r->here().request.side, Side::left);
}

}  // namespace
}  // namespace vigie::room::test
