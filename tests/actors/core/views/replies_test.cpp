// Reads real replies into their structs, also after the changes that another release would make.
#include "actors/core/views/exam_list.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/why_view.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/actors/core/room/imaging_night.hpp"

namespace vigie::views::replies_test {
namespace {

using namespace room::test;
using replies::ExamDetail;

/// An exam with a linked study, a study in doubt, a task and an unread message.
struct Replies : testing::Test {
  Replies() {
    night.report(night.study("1.1", "N1", "P1"));
    night.report(night.study("1.2", "N1", "P2"));
    night.requester().say(PostMessage{exam, {UINT64_MAX}, Role::reader, "agitated"});
    json = to_json(exam_detail(view(), night.exam(exam)));
  }
  View view() const { return {night.room.state(), night.room.directory(), night.at}; }
  Viewer viewer() const {
    const Person& who = *night.room.directory().person(p_regulator);
    return vigie::viewer_of(night.room.directory(), who, who.roles, room::test::begin);
  }
  /// Also checks that the reply is written as it came.
  template <class Reply = ExamDetail>
  Reply received() const {
    Reply reply = replies::parse<Reply>(json.dump()).value();
    EXPECT_EQ(json_text(reply), json.dump());
    return reply;
  }

  ImagingNight night{with_pacs()};
  ExamId exam = night.awaiting("N1", "P1");
  Json json;
};

TEST_F(Replies, EveryKeyOfThisReleaseIsReadIntoItsMember) {
  const ExamDetail detail = received();
  EXPECT_TRUE(detail.extras == replies::Extras());
  EXPECT_EQ(detail.id, exam);
  EXPECT_EQ(detail.state, night.exam(exam).state);
  EXPECT_EQ(detail.received_at, view().utc(night.exam(exam).received_at));
  EXPECT_FALSE(detail.signed_at);
  EXPECT_TRUE(detail.has(TaskKind::study_identity));
  EXPECT_EQ(detail.unread_for(Role::reader), 1u);
  EXPECT_EQ(detail.messages.at(0).message.value, UINT64_MAX);
  EXPECT_EQ(detail.candidate_studies.at(0).status, replies::StudyStatus::doubt);

  json = exam_list_json(view(), *select_exams(view(), "", viewer()), viewer());
  EXPECT_EQ(received<replies::ExamList>().counts.at(detail.urgency).at(detail.state), 1u);
  json = to_json(why(view(), night.exam(exam), true));
  EXPECT_TRUE(received<replies::Explanation>().extras == replies::Extras());
}

TEST_F(Replies, UnknownKeysAndNamesPassThroughAndAllowNothing) {
  json["new_key"] = {{"a", nullptr}};
  json["new_null"] = nullptr;
  json["timeline"][0]["new_key"] = Json::array({"a", "b"});
  json["unread_messages"]["surgeon"] = 2;
  json["state"] = json["purpose"] = json["withheld"] = json["tasks"][0]["task"] = "newer";
  const ExamDetail detail = received();
  EXPECT_EQ(detail.state, ExamState::none);
  EXPECT_EQ(detail.extras.name("state", detail.state), "newer");
  EXPECT_EQ(detail.tasks.at(0).task, TaskKind::none);
  EXPECT_FALSE(detail.purpose);
  EXPECT_EQ(detail.withheld, replies::Withheld::unrecognised) << "still withheld";
  EXPECT_EQ(detail.unread_for(Role::reader), 1u);
}

TEST_F(Replies, AMissingKeyStaysMissingUnlessTheClientSetsIt) {
  for (const char* key : {"dose", "messages", "side"}) json.erase(key);
  ExamDetail detail = received();
  EXPECT_TRUE(detail.extras.lacks("side"));
  EXPECT_FALSE(detail.extras.lacks("region"));
  json["protocol"] = detail.protocol = "changed";
  json["dose"] = detail.dose = "1 mGy";
  json["unread"] = detail.unread.emplace(0);
  EXPECT_EQ(to_json(detail), json);
}

TEST_F(Replies, TheOrderOfKeysDoesNotMatter) {
  json = Json::parse(nlohmann::json::parse(json.dump()).dump());  // sorts them, as the SDK may
  json.erase("epoch");
  EXPECT_EQ(received().messages.at(0).text, "agitated");
}

TEST_F(Replies, AValueOfAnotherTypeLeavesTheInitialValue) {
  for (const Json& value : Json::parse(R"([null, -1, 1.5, 99999999999, "?", [1], {"a": {}}])")) {
    for (Json& member : json) member = value;
    const ExamDetail detail = received();
    EXPECT_EQ(detail.images, 0u);
    EXPECT_EQ(detail.state, ExamState::none);
    EXPECT_FALSE(detail.id || detail.received_at);
  }
  EXPECT_FALSE(replies::parse<ExamDetail>("[]"));
  EXPECT_FALSE(replies::parse<ExamDetail>("{"));
}

TEST_F(Replies, WithoutNeedToKnowWithheldKeysAreAbsent) {
  json = to_json(exam_detail(view(), night.exam(exam), viewer(), Disclosure::tracking));
  for (const char* key : {"sealed", "side", "messages", "received_stamp"}) {
    EXPECT_FALSE(json.contains(key)) << key;
  }
  EXPECT_EQ(json.at("order_authority"), "");
  EXPECT_EQ(json.at("withheld"), "role");
  EXPECT_FALSE(received().timeline.empty());
}

TEST_F(Replies, ATrackedExamsActionsDoNotDependOnWithheldMembers) {
  Viewer regulator = viewer();
  regulator.person = night.regulator().person;
  regulator.acts_as = Role::regulator;
  const auto actions = [&](Disclosure disclosure) {
    return to_json(exam_detail(view(), night.exam(exam), regulator, disclosure)).at("checked");
  };
  const Json tracked = actions(Disclosure::tracking), whole = actions(Disclosure::clinical);
  for (std::uint64_t id = 1; id <= limits::messages_count; ++id)
    night.requester().say(PostMessage{exam, {1000 + id}, Role::regulator, "news"});
  EXPECT_EQ(actions(Disclosure::tracking), tracked);
  EXPECT_NE(actions(Disclosure::clinical), whole);
}

}  // namespace
}  // namespace vigie::views::replies_test
