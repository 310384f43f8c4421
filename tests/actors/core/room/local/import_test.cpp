// The import of a local room's exams into the shared room (T40 to T42).
#include <algorithm>
#include <random>

#include "actors/core/room/rules/local_rules.hpp"
#include "messages/types/node/basis.hpp"
#include "messages/types/node/ledger_rows.hpp"
#include "messages/types/node/report_timeline.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct Import : ::testing::Test, TwoRooms {
  std::vector<ReportKind> kinds_of(ExamId exam) const {
    std::vector<ReportKind> kinds;
    for (const Report& report : shared.exam(exam).reports) kinds.push_back(report.kind);
    return kinds;
  }
  bool was_notified_twice(const Actor& reader) const {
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
  void claim() {
    shared.at = std::max(shared.at, local().at);
    EXPECT_EQ(shared.node(marseille, claim_command(claims_of(local().room.state()))).code,
              Errc::ok);
  }
  /// Mia accepts the local exam, and does not sign it.
  Actor& hold(ExamId exam) {
    Actor& mia = local().read(p_mia);
    mia.free();
    EXPECT_EQ(mia.accept_offer(exam).code, Errc::ok);
    mia.away();
    return mia;
  }
  static void change_side(Night& night, const std::string& number, Side side) {
    night.pass(1_s);
    EXPECT_EQ(night.node(marseille, Amend{with_side(night.request(number), side), "XO"}).code,
              Errc::ok);
  }
  static void ack_change(Actor& reader, ExamId exam) {
    reader.night->pass(1_s);
    const Request request = reader.night->exam(exam).request;
    AckChange ack;
    ack.exam.id = exam;
    ack.modality = request.modality;
    ack.side = request.side;
    ack.procedure = request.procedure;
    EXPECT_EQ(reader.say(ack).code, Errc::ok);
  }
  bool is_suspended(ExamId exam) const { return is_report_suspended(shared.exam(exam)); }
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

TEST_F(Import, ASuspendedExamThatWasRaisedAndSignedLocallyIsGivenToNobody) {
  Actor& lea = shared.read(p_lea);
  const ExamId exam = shared.being_read("A1", lea);
  ASSERT_EQ(lea.say(Suspend{exam, shared.exam(exam).epoch}).code, Errc::ok);
  open();
  const ExamId there = copy(exam);
  ASSERT_EQ(local().regulator().say(SetUrgency{{there, {}}, Urgency::p1, "worse"}).code, Errc::ok);
  read(there, 1);
  claim();
  ASSERT_EQ(shared.state(exam), ExamState::suspended);
  shared.events.clear();
  hand_over(there);
  EXPECT_EQ(shared.count(EventKind::read_offered), 0u);
  EXPECT_EQ(shared.state(exam), ExamState::validated);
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

TEST_F(Import, ALocalChangeOfUrgencyIsInTheTimelineOnlyIfItRaisesTheSharedOne) {
  for (const Urgency there : {Urgency::p0, Urgency::p1, Urgency::p2}) {
    TwoRooms rooms;
    const ExamId exam = rooms.shared.protocolled("A1", Urgency::p1);
    Night& here = rooms.open();
    const ExamId copied = rooms.copy(exam);
    ASSERT_EQ(here.regulator().say(SetUrgency{{copied, {}}, Urgency::p3, "first"}).code, Errc::ok);
    ASSERT_EQ(here.regulator().say(SetUrgency{{copied, {}}, there, "second"}).code, Errc::ok);
    const Exam& joined = rooms.shared.exam(rooms.hand_over(copied));
    EXPECT_EQ(joined.urgency, std::min(there, Urgency::p1));
    EXPECT_EQ(has_event(joined, EventKind::urgency_set), there == Urgency::p0);
    EXPECT_EQ(std::ranges::count(joined.notes, "second", &Note::text), 1);
  }
}

TEST_F(Import, AHospitalsRequestForP0StaysInTheTimeline) {
  const ExamId exam = shared.protocolled("A1", Urgency::p1);
  Night& here = open();
  const ExamId copied = copy(exam);
  ASSERT_EQ(here.requester().say(SetUrgency{{copied, {}}, Urgency::p0, "shock"}).code, Errc::ok);
  ASSERT_TRUE(has_task(here.exam(copied), TaskKind::urgency_asked));
  EXPECT_TRUE(has_event(shared.exam(hand_over(copied)), EventKind::urgency_set));
}

TEST(ImportWithoutFeed, TheDeadlineToOpenAReportCountsFromItsLocalSignature) {
  Directory directory = with_one_entry_node();
  for (Establishment& one : directory.establishments) one.recipients.clear();
  TwoRooms rooms{.shared = Night{directory}, .room = {}};
  const ExamId exam = rooms.shared.ready("1", Urgency::p0);
  Night& here = rooms.open();
  const ExamId copied = rooms.copy(exam);
  Actor& mia = here.read(p_mia);
  mia.free();
  ASSERT_EQ(mia.accept_offer(copied).code, Errc::ok);
  ASSERT_EQ(mia.sign(copied, 1).code, Errc::ok);
  const FedTime due = here.at + 10_min;
  here.wait(8_min);
  EXPECT_EQ(rooms.shared.exam(rooms.hand_over(copied)).open_by, due);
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
  EXPECT_TRUE(was_notified_twice(lea) && was_notified_twice(mia));
  shared.events.clear();
  EXPECT_EQ(lea.sign(exam, 2, epoch).code, Errc::already_final);
  EXPECT_EQ(kinds_of(exam), (std::vector{ReportKind::final_, ReportKind::late}));
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::settle_late));
  EXPECT_TRUE(was_notified_twice(lea) && was_notified_twice(mia));
}

TEST_F(Import, BesideASignedReportItIsLateAndBothReadersAreNotified) {
  Actor &lea = shared.read(p_lea), &mia = shared.read(p_mia);
  const ExamId exam = shared.being_read("A1", lea);
  open();
  const ExamId there = read(copy(exam), 1);
  lea.sign(exam, 2);
  hand_over(there);
  EXPECT_EQ(kinds_of(exam), (std::vector{ReportKind::final_, ReportKind::late}));
  EXPECT_EQ(shared.exam(exam).reports[0].author, p_lea);
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::settle_late));
  EXPECT_TRUE(was_notified_twice(lea) && was_notified_twice(mia));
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

TEST_F(Import, AReportThatALocalChangeHasSuspendedStaysSuspended) {
  open();
  for (const bool is_copy : {true, false}) {
    for (const bool is_signed_first : {true, false}) {
      const std::string number = std::string(is_copy ? "C" : "L") + (is_signed_first ? "1" : "2");
      SCOPED_TRACE(number);
      const ExamId there = is_copy ? copy(shared.ready(number)) : local().ready(number);
      Actor& mia = hold(there);
      if (is_signed_first) mia.sign(there, there.value);
      change_side(local(), number, Side::right);
      ack_change(mia, there);
      if (!is_signed_first) mia.sign(there, there.value);
      local().wait(1_min);
      local().node(marseille, MoveExams{{there}});
      if (is_copy) change_side(shared, number, Side::right);  // the replay
      const ExamId exam = hand_over(there);
      EXPECT_EQ(is_suspended(exam), is_signed_first);
      EXPECT_EQ(has_task(shared.exam(exam), TaskKind::ack_change), is_signed_first);
      EXPECT_EQ(first_pending(shared.exam(exam), 0)->version,
                is_signed_first ? recall_message : ReportVersion{1});
    }
  }
}

TEST_F(Import, AChangeFromBeforeTheCopyIsKnownThereAndMustStillBeAcknowledged) {
  const ExamId exam = shared.ready("A1");
  change_side(shared, "A1", Side::right);
  open();
  hand_over(read(copy(exam), 1));
  EXPECT_FALSE(is_suspended(exam));
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::ack_change));
}

TEST_F(Import, ALocalAcknowledgementDoesNotCoverAChangeMadeElsewhere) {
  const ExamId exam = shared.ready("A1");
  open();
  const ExamId there = copy(exam);
  Actor& mia = hold(there);
  change_side(local(), "A1", Side::right);
  ack_change(mia, there);
  mia.sign(there, 1);
  local().acknowledge(there);
  Request changed = with_side(shared.request("A1"), Side::right);
  changed.region = Region::head;
  shared.node(lyon, Amend{changed, "XO"});
  EXPECT_EQ(kinds_of(hand_over(there)), std::vector{ReportKind::late});
  EXPECT_TRUE(has_conflict(exam) && find_row(shared.exam(exam), recall_message, 0));
}

TEST_F(Import, ACancellationGrantedLocallyEndsTheExamUnlessAReaderHoldsIt) {
  const ExamId held = shared.being_read("A1", shared.read(p_lea)), waiting = shared.ready("A2");
  open();
  for (const ExamId exam : {held, waiting}) {
    const ExamId there = copy(exam);
    Actor& mia = hold(there);
    local().node(marseille, Cancel{{there, {}}, "no longer"});
    ASSERT_EQ(mia.say(AnswerCancel{there, true, "agreed"}).code, Errc::ok);
    local().node(marseille, DeliveryResult{there, {}, 0, DeliveryOutcome::acked, "AA"});
    claim();
    EXPECT_TRUE(is_claimed_locally(shared.exam(exam)));
    hand_over(there);
  }
  EXPECT_EQ(shared.state(waiting), ExamState::cancelled);
  EXPECT_TRUE(is_delivered(shared.exam(waiting))) << "the hospital has its notice";
  EXPECT_TRUE(shared.exam(waiting).tasks.empty());
  EXPECT_TRUE(has(shared.exam(held).flags, ExamFlag::cancel_asked));
  EXPECT_TRUE(has_conflict(held));
}

TEST_F(Import, AClaimedExamIsOfferedToNobodyUntilItsImport) {
  Actor& lea = shared.read(p_lea);
  const ExamId offered = shared.ready("A1"), early = shared.protocolled("A2", Urgency::p0);
  const Request request = open().request(edouard, "E1");
  const ExamId twin = shared.complete(shared.accepted(shared.submit(lyon, request, "M").exam));
  read(local().complete(copy(early)), 1);
  order_and_read(request, 2);
  const ExamId there = copy(offered);
  Actor& mia = hold(there);
  lea.free();
  ASSERT_EQ(lea.in_hand(), offered);
  claim();
  shared.complete(early);
  shared.read(p_mia).free();
  shared.wait(claim_duration - 1_s);
  claim();
  shared.wait(claim_duration - 1_s);
  for (const ExamId exam : {offered, early, twin}) EXPECT_EQ(shared.state(exam), ExamState::ready);

  const ImportExams delayed = claim_command(claims_of(local().room.state()));
  mia.release(there);
  hand_over(there);
  shared.node(marseille, delayed);
  EXPECT_EQ(shared.state(offered), ExamState::offered);
}

TEST_F(Import, AClaimWarnsTheHolderOnce) {
  Actor &lea = shared.read(p_lea), &mia = shared.read(p_mia);
  const ExamId exam = shared.being_read("A1", lea);
  open();
  hold(copy(exam));
  claim();
  claim();
  EXPECT_EQ(lea.in_hand(), exam);
  EXPECT_TRUE(was_notified_twice(lea) && was_notified_twice(mia));
  EXPECT_EQ(shared.count(EventKind::read_twice), 2u);
  lea.release(exam);
  shared.read(p_luc).free();
  EXPECT_EQ(shared.state(exam), ExamState::ready);
}

TEST_F(Import, AClaimExpiresWithATaskAndYieldsToTheDutyHead) {
  const ExamId left = shared.ready("A1"), directed = shared.ready("A2");
  open();
  const ExamId there = read(copy(left), 1);
  read(copy(directed), 2);
  claim();
  Actor &lea = shared.read(p_lea), &luc = shared.read(p_luc);
  lea.free();
  luc.free();
  ASSERT_EQ(shared.head().say(Direct{directed, p_luc, "cannot wait"}).code, Errc::ok);
  claim();
  EXPECT_EQ(luc.accept_offer(directed).code, Errc::ok);
  shared.wait(claim_duration);
  EXPECT_EQ(lea.in_hand(), left);
  EXPECT_TRUE(has_conflict(left));
  hand_over(there);
  EXPECT_FALSE(has_conflict(left));
}

TEST_F(Import, APreliminaryReportThatBecomesLateMustBePhonedWhateverIsDelivered) {
  Actor& lea = shared.read(p_lea);
  const ExamId exam = shared.being_read("A1", lea);
  open();
  const ExamId there = read(copy(exam), 1);
  local().read(p_mia).say(TellResult{there, "Dr X", "phoned"});
  lea.sign(exam, 2);
  hand_over(there);
  shared.acknowledge(exam);
  EXPECT_TRUE(was_sent_as_preliminary(shared.exam(exam), shared.exam(exam).reports.at(1)));
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::phone_preliminary));
  lea.say(TellResult{exam, "Dr X", "the final one differs"});
  EXPECT_FALSE(has_task(shared.exam(exam), TaskKind::phone_preliminary));
}

/// The shared room has cancelled and closed an exam whose copy is still open in the local room.
struct ClosedOriginal : Import {
  void SetUp() override {
    original = shared.protocolled("A1");
    open();
    here = copy(original);
    const auto id = static_cast<std::uint64_t>(shared.at.value) + 1;
    restored =
        std::make_unique<Night>(local_founding(shared.room.state(), marseille, id), shared.at);
    record = record_for_local(shared.room.state(), original);
    ASSERT_EQ(shared.requester().cancel(original).code, Errc::ok);
    shared.node(marseille, DeliveryResult{original, {}, 0, DeliveryOutcome::acked, "AA"});
    shared.wait(24_h);
    ASSERT_FALSE(shared.has_exam(original));
  }
  ExamId original, here;
  std::string record;
  std::unique_ptr<Night> restored;  ///< it is empty, and gives the same ids
};

TEST_F(ClosedOriginal, ACopyThatARestoredRoomReturnsAgainMakesNoSecondExam) {
  EXPECT_TRUE(has_conflict(hand_over(here)));
  std::swap(room, restored);
  ASSERT_EQ(local().regulator().say(ReadHere{original, "stroke", record}).exam, here);
  hand_over(here);
  EXPECT_EQ(shared.room.state().exams().size(), 1U);
}

TEST_F(ClosedOriginal, ItsCopyDoesNotJoinANewOrderWithTheSameNumber) {
  const Answer order =
      shared.submit(marseille, with_side(shared.request("A1"), Side::right), "new");
  ASSERT_FALSE(order.duplicate);
  const ExamId exam = hand_over(here);
  EXPECT_NE(exam, order.exam);
  EXPECT_TRUE(has_conflict(exam));
}

TEST_F(ClosedOriginal, ItsCopyDoesNotJoinANewOrderThatHadItsLocalId) {
  std::swap(room, restored);
  ASSERT_EQ(submit(with_side(shared.request("A1"), Side::right)), here);
  hand_over(here);
  std::swap(room, restored);
  hand_over(here);
  EXPECT_EQ(shared.room.state().exams().size(), 2U);
}

TEST_F(Import, TheReportOfAClosedExamIsParkedAndANodeReopensItForBothReaders) {
  const ExamId exam = shared.ready("A1");
  open();
  const ExamId there = read(copy(exam), 1);
  read_and_close(exam);
  Reopen reopen;
  reopen.exam = exam;
  reopen.reason = "late report";
  reopen.record = shared.archive.back().bytes;
  EXPECT_EQ(shared.node(lyon, reopen).code, Errc::unauthorised);
  EXPECT_EQ(hand_over(there), exam);
  ASSERT_NE(shared.room.state().parked().find({1}), nullptr);
  EXPECT_EQ(shared.room.state().parked().find({1})->exam, exam);
  EXPECT_NE(shared.said(EventKind::task_opened), nullptr);

  EXPECT_EQ(exams_to_reopen(shared.room.state()), std::vector{exam});
  ASSERT_EQ(shared.node(lyon, reopen).code, Errc::ok);
  EXPECT_TRUE(was_notified_twice(shared.read(p_lea)));
  EXPECT_EQ(kinds_of(exam), (std::vector{ReportKind::final_, ReportKind::late}));
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::settle_late));
  EXPECT_TRUE(has_task(shared.exam(exam), TaskKind::phone_preliminary));
  EXPECT_TRUE(exams_to_reopen(shared.room.state()).empty());
}

TEST_F(Import, ASignatureAfterAnImportedExamHasClosedReopensItToo) {
  const ExamId exam = hand_over(order_and_read(open().request("A1"), 1));
  shared.wait(13_h);
  EXPECT_EQ(shared.read(p_lea).sign(exam, 2, {}).code, Errc::unknown_exam);
  EXPECT_EQ(exams_to_reopen(shared.room.state()), std::vector{exam});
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

TEST_F(Import, ACopyIsOutdatedUntilTheNodeConfirmsIt) {
  const ExamId exam = shared.ready("A1");
  open().ready("A2");
  const ExamId there = copy(exam);
  local().node(marseille, ReadHere{there, {}});
  ASSERT_EQ(outdated_copies(local().room.state()).size(), 1u);
  local().node(marseille, copy_confirmation(there));
  EXPECT_TRUE(outdated_copies(local().room.state()).empty());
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
