// The statistics query of actors/core/search: its argument, its scope and its reply.
#include <gtest/gtest.h>

#include "actors/core/search/statistics_run.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::search::statistics_test {
namespace {

using namespace room::test;
using views::Json;

constexpr PersonId p_agency{60};
/// A Night begins on 14 November 2023 at 22:13 UTC.
const std::string two_days = R"("from":"2023-11-14","to":"2023-11-15")";

/// The outcomes in the archive of a Night.
struct OutcomeIndex final : Index {
  explicit OutcomeIndex(const Night& of) : night(of) {}

  Result<void> scan_outcomes(FedTime from, Position below,
                             const std::function<bool(const kpi::Outcome&)>& visit) override {
    if (is_broken) return Error{Errc::corrupt, {}};
    std::map<Position, kpi::Outcome, std::greater<>> newest;
    for (const room::ArchivedExam& record : night.archive) {
      Exam exam;
      EXPECT_TRUE(room::from_canonical(record.bytes, exam));
      if (const auto outcome = kpi::outcome_of(exam))
        newest[{exam.received_at, exam.id}] = *outcome;
    }
    for (const auto& [position, outcome] : newest) {
      if (position.received_at >= from && position < below && !visit(outcome)) break;
    }
    return {};
  }
  Result<void> scan(const Selection&, const std::function<bool(const Row&)>&) override {
    return {};
  }
  Result<Entry> entry(ExamId) override { return Error{Errc::unknown_exam, {}}; }
  Result<void> find_order(std::string_view,
                          const std::function<bool(ExamId, EstablishmentId)>&) override {
    return {};
  }
  Result<void> scan_erased(EstablishmentId, FedTime, FedTime,
                           const std::function<void(const Position&)>& visit) override {
    for (const Position& at : erased) visit(at);
    return {};
  }
  Progress progress() const override { return read; }

  const Night& night;
  Progress read;
  bool is_broken = false;
  std::vector<Position> erased;
};

class StatisticsQuery : public ::testing::Test {
 protected:
  static Directory with_agency() {
    Directory directory = three_centres();
    directory.rules.close_after = 1_min;
    directory.people.push_back(person(p_agency, "agency", Role::agency));
    directory.people.back().area = provence;
    return directory;
  }

  /// A P2 of the Timone, read in Bordeaux.
  ExamId report(Millis turnaround) {
    Actor& anne = night.read(p_anne);
    const ExamId exam = night.being_read("R" + std::to_string(++reports), anne);
    night.pass(turnaround);
    EXPECT_EQ(anne.sign(exam, reports).code, Errc::ok);
    return exam;
  }
  void close(ExamId exam) {
    EXPECT_EQ(night.acknowledge(exam).code, Errc::ok);
    night.wait(2_min);
    EXPECT_FALSE(night.has_exam(exam));
  }

  /// In the smallest possible steps.
  Result<Json> ask(PersonId who, const std::string& members = two_days) {
    const Directory& directory = night.room.directory();
    const views::View view{night.room.state(), directory, night.at};
    const Person& asker = *directory.person(who);
    auto request = parse_statistics_request('{' + members + '}');
    if (!request) return request.error();
    const auto scope = statistics_scope(
        directory, viewer_of(directory, asker, asker.roles, room::test::begin), request->hospital);
    if (!scope) return scope.error();
    StatisticsRun run(view, std::move(*request), *scope);
    while (!run.is_done()) {
      run.copy_open_exams(view.state, 1);
      run.count(index, 1);
    }
    return to_json(run.reply(view));
  }
  std::string dumped(PersonId who, const char* pointer, const std::string& members = two_days) {
    return ask(who, members).value().at(Json::json_pointer(pointer)).dump();
  }

  Night night{with_agency()};
  OutcomeIndex index{night};
  std::uint64_t reports = 0;
};

TEST_F(StatisticsQuery, CountsOpenAndClosedExamsOnceEach) {
  close(report(10_min));
  close(report(50_min));
  report(20_min);
  night.submit("waiting");
  EXPECT_EQ(dumped(p_head, "/urgencies/2"),
            R"({"urgency":"p2","target_seconds":2700,"requests":4,"open":1,"overdue":0,)"
            R"("refused":0,"cancelled":0,"reported":3,"late":1,"median_seconds":1200,)"
            R"("p90_seconds":3000,"within_target_percent":66})");
  EXPECT_EQ(dumped(p_head, "/urgencies/0/median_seconds"), "null");
  EXPECT_EQ(dumped(p_head, "/flows"), R"([{"origin":"marseille","reading":"bordeaux","exams":3}])");
  EXPECT_EQ(dumped(p_head, "/days/0"),
            R"({"date":"2023-11-14","requests":4,"by_urgency":[0,0,4,0]})");
  EXPECT_EQ(dumped(p_head, "/complete"), "true");
}

TEST_F(StatisticsQuery, AnExamThatIsInTheRoomAndInTheIndexCountsOnce) {
  const ExamId exam = report(10_min);
  room::ArchivedExam& outdated = night.archive.emplace_back();
  outdated.bytes = room::canonical_bytes(night.exam(exam));
  EXPECT_EQ(dumped(p_head, "/all/requests"), "1");
}

TEST_F(StatisticsQuery, DaysAndHoursAreLocal) {
  close(report(1_min));
  const std::string reunion = two_days + R"(,"offsets":[{"from":0,"minutes":240}])";
  EXPECT_EQ(dumped(p_head, "/days/1/requests", reunion), "1");
  EXPECT_EQ(dumped(p_head, "/hours/2/requests", reunion), "1");
  EXPECT_EQ(dumped(p_head, "/all/requests", R"("from":"2023-11-15","to":"2023-11-15")"), "0");
}

TEST_F(StatisticsQuery, AHospitalSeesOnlyItsOwn) {
  close(report(1_min));
  night.submit(lyon, night.request(edouard, "E"), "MSG-E");
  EXPECT_EQ(dumped(p_head, "/all/requests"), "2");
  EXPECT_EQ(dumped(p_head, "/all/reported", two_days + R"(,"hospital":"edouard")"), "0");
  EXPECT_EQ(dumped(p_requester_edouard, "/all/requests"), "1");
  EXPECT_EQ(dumped(p_requester_edouard, "/flows"), "[]");
  EXPECT_EQ(dumped(p_requester_edouard, "/scope/name"), "\"edouard\"");
  EXPECT_EQ(ask(p_requester_edouard, two_days + R"(,"hospital":"timone")").error().code,
            Errc::unauthorised);
}

TEST_F(StatisticsQuery, AnAgencySeesItsAreaWithoutSmallCounts) {
  night.submit(lyon, night.request(edouard, "E"), "MSG-E");
  EXPECT_EQ(dumped(p_agency, "/all/requests"), "0");
  for (int i = 0; i < 4; ++i) report(1_min);
  for (const char* masked :
       {"/all/requests", "/all/median_seconds", "/urgencies/2/p90_seconds",
        "/all/within_target_percent", "/hours/22/requests", "/flows/0/exams"}) {
    EXPECT_EQ(dumped(p_agency, masked), "null") << masked;
  }
  report(1_min);
  EXPECT_EQ(dumped(p_agency, "/days/0"), R"({"date":"2023-11-14","requests":5})");
  EXPECT_EQ(dumped(p_agency, "/all/median_seconds"), "60");
  EXPECT_EQ(ask(p_agency, two_days + R"(,"hospital":"timone")").error().code, Errc::unauthorised);
}

TEST_F(StatisticsQuery, SaysThatItIsIncompleteWhileTheIndexIsBuiltOrDamaged) {
  index.read = {1, 2};
  EXPECT_EQ(dumped(p_head, "/complete"), "false");
  index.read = {};
  index.is_broken = true;
  EXPECT_EQ(dumped(p_head, "/complete"), "false");
}

TEST_F(StatisticsQuery, TheServiceStatisticsCountCriticalResultsIncidentsAndErasedExams) {
  const auto critical = [&] {
    const ExamId exam = report(1_min);
    night.acknowledge(exam);
    const ReviseReport addendum{exam, {++reports}, ReportKind::addendum, "text", "HSA"};
    EXPECT_EQ(night.read(p_anne).say(addendum).code, Errc::ok);
    return exam;
  };
  for (const Millis wait : {15_min, 15_min + 1_ms}) {
    const ExamId exam = critical();
    night.pass(wait);
    EXPECT_EQ(night.requester().say(AckCritical{{exam, {}}}).code, Errc::ok);
  }
  const CloseTask phoned{critical(), TaskKind::critical_result, "told by phone"};
  EXPECT_EQ(night.head().say(phoned).code, Errc::ok);
  critical();
  const ExamId rejected = report(1_min);
  night.acknowledge(rejected, DeliveryOutcome::failed);
  night.read(p_anne).say(ReviseReport{rejected, {++reports}, ReportKind::correction, "text"});
  night.pass(6_min);
  night.submit(lyon, night.request(edouard, "E"), "MSG-E");
  index.erased = {{night.at, {1}}, {night.at - 48_h, {2}}};

  const std::string timone_service = two_days + R"(,"hospital":"timone","service":true)";
  EXPECT_EQ(dumped(p_head, "/service/critical", timone_service),
            R"({"exams":4,"target_seconds":900,"acknowledged_in_time":1,"acknowledged_late":1,)"
            R"("closed":1,"pending":1})");
  EXPECT_EQ(dumped(p_head, "/service/incidents", timone_service),
            R"({"no_reader":0,"reader_lost":0,"unregulated":0,"worked_alone":0,"late_report":0,)"
            R"("corrected":1,"withdrawn":0,"delivery_failed":1,"delivery_delayed":1})");
  EXPECT_EQ(dumped(p_head, "/service/with_incident", timone_service), "1");
  EXPECT_EQ(dumped(p_head, "/service/modalities", timone_service),
            R"([{"modality":"CT","requests":5}])");
  EXPECT_EQ(dumped(p_head, "/service/erased", timone_service), "1");
  EXPECT_EQ(ask(p_requester_edouard, timone_service).error().code, Errc::unauthorised);
  EXPECT_EQ(ask(p_agency, two_days + R"(,"service":true)").error().code, Errc::bad_value);
}

TEST_F(StatisticsQuery, ABadArgumentIsRefusedByName) {
  const std::pair<std::string, std::string> cases[] = {
      {R"("to":"2023-11-15")", "from:"},
      {R"("from":"2023-02-29","to":"2023-11-15")", "from:"},
      {R"("from":"2023-11-14","to":20231115)", "to:"},
      {R"("from":"2023-11-14","to":"2023-11-13")", "to: is before"},
      {R"("from":"2023-01-01","to":"2024-01-02")", "to: a period has at most 366"},
      {two_days + R"(,"hospital":"nowhere")", "hospital:"},
      {two_days + R"(,"offsets":[7])", "offsets:"},
      {two_days + R"(,"offsets":[{"from":0,"minutes":61}])", "offsets:"},
      {two_days + R"(,"offsets":[{"from":1,"minutes":60}])", "offsets:"},
      {two_days + R"(,"offsets":[{"from":0,"minutes":9000000000000000000}])", "offsets:"},
      {two_days + R"(,"patient":"x")", "unknown member"}};
  for (const auto& [members, start] : cases) {
    const auto reply = ask(p_head, members);
    ASSERT_FALSE(reply) << members;
    EXPECT_TRUE(reply.error().what.starts_with(start)) << reply.error().what;
  }
  EXPECT_EQ(ask(p_head, R"("from":"2023-01-01","to":"2024-01-01")").value()["days"].size(), 366U);
}

}  // namespace
}  // namespace vigie::search::statistics_test
