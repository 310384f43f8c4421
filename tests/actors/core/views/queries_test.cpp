// What people look up in a room.
#include "actors/core/views/queries.hpp"

#include <gtest/gtest.h>

#include <string>

#include "actors/core/views/hospitals_view.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/actors/core/room/night.hpp"
#include "tests/actors/core/views/look.hpp"

namespace vigie::views {
namespace {

using room::test::Night;

constexpr PublicKey a_node{};  // in these nights nobody has a key of his own: it sees all

View view_of(const Night& night) { return {night.room.state(), night.room.directory(), night.at}; }

Result<Json> ask(const Night& night, QueryKind kind, const std::string& argument = {}) {
  return look(view_of(night), {1, kind, argument, {}, false}, a_node);
}

TEST(Look, ALateReportOfAClosedExamIsATaskThatCanBeRead) {
  Night night;
  room::test::Actor& anne = night.read(room::test::p_anne);
  const ExamId exam = night.being_read("A1", anne);
  anne.sign(exam, 1);
  night.acknowledge(exam);
  night.wait(13_h);
  night.read(room::test::p_bruno).say(Sign{exam, {}, {2}, "M1 occlusion"});
  const Json list = *ask(night, QueryKind::exams, "tasks");
  ASSERT_EQ(list["exams"].size(), 1u);
  EXPECT_EQ(list["complete"], true);
  EXPECT_EQ(list["exams"][0]["state"], "CLOSED");
  EXPECT_EQ(list["exams"][0]["tasks"][0]["task"], "settle_late");
  const std::string number = list["exams"][0]["exam"];
  EXPECT_EQ((*ask(night, QueryKind::exam, number))["reports"][0]["text"], "M1 occlusion");
  night.head().settle(exam, 2, false);
  EXPECT_TRUE((*ask(night, QueryKind::exams, "tasks"))["exams"].empty());
  EXPECT_FALSE(ask(night, QueryKind::exam, number));
}

TEST(Look, HospitalStaffSeeOnlyTheirOwnHospitalTryingToSend) {
  Directory directory = room::test::three_centres();
  const PublicKey requester{1};
  std::ranges::find(directory.keys, room::test::p_requester, &Key::person)->key = requester;
  const Night night(directory);
  const std::vector<HospitalTrying> trying = {{"edouard", "edouard-ris", 3, 20_s, 1_s},
                                              {"timone", "timone-ris", 1, 5_s, 5_s}};
  const Json all = replies::to_json(hospitals_trying(view_of(night), trying, a_node));
  ASSERT_EQ(all.size(), 2u);
  EXPECT_EQ(all[0].dump(), R"({"establishment":"edouard","feed":"edouard-ris","attempts":3,)"
                           R"("first_ms":20000,"last_ms":1000})");
  const Json own = replies::to_json(hospitals_trying(view_of(night), trying, requester));
  ASSERT_EQ(own.size(), 1u);
  EXPECT_EQ(own[0]["establishment"], "timone");
}

TEST(Look, MarksATruncatedList) {
  Night night;
  for (std::size_t i = 0; i < limits::hand_over_count; ++i) night.submit("A" + std::to_string(i));
  EXPECT_EQ((*ask(night, QueryKind::exams))["complete"], true);
  night.submit("one more");
  night.pass(48_h);  // nobody regulates: all are late
  for (const auto& [kind, rows] :
       {std::pair{QueryKind::exams, "exams"}, std::pair{QueryKind::incidents, "late"}}) {
    const auto answer = ask(night, kind);
    ASSERT_TRUE(answer);
    EXPECT_EQ((*answer)["complete"], false) << rows;
    EXPECT_EQ((*answer)[rows].size(), limits::hand_over_count);
  }
}

TEST(Look, CutListKeepsTheMostUrgentExamAndCountsAllAndTheDutyIsHandedOverWithIt) {
  Night night;
  night.is_checked = false;
  for (std::size_t i = 0; i < limits::hand_over_count + 5; ++i) {
    night.submit("A" + std::to_string(i));
  }
  const ExamId stroke = night.ready("STROKE", Urgency::p0);
  const Json list = *ask(night, QueryKind::exams, "open");
  EXPECT_EQ(list["exams"][0]["id"], std::to_string(stroke.value));
  EXPECT_EQ(list["matching"], limits::hand_over_count + 6);
  EXPECT_EQ(list["counts"]["p0"]["READY"], 1);
  EXPECT_EQ(list["counts"]["p2"]["REQUESTED"], limits::hand_over_count + 5);
  room::test::Actor& head = night.head();
  head.say(OfferDuty{night.duty().number, room::test::p_head_2});
  room::test::Actor& heir = night.actor(room::test::p_head_2, Role::duty_head, room::test::lyon);
  TakeDuty take{night.duty().number, {}, {}};
  for (const Json& row : list["exams"]) take.seen.push_back({std::stoull(row.value("id", ""))});
  TakeDuty without_stroke = take;
  std::erase(without_stroke.seen, stroke);
  EXPECT_EQ(heir.say(without_stroke).code, Errc::bad_value);
  EXPECT_EQ(heir.say(take).code, Errc::ok);
}

TEST(Look, ChoosesByStateUrgencyHospitalAndNumber) {
  Night night;
  const ExamId asked = night.submit("A1");
  const ExamId ready = night.ready("B2", Urgency::p1);
  const auto chosen = [&](const std::string& filter) {
    const auto answer = ask(night, QueryKind::exams, filter);
    std::string ids;
    for (const Json& row : (*answer)["exams"]) ids += row["id"].get<std::string>() + ' ';
    return ids;
  };
  const std::string a = std::to_string(asked.value) + ' ', b = std::to_string(ready.value) + ' ';
  EXPECT_EQ(chosen(""), a + b);
  EXPECT_EQ(chosen("open"), a + b);
  EXPECT_EQ(chosen("REQUESTED"), a);
  EXPECT_EQ(chosen("p1"), b);
  EXPECT_EQ(chosen("timone"), a + b);
  EXPECT_EQ(chosen("edouard"), "");
  EXPECT_EQ(chosen("A1"), a);
  const Json row = (*ask(night, QueryKind::exam, "B2"));
  EXPECT_EQ(chosen(row["exam"]), b);
  EXPECT_EQ(ask(night, QueryKind::exams, "nothing").error().code, Errc::bad_value);
}

TEST(Look, TakesTheUseOfANumberThatIsOpen) {
  Night night;
  const ExamId ended = night.submit("A1");
  EXPECT_EQ(night.requester().cancel(ended).code, Errc::ok);
  EXPECT_EQ((*ask(night, QueryKind::exam, "A1"))["state"], "CANCELLED");
  const ExamId open = night.submit(room::test::marseille, night.request("A1"), "again").exam;
  EXPECT_NE(open, ended);
  EXPECT_EQ((*ask(night, QueryKind::why, "A1"))["state"], "REQUESTED");
  EXPECT_EQ(ask(night, QueryKind::exam, "A2").error().code, Errc::unknown_exam);
}

TEST(Look, FindsByItsOrderWhatAFullRoomHasPacked) {
  Night night;
  night.is_checked = false;
  EXPECT_EQ(night.requester().cancel(night.submit("the order that was cancelled")).code, Errc::ok);
  night.submit("the order that is open");
  for (int i = 0; i < 18'000; ++i) night.submit("A" + std::to_string(i));
  for (const std::string order : {"the order that was cancelled", "the order that is open"}) {
    EXPECT_EQ((*ask(night, QueryKind::exam, order))["placer_order"], order);
  }
}

TEST(Look, FindsLateRequestsWithoutDecodingALongQueue) {
  Night night;
  night.is_checked = false;
  constexpr std::size_t count = 2 * room::State::short_queue;
  for (std::size_t n = 0; n < count; ++n) night.submit(std::to_string(n));
  const std::size_t decoded = night.room.state().exams().decoded_count();
  for (const std::size_t late : {std::size_t{0}, count}) {
    EXPECT_EQ((*ask(night, QueryKind::exams, "late"))["matching"], late);
    EXPECT_TRUE(ask(night, QueryKind::incidents, "feeds"));
    EXPECT_EQ(night.room.state().exams().decoded_count(), decoded);
    night.pass(3_h);
  }
}

TEST(Look, ARequestIsLateByTheTargetOfItsAgreement) {
  for (const Millis target : {0_ms, 20_min, 90_min}) {
    Directory directory = room::test::three_centres();
    for (Agreement& agreement : directory.agreements) agreement.targets.fill(target);
    Night night(directory);
    night.submit("A1");
    night.pass(target > 0_ms ? target : directory.rules.target_p2);
    EXPECT_EQ((*ask(night, QueryKind::exams, "late"))["matching"], 0);
    night.pass(1_ms);
    EXPECT_EQ((*ask(night, QueryKind::exams, "late"))["matching"], 1);
  }
}

TEST(Look, ReportsCentresThatOnlyTheNodeMisses) {
  const Night night;
  View view = view_of(night);
  view.silent = {room::test::bordeaux};
  const auto answer = look(view, {1, QueryKind::incidents, {}, {}, false}, a_node);
  ASSERT_TRUE(answer);
  const Json& centres = (*answer)["centres"];
  ASSERT_EQ(centres.size(), 1u);
  EXPECT_EQ(centres[0]["site"], "bordeaux");
  EXPECT_EQ(centres[0]["reachable"], false);
}

TEST(Look, WhyNamesThoseWhoReadSomethingElseThen) {
  Night night;
  night.read(room::test::p_mia).free();
  (void)night.ready("A1", Urgency::p0, "NEURO v1");
  night.read(room::test::p_anne).free();
  (void)night.ready("A2", Urgency::p0, "NEURO v1");
  const auto why = ask(night, QueryKind::why, "A2");
  ASSERT_TRUE(why);
  const std::string mia = night.room.directory().person(room::test::p_mia)->name;
  EXPECT_EQ((*why)["decisions"][0]["readers"]["not_free"], Json::array({mia})) << why->dump();
  EXPECT_EQ((*why)["decisions"][0]["removed"]["not_free"], 1);
  EXPECT_NE((*why)["text"].get<std::string>().find("not_free: " + mia), std::string::npos);
}

}  // namespace
}  // namespace vigie::views
