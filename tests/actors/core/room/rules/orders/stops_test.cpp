// T44, T45: an assessed change stops the right people, and nobody else.
#include "messages/types/node/basis.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

Assessment stop_for(auto... concerns) { return {Impact::stop, Concerns::of(concerns...)}; }

/// Adds a line to the payload, and gives the procedure another name.
Amend reworded(const Night& night, ExamId exam, const Assessment& assessment) {
  Request request = night.exam(exam).request;
  request.sealed += "\nline " + std::to_string(night.events.size());
  if (assessment.impact == Impact::quiet) request.procedure += "x";
  return {.request = request, .message_id = "XO", .assessment = assessment};
}

void send_change(Night& night, ExamId exam, const Assessment& assessment) {
  ASSERT_EQ(night.node(marseille, reworded(night, exam, assessment)).code, Errc::ok);
}

AckChange ack_of(ExamId exam, std::uint32_t revision) {
  return {{exam, {}}, Modality::ct, Side::none, {}, revision};
}

Accept protocol_for(ExamId exam, std::uint32_t revision) {
  return {.exam = exam, .relevance = "R1", .protocol = "TDM v1", .revision = revision};
}

bool awaits_ack(const Night& night, ExamId exam) {
  return has(night.exam(exam).flags, ExamFlag::unacked_change);
}
bool awaits_review(const Night& night, ExamId exam) {
  return has_task(night.exam(exam), TaskKind::review_change);
}

constexpr ExamState changeable_states[] = {
    ExamState::requested, ExamState::in_regulation, ExamState::protocolled, ExamState::acquiring,
    ExamState::ready,     ExamState::held,          ExamState::offered,     ExamState::reading,
    ExamState::suspended, ExamState::validated,     ExamState::delivered};

ExamId exam_in_state(Night& night, ExamState state) {
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.submit("A1");
  const auto is_before = [&] { return night.state(exam) != state; };
  if (is_before()) night.regulator().claim(exam);
  if (is_before()) night.regulator().accept(exam);
  if (is_before()) night.node(marseille, AcquisitionStarted{{exam, {}}});
  if (is_before()) night.complete(exam);
  if (state == ExamState::held) night.regulator().say(Hold{exam, "wait"});
  if (is_before()) anne.free();
  if (is_before()) anne.accept_offer(exam);
  if (is_before()) anne.say(Suspend{exam, night.exam(exam).epoch});
  if (is_before()) anne.sign(exam, 71);
  if (is_before()) night.acknowledge(exam);
  EXPECT_EQ(night.state(exam), state);
  return exam;
}

TEST(Stops, AQuietChangeAltersOnlyTheOrderInEveryState) {
  for (const ExamState state : changeable_states) {
    Night night;
    const ExamId exam = exam_in_state(night, state);
    const Amend amend = reworded(night, exam, {Impact::quiet});
    Exam expected = night.exam(exam);
    const OrderBasis order_before = current_order(expected);
    expected.request = amend.request;
    night.node(marseille, amend);
    EXPECT_EQ(current_order(night.exam(exam)), order_before);
    expected.orders = night.exam(exam).orders;
    EXPECT_TRUE(night.exam(exam) == expected) << name_of(state);
    ASSERT_EQ(night.out.events.size(), 1u);
    EXPECT_EQ(night.said(EventKind::order_updated)->card->sealed, amend.request.sealed);
  }
}

TEST(Stops, EachConcernStopsTheRightPeopleInEveryState) {
  // Before the protocol, before the signature, after it. r: review, a: acknowledgement, m: marked.
  const std::pair<Assessment, std::array<std::string, 3>> cases[] = {
      {{Impact::inform, Concerns::of(Concern::question)}, {"", "", ""}},
      {stop_for(Concern::hazard), {"", "ra", "r"}},
      {stop_for(Concern::injection), {"", "ra", "ram"}},
      {stop_for(Concern::patient, Concern::hazard), {"", "ra", "ram"}},
      {stop_for(Concern::urgency), {"", "r", ""}},
      {stop_for(Concern::set_aside, Concern::side), {"r", "ra", "ram"}},
      {stop_for(Concern::set_aside, Concern::cancellation), {"r", "ra", "r"}}};
  for (const auto& [assessment, expected] : cases) {
    for (const ExamState state : changeable_states) {
      Night night;
      const ExamId id = exam_in_state(night, state);
      send_change(night, id, assessment);
      const Exam& exam = night.exam(id);
      std::string outcome = awaits_review(night, id) ? "r" : "";
      if (awaits_ack(night, id)) outcome += 'a';
      if (is_final(state) && !differences(exam.reports.back().basis.order, exam).empty())
        outcome += 'm';
      EXPECT_EQ(outcome, expected[is_final(state) ? 2 : state >= ExamState::protocolled])
          << name_of(state) << ' ' << assessment.concerns.bits;
      EXPECT_EQ(has_task(exam, TaskKind::ack_change), outcome == "ram");
    }
  }
}

TEST(Stops, AnotherKnownSideStopsWhateverTheAssessment) {
  Night night;
  const ExamId exam = night.protocolled("A1");
  for (const Side side : {Side::left, Side::right}) {
    Amend amend = reworded(night, exam, {Impact::quiet});
    amend.request.side = side;
    night.node(marseille, amend);
    EXPECT_EQ(awaits_ack(night, exam), side == Side::right);
  }
}

TEST(Stops, NoAnswerCoversAHazardThatWasNotShown) {
  Night night;
  const ExamId exam = night.protocolled("A1");
  send_change(night, exam, stop_for(Concern::hazard));
  send_change(night, exam, stop_for(Concern::hazard));
  ASSERT_TRUE(night.said(EventKind::task_opened)) << "the regulators are alerted again";
  EXPECT_EQ(night.technologist().say(ack_of(exam, 2)).code, Errc::stale);
  EXPECT_EQ(night.regulator().say(CloseTask{exam, TaskKind::review_change, "seen", 2}).code,
            Errc::stale);
  EXPECT_EQ(night.regulator().say(ReviseProtocol{exam, "TDM v1", "plain", {}, 2}).code,
            Errc::stale);
  EXPECT_EQ(night.technologist().say(AcquisitionStarted{{exam, {}}}).reason.why,
            Why::change_unacked);
  send_change(night, exam, {Impact::quiet});
  EXPECT_EQ(night.technologist().say(ack_of(exam, 3)).code, Errc::ok);
  EXPECT_EQ(night.technologist().say(AcquisitionStarted{{exam, {}}}).code, Errc::ok);
}

TEST(Stops, AnUnacknowledgedHazardReachesTheReaderAndTheColleague) {
  Night night;
  const ExamId exam = night.protocolled("A1");
  send_change(night, exam, stop_for(Concern::hazard));
  night.complete(exam);
  Actor& anne = night.read(p_anne);
  anne.next();
  EXPECT_TRUE(night.said(EventKind::read_accepted)->card->unacked.contains(Concern::hazard));
  const ExamId child = anne.say(AskRead{exam, Purpose::opinion, {}, {}, {}, false, "?"}).exam;
  send_change(night, exam, stop_for(Concern::patient));
  EXPECT_EQ(night.exam(child).stops.unacked, Concerns::of(Concern::hazard, Concern::patient));
  EXPECT_FALSE(awaits_review(night, child));
  EXPECT_EQ(anne.say(ack_of(exam, 0)).reason.why, Why::revision_needed);
  EXPECT_EQ(anne.say(ack_of(exam, 3)).code, Errc::ok);
  EXPECT_FALSE(awaits_ack(night, exam));
}

TEST(Stops, AProtocolThatMissedAHazardIsRefusedOrStopped) {
  for (const std::uint32_t revision : {0u, 2u}) {
    Night night(three_centres(), revision == 0 ? Level{12} : level_max);
    const ExamId exam = exam_in_state(night, ExamState::in_regulation);
    send_change(night, exam, stop_for(Concern::hazard));
    night.regulator().claim(exam);  // a renewal shows nothing
    EXPECT_EQ(night.regulator().say(protocol_for(exam, 1)).code, Errc::stale);
    EXPECT_EQ(night.regulator().say(protocol_for(exam, revision)).code, Errc::ok);
    EXPECT_EQ(awaits_review(night, exam), revision == 0);
    EXPECT_EQ(awaits_ack(night, exam), revision == 0);
  }
}

TEST(Stops, AnOrdersOwnHazardStopsOnlyAStandingProtocolBeforeItsImages) {
  Directory directory = three_centres();
  for (Agreement& agreement : directory.agreements) agreement.regulation = Regulation::none;
  Night night(directory);
  for (const std::string number : {"regulated", "standing", "done"}) {
    Request request = night.request(number);
    if (number != "regulated") request.protocol = "TDM v1";
    request.images_complete = number == "done";
    const ExamId exam =
        night.node(marseille, Submit{{request}, number, {}, {stop_for(Concern::hazard)}}).exam;
    if (number == "regulated") night.accepted(exam);
    EXPECT_EQ(awaits_review(night, exam), number == "standing") << number;
    EXPECT_EQ(awaits_ack(night, exam), number == "standing") << number;
  }
}

TEST(Stops, OnlyANewlyAskedUrgencyOverridesTheRegulators) {
  Night night;
  const ExamId exam = night.being_read("A1", night.read(p_anne), Urgency::p3);
  send_change(night, exam, {Impact::quiet});
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p3);
  Amend amend = reworded(night, exam, stop_for(Concern::urgency));
  amend.request.asked = Urgency::p1;
  night.node(marseille, amend);
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p1);
  EXPECT_EQ(night.said(EventKind::urgency_set)->session, night.read(p_anne).session);
}

TEST(Stops, LevelNineIgnoresAssessmentsAndRevisions) {
  const auto digest = [](bool is_new_sender) {
    Night night(three_centres(), Level{9});
    const ExamId exam = exam_in_state(night, ExamState::in_regulation);
    night.regulator().say(protocol_for(exam, is_new_sender ? 7 : 0));
    for (const Assessment& assessment : {stop_for(Concern::hazard), Assessment{Impact::quiet}}) {
      Amend amend = reworded(night, exam, assessment);
      if (!is_new_sender) amend.assessment = {};
      night.node(marseille, amend);
    }
    EXPECT_EQ(night.technologist().say(AcquisitionStarted{{exam, {}}}).code, Errc::ok);
    EXPECT_EQ(night.exam(exam).stops, Stops{});
    return night.room.digest();
  };
  EXPECT_EQ(digest(true), digest(false));
}

TEST(Stops, LevelNineReviewsAChildThatASecondImportChanges) {
  for (const Level level : {Level{9}, Level{10}}) {
    TwoRooms rooms{Night(with_one_entry_node(), level), {}};
    Night& local = rooms.open();
    const ExamId exam = local.ready("A1");
    const ExamId child =
        local.regulator().say(AskRead{exam, Purpose::opinion, {}, {}, {}, false, "?"}).exam;
    rooms.import(rooms.move(exam));
    rooms.shared.regulator().say(Hold{exam, "wait"});
    rooms.shared.read(p_anne).next();
    ASSERT_EQ(rooms.shared.read(p_anne).sign(child, 71).code, Errc::ok);
    Amend amend = reworded(local, exam, {});
    amend.request.side = Side::left;
    ASSERT_EQ(local.node(marseille, amend).code, Errc::ok);
    rooms.import(export_exam(local.room.state(), exam));
    EXPECT_TRUE(awaits_review(rooms.shared, exam));
    EXPECT_EQ(awaits_review(rooms.shared, child), level == Level{9});
  }
}

TEST(Stops, AHazardInEitherRoomStopsTheJoinedExamAndQuietChangesDoNot) {
  const Assessment changes[] = {{}, {Impact::quiet}, stop_for(Concern::hazard)};
  for (const Assessment& here : changes) {
    for (const Assessment& there : changes) {
      for (const bool is_regulated_locally : {false, true}) {
        SCOPED_TRACE(testing::Message() << name_of(here.impact) << ' ' << name_of(there.impact)
                                        << ' ' << is_regulated_locally);
        TwoRooms rooms;
        const ExamId exam = rooms.shared.submit("A1");
        if (!is_regulated_locally) rooms.shared.accepted(exam);
        Night& local = rooms.open();
        const ExamId copy = rooms.copy(exam);
        if (is_regulated_locally) local.accepted(copy);
        if (here != Assessment{}) send_change(rooms.shared, exam, here);
        if (there != Assessment{}) send_change(local, copy, there);
        const int stops = (here.impact == Impact::stop) + (there.impact == Impact::stop);
        rooms.hand_over(copy);
        EXPECT_EQ(awaits_ack(rooms.shared, exam), stops > 0);
        EXPECT_EQ(awaits_review(rooms.shared, exam), stops > 0);
        EXPECT_EQ(has_task(rooms.shared.exam(exam), TaskKind::local_conflict), stops == 2);
      }
    }
  }
}

TEST(Stops, ALocalAcknowledgementCoversOnlyWhatTheLocalRoomKnew) {
  for (const bool has_later_hazard : {false, true}) {
    TwoRooms rooms;
    const ExamId exam = rooms.shared.protocolled("A1");
    send_change(rooms.shared, exam, stop_for(Concern::hazard));
    Night& local = rooms.open();
    const ExamId copy = rooms.copy(exam);
    EXPECT_TRUE(awaits_review(local, copy));
    EXPECT_EQ(local.technologist().say(ack_of(copy, 2)).code, Errc::ok);
    if (has_later_hazard) send_change(rooms.shared, exam, stop_for(Concern::hazard));
    rooms.hand_over(copy);
    EXPECT_EQ(awaits_ack(rooms.shared, exam), has_later_hazard);
  }
}

}  // namespace
}  // namespace vigie::room::test
