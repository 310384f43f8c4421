// The import of a local room's exams into the shared room (T40 to T42).
#include <algorithm>
#include <random>

#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct Import : ::testing::Test, TwoRooms {
  std::vector<ReportKind> kinds_of(ExamId exam) const {
    std::vector<ReportKind> kinds;
    for (const Report& report : shared.exam(exam).reports) kinds.push_back(report.kind);
    return kinds;
  }
  bool was_told_twice(const Actor& reader) const {
    return std::ranges::any_of(shared.events, [&](const Event& event) {
      return event.kind == EventKind::read_twice && event.session == reader.session;
    });
  }
  bool has_conflict(ExamId exam) const {
    return has_task(shared.exam(exam), TaskKind::local_conflict);
  }
  static Request with_side(Request request, Side side) {
    request.side = side;
    return request;
  }
  static Request of_patient(Request request, std::uint64_t patient) {
    request.patient_key = {patient, patient};
    return request;
  }
  /// Lea signs it in the shared room, and it closes.
  void read_and_close(ExamId exam) {
    Actor& lea = shared.read(p_lea);
    lea.next();
    lea.sign(exam, 50);
    shared.acknowledge(exam);
    shared.wait(13_h);
    ASSERT_FALSE(shared.has_exam(exam));
  }
};

TEST_F(Import, AFinalReportArrivesDeliveredAndIsNotSentAgain) {
  const ExamId exam = order_and_read(open().request("A1"), 1);
  const Exam before = local().exam(exam);
  local().pass(10_min);
  EXPECT_EQ(hand_over(exam), exam);
  EXPECT_EQ(shared.state(exam), ExamState::delivered);
  EXPECT_EQ(shared.exam(exam).signed_at, before.signed_at);
  EXPECT_EQ(shared.exam(exam).protocol, "TDM v1");
  EXPECT_EQ(shared.count(EventKind::delivery_owed), 0u);
  EXPECT_TRUE(shared.submit(marseille, shared.request("A1"), "MSG-A1").duplicate);
}

TEST_F(Import, APreliminaryReportIsFollowedByTheFinalOne) {
  const ExamId exam = hand_over(order_and_read(open().request(edouard, "E1"), 1));
  EXPECT_EQ(shared.state(exam), ExamState::validated);
  EXPECT_EQ(shared.exam(exam).deliveries.at(0).owner, lyon);
  EXPECT_EQ(shared.exam(exam).deliveries.at(0).state, DeliveryState::pending);
  shared.acknowledge(exam);
  EXPECT_TRUE(shared.exam(exam).tasks.empty());
}

TEST_F(Import, AWaitingExamKeepsItsPlaceAndIsOffered) {
  Actor& lea = shared.read(p_lea);
  lea.free();
  const ExamId exam = open().ready("A1"), request = local().submit("A2");
  const FedTime ready_at = local().exam(exam).ready_at;
  local().pass(20_s);
  hand_over(exam);
  EXPECT_EQ(lea.in_hand(), exam);
  EXPECT_EQ(shared.exam(exam).ready_at, ready_at);
  hand_over(request);
  EXPECT_EQ(shared.state(request), ExamState::requested);
  EXPECT_NE(shared.said(EventKind::request_submitted), nullptr) << "for older consoles";
}

TEST_F(Import, AKnownWaitingExamGainsWhatItsHospitalSaid) {
  const ExamId changed = shared.protocolled("A1"), cancelled = shared.protocolled("A2");
  Night& here = open();
  const ExamId first = copy(changed), second = copy(cancelled);
  here.node(marseille, Amend{with_side(here.request("A1"), Side::left), "M"});
  here.complete(first);
  here.node(marseille, Cancel{{second, {}}, "no longer"});
  here.node(marseille, DeliveryResult{second, {}, 0, DeliveryOutcome::acked, "AA"});
  EXPECT_EQ(hand_over(first), changed);
  EXPECT_EQ(shared.state(changed), ExamState::ready);
  EXPECT_EQ(shared.exam(changed).request.side, Side::left);
  EXPECT_FALSE(has_conflict(changed));
  EXPECT_EQ(shared.state(hand_over(second)), ExamState::cancelled);
  EXPECT_TRUE(is_delivered(shared.exam(cancelled))) << "the hospital has its notice";
}

TEST_F(Import, ChangesOnBothSidesAreLeftToTheDutyHead) {
  const ExamId exam = shared.protocolled("A1");
  Night& here = open();
  const ExamId copied = copy(exam);
  here.node(marseille, Amend{with_side(here.request("A1"), Side::left), "M1"});
  shared.node(lyon, Amend{with_side(here.request("A1"), Side::right), "M2"});
  hand_over(copied);
  EXPECT_EQ(shared.exam(exam).request.side, Side::right);
  EXPECT_TRUE(has_conflict(exam));
}

TEST_F(Import, AKnownUnsignedExamTakesTheReportAndItsLocalNumber) {
  const Request request = open().request(edouard, "E1");
  const ExamId exam = shared.submit(lyon, request, "MSG-E1").exam;
  const ExamId there = order_and_read(request, 1);
  EXPECT_EQ(hand_over(there), exam);
  EXPECT_EQ(shared.state(exam), ExamState::validated);
  EXPECT_EQ(kinds_of(exam), std::vector{ReportKind::final_});
  EXPECT_FALSE(has(shared.exam(exam).flags, ExamFlag::read_twice));
  const Answer answer = shared.read(p_mia).say(ReviseReport{there, {2}, ReportKind::addendum, "+"});
  EXPECT_EQ(answer.code, Errc::ok);
  EXPECT_EQ(answer.exam, exam);
}

TEST_F(Import, AnotherReaderLosesTheExamAndTheirSignatureIsLate) {
  Actor &lea = shared.read(p_lea), &mia = shared.read(p_mia);
  const ExamId exam = shared.being_read("A1", lea);
  const Epoch epoch = shared.exam(exam).epoch;
  open();
  hand_over(read(copy(exam), 1));
  EXPECT_FALSE(lea.in_hand());
  EXPECT_TRUE(was_told_twice(lea) && was_told_twice(mia));
  shared.events.clear();
  EXPECT_EQ(lea.sign(exam, 2, epoch).code, Errc::already_final);
  EXPECT_EQ(kinds_of(exam), (std::vector{ReportKind::final_, ReportKind::late}));
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::settle_late));
  EXPECT_TRUE(was_told_twice(lea) && was_told_twice(mia));
}

TEST_F(Import, BesideASignedReportItIsLateAndBothReadersAreTold) {
  Actor &lea = shared.read(p_lea), &mia = shared.read(p_mia);
  const ExamId exam = shared.being_read("A1", lea);
  open();
  const ExamId there = read(copy(exam), 1);
  lea.sign(exam, 2);
  hand_over(there);
  EXPECT_EQ(kinds_of(exam), (std::vector{ReportKind::final_, ReportKind::late}));
  EXPECT_EQ(shared.exam(exam).reports[0].author, p_lea);
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::settle_late));
  EXPECT_TRUE(was_told_twice(lea) && was_told_twice(mia));
}

TEST_F(Import, TwoReportsOfOneReaderAreATaskToo) {
  Actor& mia = shared.read(p_mia);
  const ExamId exam = shared.being_read("A1", mia);
  open();
  const ExamId there = read(copy(exam), 1);
  mia.sign(exam, 2);
  hand_over(there);
  ASSERT_TRUE(has_conflict(exam));
  shared.head().say(CloseTask{exam, TaskKind::local_conflict, "compared"});
  EXPECT_FALSE(has(shared.exam(exam).flags, ExamFlag::late_report));
}

TEST_F(Import, AnExamCancelledMeanwhileStaysUntilTheDutyHeadHasSeenTheReport) {
  const ExamId exam = shared.protocolled("A1");
  open();
  const ExamId there = read(local().complete(copy(exam)), 1);
  shared.requester().cancel(exam);
  shared.node(marseille, DeliveryResult{exam, {}, 0, DeliveryOutcome::acked, "AA"});
  hand_over(there);
  EXPECT_EQ(kinds_of(exam), std::vector{ReportKind::late});
  shared.wait(24_h);
  ASSERT_TRUE(shared.has_exam(exam));
  EXPECT_TRUE(has_conflict(exam));
}

TEST_F(Import, AChangeOfIdentityOrSideMeanwhileMakesTheReportLate) {
  const Request first = of_patient(shared.request("A1"), 1), second = shared.request("A2");
  const ExamId renamed =
      shared.complete(shared.accepted(shared.submit(marseille, first, "M").exam));
  const ExamId turned = shared.ready("A2");
  open();
  const std::vector copies = {read(copy(renamed), 1), read(copy(turned), 2)};
  shared.node(lyon, Amend{of_patient(first, 2), "ADT", true});
  shared.node(lyon, Amend{with_side(second, Side::right), "XO"});
  for (const ExamId there : copies) {
    const ExamId exam = hand_over(there);
    EXPECT_EQ(shared.state(exam), ExamState::ready);
    EXPECT_EQ(kinds_of(exam), std::vector{ReportKind::late});
    EXPECT_TRUE(has_conflict(exam));
  }
}

TEST_F(Import, AnotherPatientUnderTheSameNumberKeepsTheirOwnExam) {
  const Request request = open().request(edouard, "E1");
  const ExamId other = shared.submit(lyon, of_patient(request, 1), "M").exam;
  const ExamId exam = hand_over(submit(of_patient(request, 2)));
  EXPECT_NE(exam, other);
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::identity));
}

TEST_F(Import, AnOrderSentAgainAfterItsCancellationIsANewExam) {
  const ExamId old = shared.protocolled("A1");
  Night& here = open();
  const ExamId copied = copy(old);
  here.node(marseille, Cancel{{copied, {}}, "mistake"});
  const ExamId again = here.submit(marseille, here.request("A1"), "MSG-2").exam;
  here.wait(31_s);
  EXPECT_EQ(return_step(here.room.state(), here.exam(again)), ReturnStep::stay);
  EXPECT_EQ(shared.state(hand_over(copied)), ExamState::cancelled);
  EXPECT_EQ(hand_over(again), again);
  EXPECT_EQ(shared.state(again), ExamState::requested);
}

TEST_F(Import, TheReportOfAClosedExamIsParked) {
  const ExamId exam = shared.ready("A1");
  open();
  const ExamId there = read(copy(exam), 1);
  read_and_close(exam);
  EXPECT_EQ(hand_over(there), exam);
  ASSERT_NE(shared.room.state().parked().find({1}), nullptr);
  EXPECT_EQ(shared.room.state().parked().find({1})->exam, exam);
  EXPECT_NE(shared.said(EventKind::task_opened), nullptr);
}

TEST_F(Import, NothingOfAnErasedExamComesBack) {
  const ExamId exam = shared.ready("A1");
  open();
  const ExamId there = read(copy(exam), 1);
  read_and_close(exam);
  Actor& auditor = shared.actor(p_auditor, Role::auditor, lyon);
  ASSERT_EQ(auditor.say(Forget{{}, 0, {exam}, {}, {}, "request"}).code, Errc::ok);
  hand_over(there);
  EXPECT_EQ(shared.room.state().exams().size() + shared.room.state().parked().size(), 0u);
  EXPECT_EQ(shared.room.state().forgotten().changed, shared.room.applied());
}

TEST_F(Import, AnImportedExamClosesAndCanBeErasedAndIsNotImportedAgain) {
  const ExamId exam = order_and_read(open().request("A1"), 1);
  const ExportedExam exported = move(exam);
  import(exported);
  shared.wait(13_h);
  auto loaded = through_snapshot(shared.room);
  ASSERT_TRUE(loaded);
  shared.room = std::move(*loaded);
  EXPECT_TRUE(import(exported).duplicate);
  EXPECT_FALSE(shared.has_exam(exam));
  Actor& auditor = shared.actor(p_auditor, Role::auditor, lyon);
  EXPECT_EQ(auditor.say(Forget{{}, 0, {next(exam)}, {}, {}, "r"}).code, Errc::unknown_exam);
  EXPECT_EQ(auditor.say(Forget{{}, 0, {exam}, {}, {}, "r"}).code, Errc::ok);
}

TEST_F(Import, AnAddendumAfterTheMoveIsPreliminaryAndThenTheNextVersion) {
  const ExamId exam = order_and_read(open().request("A1"), 1);
  import(move(exam));
  const Answer answer = local().read(p_mia).say(ReviseReport{exam, {2}, ReportKind::addendum, "+"});
  EXPECT_EQ(answer.reason.why, Why::sent_preliminary);
  local().node(marseille, DeliveryResult{exam, {2}, 0, DeliveryOutcome::acked, "AA"});
  hand_over(exam);
  EXPECT_EQ(kinds_of(exam), (std::vector{ReportKind::final_, ReportKind::addendum}));
  EXPECT_EQ(shared.exam(exam).deliveries.at(0).state, DeliveryState::acked);
  EXPECT_EQ(shared.exam(exam).deliveries.at(1).state, DeliveryState::pending);
}

TEST_F(Import, AChildExamGoesWithItsParent) {
  const ExamId exam = order_and_read(open().request("A1"), 1);
  const AskRead ask{exam, Purpose::second_opinion, Skill::general, Region::unknown, {}, false, "?"};
  const ExamId child = local().requester().say(ask).exam;
  hand_over(exam);
  EXPECT_FALSE(local().has_exam(child));
  EXPECT_EQ(shared.exam(exam).children, std::vector{child});
  EXPECT_EQ(shared.state(child), ExamState::ready);
}

TEST_F(Import, ADamagedOrUnmovedRecordIsRefusedWithTheWholeCommand) {
  const ExamId exam = open().ready("A1");
  const std::string unmoved = export_exam(local().room.state(), exam).record;
  const std::string good = move(exam).record;
  for (const std::string& bad : {unmoved, good.substr(1), good + "x", std::string()}) {
    EXPECT_EQ(shared.node(marseille, ImportExams{{good, bad}}).code, Errc::bad_value);
  }
  EXPECT_EQ(shared.room.state().exams().size(), 0u);
  Night older(three_centres(), Level{8});
  EXPECT_EQ(older.node(marseille, ImportExams{{good}}).code, Errc::unknown_command);
}

TEST_F(Import, ARefusedMessageIsOneTask) {
  const ExamId exam = shared.submit("A1");
  EXPECT_FALSE(shared.node(marseille, NoteRefusedMessage{exam, "annulation refusée"}).duplicate);
  EXPECT_TRUE(shared.node(marseille, NoteRefusedMessage{exam, "annulation refusée"}).duplicate);
  shared.requester().cancel(exam);
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::refused_message));
}

/// Takes an exam up to `steps` steps on its way. A step that is refused changes nothing.
void advance_randomly(Night& night, ExamId exam, PersonId reader, std::mt19937& random) {
  const auto steps = random() % 7;
  Request changed = night.exam(exam).request;
  changed.side = random() % 2 == 0 ? Side::left : Side::right;
  if (random() % 5 == 0) night.node(marseille, Amend{changed, "XO"});
  if (steps >= 1) night.regulator().claim(exam), night.regulator().accept(exam);
  if (random() % 8 == 0) night.node(marseille, Cancel{{exam, {}}, "no longer"});
  if (steps >= 2) night.node(marseille, AcquisitionComplete{{exam, {}}, {}, {}, 9, false});
  Actor& actor = night.read(reader);
  if (steps >= 3) actor.next(), actor.away();
  if (const ExamId held = actor.in_hand()) actor.sign(held, held.value + night.hash);
  if (steps >= 5) night.acknowledge(exam);
}

/// Fills both rooms, the same way for the same seed. @return Two revisions of each local exam.
std::vector<std::vector<ExportedExam>> random_cut(TwoRooms& cut, unsigned seed) {
  std::mt19937 random(seed);
  Night& here = cut.open();
  for (int i = 0; i < 5; ++i) {
    const Request request = here.request(i % 2 == 0 ? timone : edouard, std::to_string(i));
    const auto known = random() % 3;
    const ExamId exam =
        known ? cut.shared.submit(lyon, request, "MSG-" + request.key.number).exam : ExamId{};
    advance_randomly(here, known == 1 ? cut.copy(exam) : cut.submit(request), p_mia, random);
    if (known) advance_randomly(cut.shared, exam, p_lea, random);
  }
  here.wait(31_s);
  std::vector<ExamId> ids;
  for (const auto& [id, slot] : here.room.state().exams().slots()) ids.push_back(id);
  std::vector<std::vector<ExportedExam>> revisions;
  for (const ExamId id : ids) {
    const ExportedExam first = cut.move(id);
    here.node(marseille, AcquisitionComplete{{id, {}}, {}, {}, 200, false});
    revisions.push_back({first, cut.move(id)});
  }
  return revisions;
}

/// What people and hospitals depend on, without log indexes and history.
std::string outcome_of(const Night& night) {
  std::string text;
  for (const auto& [id, slot] : night.room.state().exams().slots()) {
    const Exam& exam = slot.record;
    text += "\n" + exam.request.key.number + " " + std::string(name_of(exam.state)) + " " +
            std::string(name_of(exam.request.side));
    for (const Report& r : exam.reports)
      text += " " + std::string(name_of(r.kind)) + std::to_string(r.id.value);
    for (const Delivery& d : exam.deliveries)
      text += d.state == DeliveryState::acked ? " acked" : " owed";
    if (has_task(exam, TaskKind::settle_late)) text += " settle_late";
  }
  return text;
}

TEST(Imports, RepeatedAndInAnyOrderEqualOneImportOfTheNewestRevision) {
  for (unsigned seed = 1; seed <= 40; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    TwoRooms once, often;
    for (const auto& revisions : random_cut(once, seed)) once.import(revisions.back());
    std::vector<ExportedExam> all;
    for (const auto& revisions : random_cut(often, seed)) {
      for (int i = 0; i < 2; ++i) all.insert(all.end(), revisions.begin(), revisions.end());
    }
    std::shuffle(all.begin(), all.end(), std::mt19937(seed));
    for (const ExportedExam& exported : all) often.import(exported);
    EXPECT_EQ(outcome_of(often.shared), outcome_of(once.shared));
    const Bits128 exams = often.shared.room.state().exams().digest();
    for (const ExportedExam& exported : all) EXPECT_TRUE(often.import(exported).duplicate);
    EXPECT_EQ(often.shared.room.state().exams().digest(), exams);
    for (const auto& [id, slot] : once.local().room.state().exams().slots()) {
      const Exam& exam = once.shared.exam(once.shared.room.state().resolve(id));
      EXPECT_LE(std::ranges::count(exam.reports, ReportKind::final_, &Report::kind), 1);
      for (const Report& report : slot.record.reports) {
        EXPECT_EQ(std::ranges::count(exam.reports, report.id, &Report::id), 1);
      }
      const bool has_late = has(exam.flags, ExamFlag::late_report);
      EXPECT_TRUE(!has_late || has_task(exam, TaskKind::settle_late) ||
                  has_task(exam, TaskKind::local_conflict));
    }
  }
}

}  // namespace
}  // namespace vigie::room::test
