// T56. The room has no lexicon, and these texts mean nothing.
#include "actors/core/room/rules/late_text.hpp"

#include <random>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

enum class TextRoute { assessed, unassessed, resubmitted, message };
constexpr TextRoute text_routes[] = {TextRoute::assessed, TextRoute::unassessed,
                                     TextRoute::resubmitted, TextRoute::message};

void send_text(Night& night, ExamId exam, TextRoute route, const std::string& text = "xq") {
  Request request = night.request("A1");
  request.sealed = night.exam(exam).request.sealed + text;
  Amend amend{request, "XO"};
  if (route == TextRoute::assessed) amend.assessment = {Impact::inform, {}, false, true};
  const PostMessage message{exam, {hash_of(text).low}, Role::reader, text};
  const Answer answer = route == TextRoute::message       ? night.requester().say(message)
                        : route == TextRoute::resubmitted ? night.submit(marseille, request, text)
                                                          : night.node(marseille, amend);
  ASSERT_EQ(answer.code, Errc::ok);
}
Errc ack_text(Night& night, ExamId exam, std::uint32_t revision = 0) {
  if (revision == 0) revision = night.exam(exam).stops.revision();
  return night.technologist().say(AckChange{{exam, {}}, {}, {}, {}, revision}).code;
}
bool starts_scan(Night& night, ExamId exam) {
  return night.technologist().say(AcquisitionStarted{{exam, {}}}).code == Errc::ok;
}

TEST(LateText, AnExamStartsExactlyWhenAllItsTextWasShownOrItsProtocolIsPlain) {
  for (unsigned seed = 0; seed < 100; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 generator(seed);
    Night night;
    const ExamId exam = night.accepted(night.submit("A1"));
    bool is_unread = false, injects = true;
    std::size_t withdrawals = 0;
    for (unsigned step = 0; step < seed % 8; ++step) {
      const std::uint32_t shown = night.exam(exam).stops.revision();
      if (generator() % 3 == 0) {
        withdrawals += injects;
        injects = !injects;
        ASSERT_EQ(night.regulator()
                      .say(ReviseProtocol{exam, injects ? "TDM v1" : "RX v1", "r", {}, 1})
                      .code,
                  Errc::ok);
        continue;
      }
      const TextRoute route = text_routes[generator() % 4];
      send_text(night, exam, route, std::to_string(generator()));
      is_unread = true;
      if (!injects) continue;
      EXPECT_EQ(ack_text(night, exam, shown), Errc::stale);
      if (generator() % 2 == 0) is_unread = ack_text(night, exam) != Errc::ok;
    }
    EXPECT_EQ(starts_scan(night, exam), !(is_unread && injects));
    EXPECT_EQ(ack_text(night, exam), Errc::ok);
    EXPECT_TRUE(starts_scan(night, exam));
    // Only a withdrawn injection costs a call.
    EXPECT_EQ(night.count(EventKind::task_opened), std::min<std::size_t>(withdrawals, 1));
    EXPECT_EQ(night.count(EventKind::procedure_changed), 0u);
  }
}

TEST(LateText, OnlyTheDirectoryRulesOutAnInjectionAndNeverForMri) {
  for (const Modality modality : {Modality::ct, Modality::mr}) {
    for (const Injection injection : {Injection::unknown, Injection::no, Injection::yes}) {
      Directory directory = three_centres();
      directory.protocols[0].name = "sans injection";
      directory.protocols[0].modality = modality;
      directory.protocols[0].injection = injection;
      Night night(directory);
      const ExamId exam = night.accepted(night.submit("A1"));
      send_text(night, exam, TextRoute::assessed);
      EXPECT_EQ(starts_scan(night, exam), modality == Modality::ct && injection == Injection::no);
    }
  }
}

TEST(LateText, CountsFromTheClaimAndFromLevelEleven) {
  for (const Level level : {Level{10}, Level{11}}) {
    for (const bool is_claimed : {false, true}) {
      Night night(three_centres(), level);
      const ExamId exam = night.submit("A1");
      night.regulator().claim(exam);
      night.regulator().say(AskInfo{exam, "?"});
      if (is_claimed) night.regulator().claim(exam);
      night.requester().say(ProvideInfo{{exam, {}}, "xq"});
      EXPECT_EQ(starts_scan(night, night.accepted(exam)), !is_claimed || level == Level{10});
    }
  }
}

TEST(LateText, GoesToTheRegulatorsExactlyWhenNoTechnologistIsLoggedIn) {
  enum Staff { unlisted, absent, logged_in };
  for (const Staff staff : {unlisted, absent, logged_in}) {
    for (const TextRoute route : text_routes) {
      Directory directory = three_centres();
      for (Person& one : directory.people) {
        if (staff == unlisted && one.id == p_technologist)
          one.roles = Set<Role>::of(Role::requester);
      }
      Night night(directory);
      const ExamId exam = night.accepted(night.submit("A1"));
      if (staff == logged_in) ack_text(night, exam);
      send_text(night, exam, route);
      night.wait(1_s);
      EXPECT_EQ(has_task(night.exam(exam), TaskKind::review_change), staff == unlisted);
      night.wait(directory.rules.protocol_ack);
      EXPECT_EQ(has_task(night.exam(exam), TaskKind::review_change), staff != logged_in);
    }
  }
}

ExamId referred_exam(Night& night) {
  const ExamId exam = night.accepted(night.submit("A1"));
  send_text(night, exam, TextRoute::assessed);
  night.wait(3_min);
  EXPECT_TRUE(is_text_review(night.exam(exam), TaskKind::review_change));
  return exam;
}

TEST(LateText, AReferralNeedsOneAcknowledgementOfAllTheText) {
  for (int way = 0; way < 3; ++way) {
    Night night;
    const ExamId exam = referred_exam(night);
    const auto ack = [&](std::uint32_t shown) {
      if (way == 0) return ack_text(night, exam, shown);
      if (way == 1)
        return night.regulator().say(ReviseProtocol{exam, "TDM v1", "r", {}, shown}).code;
      return night.regulator().say(CloseTask{exam, TaskKind::review_change, "r", shown}).code;
    };
    const std::uint32_t before = night.exam(exam).stops.revision();
    send_text(night, exam, TextRoute::message);
    EXPECT_EQ(ack(before), Errc::stale);
    EXPECT_EQ(ack(before + 1), Errc::ok);
    night.wait(3_min);
    EXPECT_TRUE(night.exam(night.complete(exam)).tasks.empty());
  }
}

TEST(LateText, ClosingAReferralWithoutARevisionLeavesTheTextToTheTechnologist) {
  Night night;
  const ExamId exam = referred_exam(night);
  EXPECT_EQ(night.regulator().say(CloseTask{exam, TaskKind::review_change, "r"}).code, Errc::ok);
  EXPECT_FALSE(starts_scan(night, exam));
}

TEST(LateText, AReferralAndAStopDoNotAnswerEachOther) {
  for (const bool is_reviewed : {false, true}) {
    Night night;
    const ExamId exam = referred_exam(night);
    Amend hazard{night.request("A1"), "XO"};
    hazard.assessment.add(Impact::stop, Concern::hazard);
    night.node(marseille, hazard);
    EXPECT_FALSE(is_text_review(night.exam(exam), TaskKind::review_change));
    if (is_reviewed) {
      night.regulator().say(CloseTask{exam, TaskKind::review_change, "r"});
      EXPECT_EQ(night.exam(exam).stops.unacked, Concerns::of(Concern::hazard));
      send_text(night, exam, TextRoute::message);
      night.wait(3_min);
    } else {
      EXPECT_EQ(ack_text(night, exam), Errc::ok);
    }
    EXPECT_TRUE(has_task(night.exam(exam), TaskKind::review_change));
  }
}

TEST(LateText, AScanThatIsReportedBeforeAnyoneReadItOpensOneTask) {
  Night night;
  const Exam& exam = night.exam(night.complete(referred_exam(night)));
  ASSERT_EQ(exam.tasks.size(), 1u);
  EXPECT_EQ(exam.tasks[0].kind, TaskKind::unapproved_scan);
}

TEST(LateText, AfterTheStartItCostsNoTaskAndTheReaderNothing) {
  Night night;
  const ExamId exam = night.accepted(night.submit("A1"));
  EXPECT_EQ(night.node(marseille, AcquisitionStarted{{exam, {}}}).code, Errc::ok);
  send_text(night, exam, TextRoute::assessed);
  night.wait(3_min);
  night.node(marseille, AcquisitionComplete{{exam, {}}, {}, {}, 10});
  for (const TextRoute route : text_routes) send_text(night, exam, route);
  EXPECT_FALSE(has(night.exam(exam).flags, ExamFlag::unacked_change));
  EXPECT_TRUE(differences(order_shown_to(night.exam(exam), p_anne), night.exam(exam)).empty());
  EXPECT_EQ(night.count(EventKind::task_opened), 0u);
}

TEST(LateText, NeverSoftensAStop) {
  for (const bool is_text_first : {false, true}) {
    Night night;
    const ExamId exam = night.accepted(night.submit("A1"));
    if (is_text_first) send_text(night, exam, TextRoute::message);
    Amend hazard{night.request("A1"), "XO"};
    hazard.assessment.add(Impact::stop, Concern::hazard);
    night.node(marseille, hazard);
    if (!is_text_first) send_text(night, exam, TextRoute::message);
    EXPECT_EQ(night.regulator().say(CloseTask{exam, TaskKind::review_change, "r", 1}).code,
              Errc::stale);
    night.node(marseille, AcquisitionComplete{{exam, {}}, {}, {}, 10});
    EXPECT_EQ(night.exam(exam).stops.unacked, Concerns::of(Concern::hazard));
    EXPECT_TRUE(has_task(night.exam(exam), TaskKind::unapproved_scan));
  }
}

TEST(LateText, AfterACutItIsPendingUnlessItWasAcknowledgedInEitherRoom) {
  for (const TextRoute route : {TextRoute::assessed, TextRoute::message}) {
    for (int variant = 0; variant < 8; ++variant) {
      SCOPED_TRACE(variant);
      const bool had_protocol = variant & 1, is_local = variant & 2, is_acked = variant & 4;
      TwoRooms rooms;
      const ExamId exam = rooms.shared.submit("A1");
      if (had_protocol) rooms.shared.accepted(exam);
      Night& local = rooms.open();
      const ExamId copy = rooms.copy(exam);
      if (!had_protocol) local.accepted(copy);
      Night& night = is_local ? local : rooms.shared;
      send_text(night, is_local ? copy : exam, route);
      if (is_acked) ack_text(night, is_local ? copy : exam);
      rooms.hand_over(copy);
      EXPECT_EQ(starts_scan(rooms.shared, exam), is_acked && (is_local || had_protocol));
      EXPECT_FALSE(has_task(rooms.shared.exam(exam), TaskKind::review_change));
    }
  }
}

TEST(Checklist, IsRecordedFromLevelElevenAndARevisionKeepsAHazard) {
  using enum CheckAnswer;
  for (const Level level : {Level{10}, Level{11}}) {
    Night night(three_centres(), level);
    Accept accept{night.submit("A1"), "R1", "TDM v1"};
    accept.checklist = {yes, no, unasked, unknown};
    const bool is_known = level == Level{11};
    night.regulator().claim(accept.exam);
    night.regulator().say(accept);
    EXPECT_EQ(night.exam(accept.exam).checklist, is_known ? accept.checklist : Checklist{});
    night.regulator().say(ReviseProtocol{accept.exam, "RX v1", "r"});
    EXPECT_EQ(night.exam(accept.exam).checklist, Checklist{is_known ? yes : unasked});
  }
}

}  // namespace
}  // namespace vigie::room::test
