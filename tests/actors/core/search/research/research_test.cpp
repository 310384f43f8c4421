// The pseudonymised export of actors/core/search/research: keys, columns, and who is left out.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "actors/core/room/state/blank.hpp"
#include "actors/core/search/research/objection.hpp"
#include "actors/core/search/research/research_page.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::search::research_test {
namespace {

using namespace room::test;
using Json = nlohmann::ordered_json;
using Cells = std::map<std::string, std::string>;

const std::string secret = "9f3c1be07a52d846c1e9047bb3d8256fa0714ec95d2b68f3e7190ac4863d5fb2";
constexpr PersonId p_auditor{61};

class Research : public ::testing::Test {
 protected:
  /// The Timone and the polyclinic share their patient numbers.
  static Directory with_auditor() {
    Directory directory = three_centres();
    directory.rules.close_after = 1_min;
    directory.establishments[3].legal_entity = directory.establishments[2].legal_entity;
    directory.engines = {{"engine", 10, {{"haemorrhage", Urgency::p1}}}};
    directory.people.push_back(person(p_auditor, "auditor", Role::auditor));
    Key& key = directory.keys.emplace_back();
    key.id = key_of(p_auditor);
    key.person = p_auditor;
    return directory;
  }

  ExamId order(const std::string& patient, const std::string& former = {}) {
    hl7::Sealed sealed;
    sealed.identity.ipp = patient;
    sealed.former = former;
    Request request = night.request("A" + std::to_string(++orders));
    request.sealed = *hl7::seal(sealed);
    request.patient_key = objection_key({1}, patient);
    return night.submit(marseille, request, request.key.number).exam;
  }
  ExamId cancelled(const std::string& patient, const std::string& former = {}) {
    const ExamId exam = order(patient, former);
    EXPECT_EQ(night.requester().cancel(exam).code, Errc::ok);
    return exam;
  }
  void close_all() {
    for (const Event& event : std::vector(night.events)) {
      if (event.kind != EventKind::exam_cancelled) continue;
      night.node(marseille, DeliveryResult{event.exam, {0}, 0, DeliveryOutcome::acked, "AA"});
    }
    night.wait(2_min);
    night.tick();  // one entry closes a limited number
    EXPECT_EQ(night.room.state().exams().size(), 0U);
  }
  void audit(Command command) {
    EXPECT_EQ(night.actor(p_auditor, Role::auditor, lyon).say(std::move(command)).code, Errc::ok);
  }

  Json page(const Json& argument) const {
    const room::State& state = night.room.state();
    ResearchPage one(state, state.directory(),
                     parse_research_request(argument.dump(), state.directory()).value());
    if (one.is_of_room()) one.add_room_exams(state);
    const ResearchCursor from = one.request().page;
    for (const room::ArchivedExam& record : night.archive) {
      if (!from.index || std::pair(record.index, record.exam) < std::pair(from.index, from.exam))
        continue;
      if (!one.add_record(record.index, record.exam, record.bytes, [] { return true; }).value())
        break;
    }
    const ResearchReply reply = one.reply(state);
    Json json = Json::parse(reply.json);
    EXPECT_EQ(reply.shown.size(), json["rows"].size()) << "each row has an audit line";
    return json;
  }
  std::vector<Cells> exported(Json argument = Json::object()) {
    argument["secret"] = secret;
    argument.emplace("study", "first");
    std::vector<Cells> rows;
    objected = erased = 0;
    do {
      const Json reply = page(argument);
      for (const Json& cells : reply["rows"]) {
        Cells& row = rows.emplace_back();
        for (std::size_t i = 0; i < cells.size(); ++i) row[reply["columns"][i]] = cells[i];
      }
      objected += reply["objected"].get<int>();
      erased += reply["erased"].get<int>();
      argument["page"] = reply["next"];
    } while (!argument["page"].is_null());
    return rows;
  }
  /// One column's value for an exam that never was in a room.
  std::string cell(const Exam& exam, std::string_view name, UtcTime received_at = {}) const {
    const auto columns = research_columns();
    return std::ranges::find(columns, name, &ResearchColumn::name)
        ->value({exam, kpi::outcome_of(exam).value(), received_at,
                 StudyKey::of("first", secret).value(), KnownCodes(night.room.directory())});
  }

  Night night{with_auditor()};
  int orders = 0, objected = 0, erased = 0;
};

TEST_F(Research, ARowHasTheExamsDurationsAndOnlyValuesOfTheDictionary) {
  Actor& anne = night.read(p_anne);
  anne.free();
  const ExamId exam = order("1001");
  night.pass(40_s);
  night.accepted(exam, Urgency::p1);
  night.pass(5_min);
  night.complete(exam);
  night.pass(10_s);
  anne.accept_offer(exam);
  night.pass(25_min);
  ASSERT_EQ(anne.say(Sign{exam, night.exam(exam).epoch, {1}, "text", "HSA"}).code, Errc::ok);
  night.pass(3_s);
  night.acknowledge(exam);
  ASSERT_EQ(night.requester().say(AckCritical{{exam, {}}}).code, Errc::ok);
  order("1002");  // not finished

  const std::vector<Cells> rows = exported();
  ASSERT_EQ(rows.size(), 1U);
  const Cells expected = {{"week", "2023-W46"},
                          {"modality", "CT"},
                          {"protocol", "TDM v1"},
                          {"urgency_asked", "p2"},
                          {"urgency", "p1"},
                          {"outcome", "signed"},
                          {"request_to_protocol_s", "40"},
                          {"request_to_first_image_s", "340"},
                          {"first_image_to_signed_s", "1510"},
                          {"reading_to_signed_s", "1500"},
                          {"signed_to_delivered_s", "3"},
                          {"target_s", "1200"},
                          {"within_target", "no"},
                          {"critical_result", "acknowledged"},
                          {"critical_to_acknowledged_s", "3"},
                          {"incidents", ""}};
  for (const auto& [name, value] : expected) EXPECT_EQ(rows[0].at(name), value) << name;
  Exam without_feed = night.exam(exam);
  without_feed.deliveries.clear();
  EXPECT_EQ(cell(without_feed, "signed_to_delivered_s"), "");
  for (const ResearchColumn& column : research_columns()) {
    const std::string& value = rows[0].at(std::string(column.name));
    if (column.type != ResearchColumn::Type::code) continue;
    EXPECT_EQ(std::ranges::count(column.allowed(KnownCodes(night.room.directory())), value), 1)
        << column.name;
  }
}

TEST_F(Research, ACodeThatTheDirectoryDoesNotListBecomesOther) {
  Exam exam;
  exam.protocol = "TDM de Mme MARTIN";
  for (const char* code : {"haemorrhage", "MARTIN", ""}) exam.findings.emplace_back().code = code;
  EXPECT_EQ(cell(exam, "protocol"), "other");
  EXPECT_EQ(cell(exam, "ai_findings"), "haemorrhage | other");
}

TEST_F(Research, AWeekBelongsToTheYearOfItsThursday) {
  const UtcTime new_year_2027 = UtcTime{} + 24_h * 20'819;  // a Friday
  EXPECT_EQ(cell({}, "week", new_year_2027 + 72_h - 1_ms), "2026-W53");
  EXPECT_EQ(cell({}, "week", new_year_2027 + 72_h), "2027-W01");
  EXPECT_EQ(cell({}, "week", new_year_2027 - 24_h * 368), "2026-W01");
}

TEST_F(Research, PseudonymsAreStableInAStudyAndDifferBetweenStudiesEvenWithOneSecret) {
  cancelled("1001");
  cancelled("1001");
  cancelled("1002");
  const std::vector<Cells> open = exported();
  ASSERT_EQ(open.size(), 3U);
  EXPECT_EQ(open[0].at("patient"), open[1].at("patient"));
  EXPECT_NE(open[0].at("patient"), open[2].at("patient"));
  EXPECT_NE(open[0].at("exam"), open[1].at("exam"));
  close_all();
  EXPECT_EQ(exported(), open);
  const Cells other = exported({{"study", "second"}}).at(0);
  for (const char* name : {"exam", "patient", "hospital"})
    EXPECT_NE(other.at(name), open[0].at(name));
}

TEST_F(Research, AnObjectionCoversFormerNumbersAndTheLegalEntityUntilItIsWithdrawn) {
  cancelled("ab1");
  cancelled("1002", "AB1^^^IPP^PI");
  close_all();
  audit(SetObjection{objection_key(edouard, "AB1"), true, "DPO-2026-014"});
  EXPECT_EQ(exported().size(), 2U) << "another entity's patient";
  audit(SetObjection{objection_key(polyclinique, " AB1"), true, "DPO-2026-014"});
  cancelled("ab1");
  cancelled("1003");
  EXPECT_EQ(exported().size(), 1U);
  EXPECT_EQ(objected, 3);
  audit(SetObjection{objection_key(polyclinique, "AB1"), false, "DPO-2026-015"});
  EXPECT_EQ(exported().size(), 4U);
}

TEST_F(Research, AnErasedExamIsAbsentBeforeAndAfterItsRecordIsBlanked) {
  Forget forget;
  forget.exams = {cancelled("1001")};
  forget.reason = "DPO-2026-014";
  cancelled("1002");
  close_all();
  audit(forget);
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(exported().size(), 1U);
    EXPECT_EQ(erased, 1);
    night.archive[0].bytes = room::blank_of(night.archive[0].bytes);
  }
}

TEST_F(Research, PagesListEveryExamOnceAndFiltersSelect) {
  night.is_checked = false;
  for (std::size_t i = 0; i <= ResearchPage::rows_max; ++i) cancelled("1001");
  for (const bool is_closed : {false, true}) {
    if (is_closed) close_all();
    std::set<std::string> exams;
    const std::vector<Cells> rows = exported({{"from", "2023-11-14"}, {"until", "2023-11-14"}});
    for (const Cells& row : rows) exams.insert(row.at("exam"));
    EXPECT_EQ(rows.size(), ResearchPage::rows_max + 1);
    EXPECT_EQ(exams.size(), rows.size());
  }
  EXPECT_TRUE(exported({{"from", "2023-11-15"}}).empty());
  EXPECT_TRUE(exported({{"until", "2023-11-13"}}).empty());
  EXPECT_TRUE(exported({{"hospitals", Json::array({"edouard"})}}).empty());
}

TEST(ResearchKey, AWeakSecretOrABadNameIsRefused) {
  EXPECT_TRUE(StudyKey::of("stroke-2027", secret));
  for (const std::string& weak :
       {std::string(), std::string(64, '0'), secret.substr(0, 32), secret + "00",
        secret.substr(1) + "g", secret.substr(0, 32) + secret.substr(0, 32),
        std::string("808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9f"),
        std::string("3141592653589793238462643383279502884197169399375105820974944592"),
        std::string("54686520717569636b2062726f776e20666f78206a756d7073206f7665722061")}) {
    EXPECT_FALSE(StudyKey::of("stroke", weak)) << weak;
  }
  for (const char* name : {"", "2027", "Stroke", "a b", "a|b"})
    EXPECT_FALSE(StudyKey::of(name, secret)) << name;
}

/// Computed with Python's hashlib.blake2b. Studies and recorded objections depend on these values.
TEST(ResearchKey, PseudonymsAndObjectionKeysNeverChange) {
  EXPECT_EQ(StudyKey::of("first", secret)->pseudonym('E', "42"), "E-b541bbe2db4fb3403c2821d0");
  EXPECT_EQ(objection_key({7}, "ab1"), (PatientKey{0xee3f73e15342e1c1U, 0x336461e0591d73dbU}));
}

}  // namespace
}  // namespace vigie::search::research_test
