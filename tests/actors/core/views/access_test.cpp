// The table of messages/types/protocol/access.inc, cell by cell. The expectations are written here
// by hand, so that a change to the table has to be made twice.
#include <gtest/gtest.h>

#include <map>
#include <string>

#include "actors/core/room/rules/shared_readings.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/views/exam_list.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/core/views/stored_exams.hpp"
#include "messages/types/exam_number.hpp"
#include "tests/actors/core/room/night.hpp"
#include "tests/actors/core/views/look.hpp"

namespace vigie::views::access_test {
namespace {

using namespace room::test;
using Roles = Set<Role>;
using enum Disclosure;

constexpr PersonId p_probe{500};

PublicKey bytes_of(PersonId person) {
  return {1, static_cast<std::uint8_t>(person.value), static_cast<std::uint8_t>(person.value >> 8)};
}

Key& key_in(Directory& d, PersonId person) {
  return *std::ranges::find(d.keys, person, &Key::person);
}

/// three_centres() with real keys, and one more person, at Bordeaux.
Directory directory_with(bool need_to_know, Roles roles = Roles::of(Role::observer),
                         EstablishmentId hospital = {}) {
  Directory d = three_centres();
  d.rules.need_to_know = need_to_know;
  Person& probe = d.people.emplace_back(person(p_probe, "probe", Role::none, bordeaux, hospital));
  probe.roles = roles;
  d.keys.push_back({key_of(p_probe), {}, p_probe, {}});
  for (Key& key : d.keys) {
    if (key.person) key.key = bytes_of(key.person);
  }
  std::ranges::sort(d.people, {}, &Person::id);
  std::ranges::sort(d.keys, {}, &Key::id);
  d.build_index();
  return d;
}

Viewer probe_in(const Directory& d) {
  return *vigie::viewer_of(d, bytes_of(p_probe), room::test::begin);
}

struct LastAccess : AuditRecorder {
  void record(const Accessor&, const Access& access) override {
    for (const AuditedExam& exam : access.exams) exams.push_back(exam.exam);
    is_withheld = access.detail == "without patient data";
  }
  void flush() override {}
  LogIndex last_entry() const override { return {}; }
  std::optional<AuditHead> synced_head() const override { return {}; }
  Result<std::string> answer(const Accessor&, std::string_view) override { return std::string(); }

  std::vector<ExamId> exams;
  bool is_withheld = false;
};

struct Asker {
  Result<Json> ask(QueryKind kind, const std::string& argument, const std::string& reason = {}) {
    Query query{1, kind, argument, {}};
    query.reason = reason;
    concerned = {};
    const View view{night.room.state(), night.room.directory(), night.at, {}, stored};
    return look(view, query, bytes_of(person), concerned);
  }
  Errc code(const std::string& exam, const std::string& reason = {}) {
    const auto reply = ask(QueryKind::exam, exam, reason);
    return reply ? Errc::ok : reply.error().code;
  }

  const Night& night;
  PersonId person;
  LastAccess concerned = {};
  std::vector<FileReport> stored = {};
};

/// What a role sees with a hospital (of it, of another), and without one.
struct Cells {
  Disclosure own, foreign, without;
};
constexpr Cells all{clinical, clinical, clinical}, tracks{tracking, tracking, tracking},
    none{hidden, hidden, hidden};

void expect_cells(bool need_to_know, const std::map<Role, Cells>& expected) {
  for (int number = 0; number < role_count; ++number) {
    const auto role = static_cast<Role>(number);
    SCOPED_TRACE(std::string(name_of(role)));
    ASSERT_TRUE(expected.contains(role)) << "say here what the new role sees";
    const Viewer with = probe_in(directory_with(need_to_know, Roles::of(role), timone));
    EXPECT_EQ(with.of(timone), expected.at(role).own);
    EXPECT_EQ(with.of(edouard), expected.at(role).foreign);
    EXPECT_EQ(probe_in(directory_with(need_to_know, Roles::of(role))).of(timone),
              expected.at(role).without);
  }
}

TEST(AccessTable, WithNeedToKnow) {
  constexpr Cells of_hospital{clinical, hidden, tracking};
  expect_cells(true, {{Role::none, none},
                      {Role::requester, of_hospital},
                      {Role::technologist, of_hospital},
                      {Role::gateway, of_hospital},
                      {Role::regulator, tracks},  // the probe has no qualification
                      {Role::assistant, {clinical, hidden, clinical}},
                      {Role::duty_head, all},
                      {Role::reader, {reason_required, reason_required, reason_required}},
                      {Role::site_lead, tracks},
                      {Role::support, tracks},
                      {Role::administrator, tracks},
                      {Role::observer, {tracking, hidden, tracking}},
                      {Role::node, all},
                      {Role::agency, none},
                      {Role::auditor, none},
                      {Role::board, none}});
}

TEST(AccessTable, WithoutNeedToKnowIsThatOfEarlierReleases) {
  // Every combination of the released roles, against the rule that those releases had.
  const Roles limited =
      Roles::of(Role::agency, Role::support, Role::requester, Role::technologist, Role::gateway);
  const Directory d = directory_with(false);
  for (unsigned bits = 2; bits < 1u << 14; bits += 2) {
    for (const EstablishmentId hospital : {EstablishmentId{}, timone}) {
      Person probe = *d.person(p_probe);
      probe.establishment = hospital;
      const Roles roles{static_cast<std::uint16_t>(bits)};
      Cells wanted = hospital ? Cells{clinical, hidden, hidden} : all;
      if (roles.contains(Role::support)) wanted = tracks;
      if (roles.contains(Role::agency)) wanted = none;
      // Unlike then, a hospital's assistant sees no other hospital by that role.
      const Roles confined = hospital ? Roles::of(Role::assistant) : Roles{};
      if ((roles.bits & confined.bits) != 0) wanted.own = clinical;
      if ((roles.bits & ~limited.bits & ~confined.bits) != 0) wanted = all;
      const Viewer viewer = vigie::viewer_of(d, probe, roles, room::test::begin);
      ASSERT_EQ(viewer.of(timone), wanted.own) << bits;
      ASSERT_EQ(viewer.of(edouard), wanted.foreign) << bits;
      ASSERT_EQ(viewer.follows, wanted.own == clinical) << bits;
    }
  }
  EXPECT_EQ(probe_in(directory_with(false, Roles::of(Role::auditor, Role::board))).of(timone),
            hidden);
}

TEST(AccessTable, NamesWhoMayAskEachKindOfQuery) {
  for (int number = 0; number < role_count; ++number) {
    const auto role = static_cast<Role>(number);
    SCOPED_TRACE(std::string(name_of(role)));
    const Viewer viewer = probe_in(directory_with(true, Roles::of(role)));
    const bool works_on_exams = role != Role::none && role < Role::agency;
    using enum QueryKind;
    for (const QueryKind kind : {exams, exam, why, readers, roster, incidents, kept, search}) {
      EXPECT_EQ(viewer.may_ask(kind), works_on_exams);
    }
    for (const QueryKind kind : {status, directory}) {
      EXPECT_EQ(viewer.may_ask(kind), role != Role::none && role != Role::agency);
    }
    EXPECT_EQ(viewer.may_ask(aggregates), works_on_exams || role == Role::agency);
    EXPECT_EQ(viewer.may_ask(federation), works_on_exams || role == Role::auditor);
    const auto is_among = [&](auto... roles) { return Roles::of(roles...).contains(role); };
    EXPECT_EQ(viewer.may_ask(studies),
              is_among(Role::technologist, Role::regulator, Role::assistant, Role::duty_head,
                       Role::gateway, Role::administrator, Role::node));
    EXPECT_EQ(viewer.may_ask(statistics),
              is_among(Role::requester, Role::technologist, Role::duty_head, Role::site_lead,
                       Role::observer, Role::administrator, Role::node, Role::agency));
    EXPECT_EQ(viewer.may_ask(audit), role == Role::auditor);
    EXPECT_EQ(viewer.may_ask(patient), role == Role::auditor);
    EXPECT_EQ(viewer.may_ask(accounts), role == Role::board);
    EXPECT_EQ(viewer.may_ask(record), role == Role::board);
    EXPECT_EQ(viewer.follows, works_on_exams && role != Role::support);
  }
}

TEST(AccessTable, ASecondRoleDoesNotOpenOtherHospitals) {
  const Viewer observer =
      probe_in(directory_with(true, Roles::of(Role::requester, Role::observer), timone));
  EXPECT_EQ(observer.of(timone), clinical);
  EXPECT_EQ(observer.of(edouard), hidden);
  EXPECT_EQ(observer.role, Role::requester);
  const Viewer reader =
      probe_in(directory_with(true, Roles::of(Role::requester, Role::reader), timone));
  EXPECT_EQ(reader.of(timone), clinical);
  EXPECT_EQ(reader.of(edouard), reason_required);
}

TEST(AccessTable, AKeyLimitedToARoleHasOnlyThat) {
  Directory d = directory_with(false, Roles::of(Role::duty_head, Role::support));
  key_in(d, p_probe).role = Role::support;
  EXPECT_EQ(probe_in(d).of(timone), tracking);
  key_in(d, p_probe).role = Role::assistant;  // which the person does not have
  EXPECT_EQ(probe_in(d).of(timone), hidden);
}

TEST(AccessTable, AConcentratorAsksForPeopleOfItsCentreButNotAsTheirGovernors) {
  const Directory d = directory_with(true, Roles::of(Role::administrator, Role::auditor));
  const auto through = [&](PersonId key, PersonId person) {
    return vigie::viewer_of(d, bytes_of(key), room::test::begin, person);
  };
  EXPECT_EQ(through(p_hub, {})->of(timone), tracking);
  EXPECT_EQ(through(p_hub, p_anne)->person, p_anne);
  EXPECT_TRUE(through(p_hub, p_anne)->has_caseload);
  EXPECT_EQ(through(p_hub, p_head).error().code, Errc::unauthorised) << "of Lyon";
  EXPECT_EQ(through(p_hub, p_probe)->queries, QueryKinds{});
  EXPECT_EQ(through(p_bruno, p_head_2)->person, p_bruno) << "not a concentrator";
  EXPECT_EQ(through(p_bruno, p_head_2)->of(timone), reason_required);
}

ExamId submit_of_patient(Night& night, const std::string& order, std::uint64_t patient) {
  Request request = night.request(order);
  request.patient_key = {0, patient};
  return night.submit(marseille, request, "MSG-" + order).exam;
}

TEST(ReaderAccess, CoversTheirExamsAndThosePatientsOthersAndNeedsAReasonBeyond) {
  Night night(directory_with(true));
  Asker anne{night, p_anne}, bruno{night, p_bruno};
  const ExamId own = submit_of_patient(night, "A1", 7);
  const ExamId prior = submit_of_patient(night, "A2", 7);
  (void)submit_of_patient(night, "A3", 8);
  EXPECT_EQ(anne.code("A1"), Errc::reason_required);
  EXPECT_EQ(anne.concerned.exams.size(), 1u) << "the refusal is recorded with its exam";
  night.read(p_anne).free();
  (void)night.complete(night.accepted(own));
  EXPECT_EQ(anne.code("A1"), Errc::ok);
  EXPECT_EQ(anne.code("A2"), Errc::ok);
  EXPECT_EQ(anne.code("A3"), Errc::reason_required);
  EXPECT_EQ(anne.code("A3", " \t"), Errc::reason_required);
  EXPECT_EQ((*anne.ask(QueryKind::exam, "A3", "call from the ward"))["sealed"], "sealed A3");
  EXPECT_EQ(anne.ask(QueryKind::why, "A3").error().code, Errc::reason_required);
  EXPECT_EQ(bruno.code("A1"), Errc::reason_required);

  const Json list = *anne.ask(QueryKind::exams, "", "a reason does not open a list");
  for (const Json& row : list["exams"]) {
    EXPECT_EQ(row.value("withheld", ""), row["placer_order"] == "A3" ? "reason_required" : "");
    EXPECT_EQ(row["region"], row["placer_order"] == "A3" ? "" : "chest");
  }
  EXPECT_EQ(anne.concerned.exams.size(), 2u);

  const Viewer viewer =
      *vigie::viewer_of(night.room.directory(), bytes_of(p_anne), room::test::begin);
  const room::Caseload caseload = room::caseload_of(night.room.state(), viewer);
  EXPECT_EQ(room::disclosure_of(viewer, night.exam(prior), caseload), clinical);
}

TEST(ReaderAccess, ExamsWithoutAPatientNumberAreNotEachOthersPriors) {
  Night night(directory_with(true));
  (void)night.being_read("A1", night.read(p_anne));
  (void)night.submit("A2");
  EXPECT_EQ((Asker{night, p_anne}.code("A2")), Errc::reason_required);
}

TEST(ReaderAccess, CoversParentAndChildAndOutlastsALostExam) {
  Night night(directory_with(true));
  Actor& anne = night.read(p_anne);
  const ExamId parent = night.being_read("A1", anne);
  night.read(p_bruno).free();
  AskRead opinion;
  opinion.exam = parent;
  opinion.purpose = Purpose::opinion;
  opinion.question = "bleeding?";
  const std::string child = exam_number(night.room.directory(), anne.say(opinion).exam);
  EXPECT_EQ((Asker{night, p_anne}.code(child)), Errc::ok);
  EXPECT_EQ((Asker{night, p_bruno}.code("A1")), Errc::ok);
  EXPECT_EQ((Asker{night, p_lea}.code(child)), Errc::reason_required);
  ASSERT_EQ(anne.release(parent).code, Errc::ok);
  EXPECT_EQ((Asker{night, p_anne}.code("A1")), Errc::ok) << "for a late report";
}

TEST(ReaderAccess, IsNotGainedBySendingALateReport) {
  Night night(directory_with(true));
  const ExamId exam = night.being_read("A1", night.read(p_anne));
  (void)night.read(p_bruno).sign(exam, 2, {});
  ASSERT_EQ(night.exam(exam).reports.size(), 1u);
  EXPECT_EQ((Asker{night, p_bruno}.code("A1")), Errc::reason_required);
}

TEST(RegulatorAccess, EndsWithTheQualificationButNotForAClaimedExam) {
  Directory d = directory_with(true);
  std::ranges::find(d.people, p_regulator, &Person::id)->qualifications[0].until =
      room::test::begin + 1_min;
  Night night(d);
  ASSERT_EQ(night.regulator().claim(night.submit("A1")).code, Errc::ok);
  (void)night.submit("A2");
  Asker regulator{night, p_regulator};
  EXPECT_EQ((*regulator.ask(QueryKind::exam, "A2"))["sealed"], "sealed A2");
  night.pass(1_min);
  EXPECT_EQ((*regulator.ask(QueryKind::exam, "A2", "a reason is for readers"))["sealed"], "");
  EXPECT_EQ((*regulator.ask(QueryKind::exam, "A1"))["sealed"], "sealed A1");
}

/// Every free text of this exam has the word SECRET.
void play_marked_exam(Night& night) {
  Request request = night.request("A1");
  request.sealed = request.procedure = request.callback_phone = request.key.authority = "SECRET";
  request.studies = request.priors = {"SECRET"};
  const ExamId exam = night.complete(night.accepted(night.submit(marseille, request, "M").exam));
  Actor& anne = night.read(p_anne);
  anne.free();
  ASSERT_EQ(night.head().say(Direct{exam, p_anne, "SECRET"}).code, Errc::ok);
  ASSERT_EQ(anne.accept_offer(exam).code, Errc::ok);
  ASSERT_EQ(anne.say(Sign{exam, night.exam(exam).epoch, {1}, "SECRET", "SECRET"}).code, Errc::ok);
  const DeliveryResult failed{exam, {1}, 0, DeliveryOutcome::failed, "AE Patient SECRET inconnu"};
  ASSERT_EQ(night.node(marseille, failed).code, Errc::ok);
}

TEST(Tracking, ShowsNoTextOfAClinicianOrAHospital) {
  for (const bool need_to_know : {false, true}) {
    Night night(directory_with(need_to_know));
    play_marked_exam(night);
    Asker support{night, p_support}, head{night, p_head};
    for (const QueryKind kind :
         {QueryKind::exam, QueryKind::why, QueryKind::exams, QueryKind::incidents}) {
      const std::string shown = support.ask(kind, "A1")->dump();
      EXPECT_EQ(shown.find("SECRET"), std::string::npos) << shown;
      EXPECT_NE(head.ask(kind, "A1")->dump().find("SECRET"), std::string::npos) << shown;
      EXPECT_EQ(head.concerned.exams.size(), 1u);
    }
    EXPECT_EQ((*support.ask(QueryKind::incidents, ""))["deliveries"][0]["detail"], "AE");
    const Json tracked = *support.ask(QueryKind::exam, "A1");
    EXPECT_TRUE(support.concerned.is_withheld);
    EXPECT_EQ(tracked["withheld"], "role");
    EXPECT_EQ(tracked["deliveries"][0]["detail"], "AE");
    EXPECT_EQ(tracked.contains("sealed"), need_to_know);
  }
}

TEST(Tracking, HidesAQuestionThatStaysOpenUntilItIsAnswered) {
  Night night;
  const auto is_open_for = [&](PersonId asker) {
    const View view{night.room.state(), night.room.directory(), night.at};
    const Person& who = *view.directory.person(asker);
    const Viewer viewer = vigie::viewer_of(view.directory, who, who.roles, room::test::begin);
    const Json list = exam_list_json(view, *select_exams(view, "", viewer), viewer);
    return list.at("exams").at(0).value("question_open", false);
  };
  const ExamId exam = night.submit("1");
  night.regulator().claim(exam);
  EXPECT_FALSE(is_open_for(p_requester));
  night.regulator().say(AskInfo{exam, "Créatinine ?"});
  EXPECT_TRUE(is_open_for(p_requester));
  night.accepted(exam);
  EXPECT_TRUE(is_open_for(p_requester));
  EXPECT_FALSE(is_open_for(p_support)) << "notes are withheld";
  night.requester().say(ProvideInfo{{exam, {}}, "80"});
  EXPECT_FALSE(is_open_for(p_requester));
}

TEST(Tracking, KeepsEveryKeyAndItsType) {
  Night night(directory_with(true));
  play_marked_exam(night);
  const Json whole = *Asker{night, p_head}.ask(QueryKind::exam, "A1");
  const Json tracked = *Asker{night, p_admin}.ask(QueryKind::exam, "A1");
  for (const auto& [key, value] : whole.items()) {
    ASSERT_TRUE(tracked.contains(key)) << key;
    EXPECT_EQ(tracked[key].type(), value.type()) << key;
  }
  EXPECT_EQ(tracked["reports"][0].size(), whole["reports"][0].size());
}

TEST(Tracking, OfAHospitalsAnswerKeepsTheCodeOrTheNodesOwnWords) {
  EXPECT_EQ(delivery_code("AR DURAND"), "AR");
  EXPECT_EQ(delivery_code("no answer in time"), "no answer in time");
  EXPECT_EQ(delivery_code("too_large"), "too_large");
  EXPECT_EQ(delivery_code("DURAND inconnu"), "");
}

/// Bruno is supervised.
struct StoredTexts : ::testing::Test {
  static Directory directory() {
    Directory d = directory_with(true);
    std::ranges::find(d.people, p_bruno, &Person::id)->privileges[0].status =
        PrivilegeStatus::supervised;
    return d;
  }
  void store(PersonId author, const auto& text) {
    asker.stored.push_back({author, night.at, text});
  }
  std::string shown_to(PersonId viewer, const std::string& name = {},
                       const std::string& reason = {}) {
    asker.person = viewer;
    const Json reply = *asker.ask(QueryKind::kept, "reports:" + name, reason);
    std::string all;
    for (const Json& exam : reply["exams"]) {
      for (const Json& one : exam["reports"])
        all += one.value("text", "") + one.value("critical", "");
    }
    return all;
  }

  Night night{directory()};
  Asker asker{night, {}};
};

TEST_F(StoredTexts, AreDisclosedAndAuditedLikeTheExamsReports) {
  const ExamId exam = night.being_read("A1", night.read(p_anne));
  store(p_anne, Preliminary{exam, {}, {1}, "P"});
  store(p_anne, Sign{exam, {}, {2}, "S", "!"});
  store(p_anne, ReviseReport{exam, {3}, ReportKind::addendum, "A"});
  store(p_anne, ReviseReport{exam, {4}, ReportKind::correction, "C"});
  EXPECT_EQ(shown_to(p_requester), "PS!AC!");
  EXPECT_EQ(asker.concerned.exams, std::vector{exam});
  for (const PersonId other : {p_requester_edouard, p_support, p_lea}) {
    EXPECT_EQ(shown_to(other, "", "stroke") + shown_to(other, "A1"), "");
  }
  EXPECT_EQ(shown_to(p_lea, "A1", "stroke"), "PS!AC!");
}

TEST_F(StoredTexts, AreLeftOutIfTheRoomWouldNotSendThem) {
  const ExamId changed = night.being_read("A1", night.read(p_anne));
  store(p_anne, Sign{changed, {}, {1}, "outdated", "", night.exam(changed).stops.revision()});
  store(p_lea, Sign{changed, {}, {2}, "late"});
  Request order = night.exam(changed).request;
  order.side = Side::right;
  const Amend amend{order, "2", false, 0, {Impact::stop, Concerns::of(Concern::side)}};
  ASSERT_EQ(night.node(marseille, amend).code, Errc::ok);
  Actor& bruno = night.read(p_bruno);
  const ExamId supervised = night.being_read("A2", bruno, Urgency::p3);
  store(p_bruno, Sign{supervised, {}, {3}, "supervised"});
  ASSERT_EQ(shown_to(p_requester), "supervised");
  EXPECT_TRUE(admitted_reports(night.room.state(), asker.stored) ==
              std::vector{asker.stored.back()});
  const Json reply = *asker.ask(QueryKind::kept, "reports:");
  EXPECT_EQ(reply["exams"][0]["reports"][0]["kind"], "preliminary");

  bruno.say(Sign{supervised, {}, {4}, "text"});
  Actor& lea = night.read(p_lea);
  lea.next();
  const auto draft = room::draft_to_countersign(night.room.state(), night.exam(lea.in_hand()));
  ASSERT_EQ(lea.say(Sign{lea.in_hand(), {}, {5}, "text", "", 0, {}, draft.value().index}).code,
            Errc::ok);
  store(p_bruno, ReviseReport{supervised, {7}, ReportKind::addendum, "unreviewed"});
  store(p_lea, Sign{night.exam(supervised).children.at(0), {}, {8}, "an opinion"});
  EXPECT_TRUE(admitted_reports(night.room.state(), asker.stored).empty());
  EXPECT_EQ(shown_to(p_requester), "");
}

}  // namespace
}  // namespace vigie::views::access_test
