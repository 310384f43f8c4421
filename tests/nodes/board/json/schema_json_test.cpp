#include "nodes/board/json/schema_json.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/replies/conversion.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/board/json/schema_parts.hpp"

namespace vigie::board {
namespace {

std::shared_ptr<const Directory> names() {
  auto made = std::make_shared<Directory>();
  made->version = 1;
  made->sites.push_back({});
  made->sites.back().id = {1};
  made->sites.back().name = "lyon";
  made->sites.back().code = "LYS";
  Person person;
  person.id = {101};
  person.name = "Dr Anne";
  person.roles = Set<Role>::of(Role::reader);
  made->people.push_back(person);
  Establishment hospital;
  hospital.id = {7};
  hospital.name = "ch-gap";
  made->establishments.push_back(hospital);
  return made;
}

struct InJson : ::testing::Test {
  InJson() { words.know(names()); }
  std::string error_for(const char* command, const Json& fields) {
    const auto read = words.command(command, fields);
    return read ? "taken" : std::string(errc_name(read.error().code)) + ": " + read.error().what;
  }
  const ExamId exam = make_exam_id({1}, 12);
  const std::string number = exam_number("LYS", exam);
  SchemaJson words;
};

TEST_F(InJson, CommandsAreReadAsPeopleWriteThem) {
  const auto accept = words.command("accept", {{"exam", number},
                                               {"relevance", "yes"},
                                               {"protocol", "AVC-TDM v3"},
                                               {"urgency", "p1"},
                                               {"region", "abdomen_pelvis"},
                                               {"modality", "CT"}});
  ASSERT_TRUE(accept) << accept.error().what;
  EXPECT_EQ(std::get<Accept>(*accept),
            (Accept{exam, "yes", "AVC-TDM v3", Urgency::p1, Modality::ct, Region::abdomen_pelvis}));
  const auto sign = words.command(
      "sign", {{"exam", number}, {"report", "18446744073709551615"}, {"text", "Rien.\nÀ revoir."}});
  ASSERT_TRUE(sign) << sign.error().what;
  EXPECT_EQ(std::get<Sign>(*sign).text, "Rien.\nÀ revoir.");
  EXPECT_EQ(std::get<Sign>(*sign).report.value, UINT64_MAX);
  const auto direct =
      words.command("direct", {{"exam", number}, {"reader", "Dr Anne"}, {"reason", "neuro"}});
  ASSERT_TRUE(direct) << direct.error().what;
  EXPECT_EQ(std::get<Direct>(*direct).reader, PersonId{101});
}

TEST_F(InJson, AnExamIsNamedInEveryCommandAlike) {
  for (const char* command : {"claim", "resume", "ack_critical", "acquisition_started"}) {
    EXPECT_EQ(error_for(command, {{"exam", number}}), "taken") << command;
  }
  const auto critical = words.command("ack_critical", {{"exam", number}, {"seen", 41}});
  EXPECT_EQ(std::get<AckCritical>(*critical).seen, LogIndex{41});
  EXPECT_EQ(std::get<AckCritical>(*critical).exam.id, exam);
  const auto by_order = words.command(
      "ack_critical", {{"exam", {{"legal_entity", 3}, {"authority", "GAP"}, {"number", "A1"}}}});
  ASSERT_TRUE(by_order) << by_order.error().what;
  EXPECT_EQ(std::get<AckCritical>(*by_order).exam.key, (OrderKey{{3}, "GAP", "A1"}));
}

TEST_F(InJson, WhatIsWrongIsNamed) {
  EXPECT_EQ(error_for("sing", {{"exam", number}}), "unknown_command: sing");
  EXPECT_EQ(error_for("claim", {{"exam", "LYS-AAAA"}}), "bad_value: not an exam number: LYS-AAAA");
  EXPECT_EQ(error_for("claim", {{"exam", number}, {"blue", 1}}), "bad_value: Unknown field: blue");
  EXPECT_EQ(error_for("decline_offer", {{"exam", number}, {"reason", "boredom"}}),
            "bad_value: must be one of: images, skill, conflict, other");
  EXPECT_EQ(error_for("direct", {{"reader", "Dr Nobody"}}), "bad_value: unknown person: Dr Nobody");
  EXPECT_EQ(error_for("accept", {{"exam", number}, {"protocol", "AVC-TDM v3"}}),
            "bad_value: missing field: urgency")
      << "what is not said is not vital";
  EXPECT_EQ(error_for("sign", Json::array()),
            "bad_value: the body must be an object with the command's fields");
  EXPECT_EQ(error_for("sign", {{"text", std::string(40'000, 'x')}}).substr(0, 9), "too_large");
}

TEST_F(InJson, EventsAreWrittenForPeople) {
  hl7::Sealed sealed;
  sealed.identity.birth_name = "MARTIN";
  sealed.context.push_back({"question", "Chute <b>hier</b>"});
  auto card = std::make_shared<ExamCard>();
  card->exam = exam;
  card->flags = ExamFlag::partial;
  card->establishment = {7};
  card->sealed = *hl7::seal(sealed);
  card->offered_until = FedTime{1'700'000'030'000};
  Event event;
  event.kind = EventKind::read_offered;
  event.urgency = Urgency::p0;
  event.at = FedTime{1'700'000'000'000};
  event.exam = exam;
  event.by = {101};
  event.site = {1};
  event.card = card;
  const Json event_json = words.events({event}).front();
  EXPECT_EQ(event_json["kind"], "ReadOffered");
  EXPECT_EQ(event_json["said"], "proposé");
  EXPECT_EQ(event_json["urgency"], "p0");
  EXPECT_EQ(event_json["exam"], number);
  EXPECT_EQ(event_json["by"], "Dr Anne");
  EXPECT_EQ(event_json["site"], "lyon");
  EXPECT_EQ(event_json["at"], "2023-11-14T22:13:20.000Z");
  EXPECT_EQ(event_json["card"]["establishment"], "ch-gap");
  EXPECT_EQ(event_json["card"]["offered_until"], "2023-11-14T22:13:50.000Z");
  EXPECT_EQ(event_json["card"]["flags"], Json::array({"partial"}));
  EXPECT_EQ(event_json["card"]["sealed"]["patient"]["birth_name"], "MARTIN");
  EXPECT_EQ(event_json["card"]["sealed"]["context"][0]["text"], "Chute <b>hier</b>");
}

TEST_F(InJson, ABadEncodingSpoilsNothing) {
  auto card = std::make_shared<ExamCard>();
  card->answers = {"caf\xe9"};
  Event event;
  event.kind = EventKind::info_provided;
  event.card = card;
  const std::string text = words.events({event}).dump();
  EXPECT_NE(text.find("caf\xef\xbf\xbd"), std::string::npos) << text;
}

template <class Enum, class Wire>
std::string names_beyond_schema() {
  const auto words = words_of(capnp::Schema::from<Wire>());
  std::string out;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string name(name_of(static_cast<Enum>(i)));
    if (words[i].empty() || words[i].starts_with("Reserved")) continue;  // not a value
    if (std::ranges::count(words, name) == 0) out += '<' + name + '>';
  }
  return out;
}

// The OpenAPI document takes its enumerators from the schema, and replies from name_of(). Each
// difference needs an entry in x-additions.
TEST(SchemaJson, RepliesUseOnlyDescribedEnumerators) {
  EXPECT_EQ((names_beyond_schema<AgeClass, schema::AgeClass>()), "");
  EXPECT_EQ((names_beyond_schema<EventKind, schema::EventKind>()), "<AiResultReceived>");
  EXPECT_EQ((names_beyond_schema<ExamState, schema::ExamState>()), "");
  EXPECT_EQ((names_beyond_schema<LocalState, schema::LocalState>()), "");
  EXPECT_EQ((names_beyond_schema<Membership, schema::Membership>()), "");
  EXPECT_EQ((names_beyond_schema<Modality, schema::Modality>()), "<OT>");
  EXPECT_EQ((names_beyond_schema<Purpose, schema::Purpose>()), "");
  EXPECT_EQ((names_beyond_schema<Region, schema::Region>()), "");
  EXPECT_EQ((names_beyond_schema<ReportKind, schema::ReportKind>()), "");
  EXPECT_EQ((names_beyond_schema<Role, schema::Role>()), "");
  EXPECT_EQ((names_beyond_schema<Side, schema::Side>()), "");
  EXPECT_EQ((names_beyond_schema<StudyState, schema::StudyState>()), "");
  EXPECT_EQ((names_beyond_schema<TaskKind, schema::TaskKind>()), "");
  EXPECT_EQ((names_beyond_schema<Urgency, schema::Urgency>()), "");
  EXPECT_EQ((names_beyond_schema<Verdict, schema::Verdict>()), "");
}

}  // namespace
}  // namespace vigie::board
