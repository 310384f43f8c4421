// How `status`, `doctor` and `incidents` interpret and print a node's replies.
#include "nodes/vigie/query/status_problems.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "nodes/vigie/query/incident_text.hpp"
#include "nodes/vigie/query/status_text.hpp"

namespace vigie::cli {
namespace {

using replies::CentreStatus, replies::ServiceProblem, replies::Status;

Status healthy(const std::vector<std::string>& centres = {"lyon", "nice", "pau"}) {
  Status status;
  status.served_by = "lyon";
  status.has_leader = status.in_service = true;
  for (const std::string& centre : centres) {
    CentreStatus& row = status.sites.emplace_back();
    row.site = centre;
    row.mode = replies::CentreMode::connected;
    row.in_service = true;
    row.clock_ahead_ms = 20_ms;
  }
  return status;
}

Status judged(Status status) {
  status.problems = presentation::problems({status, replies::Incidents{}, {}});
  return status;
}
auto troubles(const Status& status) { return problem_lines(judged(status)).troubles; }
auto warnings(const Status& status) { return problem_lines(judged(status)).warnings; }

std::string listed(const std::vector<StatusProblem>& problems) {
  std::string all;
  for (const StatusProblem& one : problems) all += one.what + " -> " + one.page;
  return all;
}

/// With `value` for the second centre: "WHAT -> PAGE".
std::string problem_with(const char* key, const Json& value) {
  Json json = to_json(healthy());
  json["sites"][1][key] = value;
  const auto changed = replies::read<Status>(json);
  EXPECT_FALSE(troubles(changed).empty());
  return listed(troubles(changed));
}

TEST(StatusProblems, AHealthyFederationHasNone) {
  EXPECT_EQ(listed(troubles(healthy())) + listed(warnings(healthy())), "");
  EXPECT_TRUE(troubles(healthy()).empty());
}

TEST(StatusProblems, EachNamesTheCentreAndItsPage) {
  EXPECT_EQ(problem_with("service_problem", "quarantined"),
            "nice: out of service: quarantined -> ops/docs/runbook-rejoin.md");
  EXPECT_EQ(problem_with("service_problem", "unreachable"),
            "nice: out of service: unreachable -> ops/docs/runbook-alerts.md#vigienodedown");
  EXPECT_EQ(problem_with("service_problem", "of_a_newer_release"),
            "nice: out of service: of_a_newer_release -> ops/docs/runbook-alerts.md#vigiecutoff");
  EXPECT_EQ(problem_with("intake_stopped", true),
            "nice: disk full: it refuses new requests -> ops/docs/runbook-disk-full.md");
}

TEST(StatusProblems, ALeaderIsNotEnoughForService) {
  Status wiped = healthy();
  wiped.in_service = false;
  wiped.sites[0].service_problem = ServiceProblem::not_founded;
  EXPECT_EQ(troubles(wiped).front().page, "ops/docs/runbook-alerts.md#vigienoleader");
  EXPECT_EQ(status_text(wiped, false).find(" yes "), std::string::npos);
}

TEST(StatusProblems, ALocalRoomIsAProblemUntilItIsHandedOver) {
  Status status = healthy();
  status.local_room.state = LocalState::returning;
  status.local_room.exams = 3;
  status.local_room.stored_messages = 1;
  EXPECT_EQ(listed(troubles(status)),
            "lyon: back in the shared room (local exams: 3, stored HL7 "
            "messages: 1) -> ops/docs/runbook-alerts.md#vigiereturnstuck");
  status.local_room.state = LocalState::open;
  status.in_service = false;
  EXPECT_NE(listed(troubles(status)).find("lyon: WORKING ALONE"), std::string::npos);
  EXPECT_EQ(listed(troubles(status)).find("accepts no requests"), std::string::npos);
}

TEST(StatusProblems, AnotherCentreThatIsReturningFailsTheCheck) {
  Status status = healthy();
  status.sites[1].local_room.emplace();
  EXPECT_TRUE(troubles(status).empty());
  status.sites[1].local_room->state = LocalState::returning;
  status.sites[1].local_room->steady_in_ms = 41'500_ms;
  EXPECT_TRUE(troubles(status).empty()) << "an empty room needs nobody";
  EXPECT_NE(listed(warnings(status)).find("closes after 42 s"), std::string::npos);
  status.sites[1].local_room->exams = 1;
  EXPECT_FALSE(troubles(status).empty());
  EXPECT_TRUE(listed(troubles(status)).starts_with("nice: back in the shared room"));
}

TEST(StatusProblems, ARelayedCentreIsOnlyAWarning) {
  Status status = healthy();
  status.sites[1].via = "pau";
  EXPECT_TRUE(troubles(status).empty());
  EXPECT_NE(listed(warnings(status)).find("nice: relayed through pau"), std::string::npos);
}

TEST(StatusProblems, TheSameClockIsBlamedWhicheverCentreAnswers) {
  for (const std::int64_t error : {(24_h * 400).value, std::int64_t{-700}}) {
    for (std::size_t answering = 0; answering < 3; ++answering) {
      Status status = healthy();
      for (std::size_t i = 0; i < 3; ++i) {
        status.sites[i].clock_ahead_ms =
            Millis{(i == 0 ? error : 0) - (answering == 0 ? error : 0)};
      }
      ASSERT_EQ(troubles(status).size(), 1u);
      EXPECT_EQ(troubles(status)[0].what,
                error > 0 ? "lyon: its clock is 400 days ahead of the other centres"
                          : "lyon: its clock is 700 ms behind the other centres");
    }
  }
}

TEST(StatusProblems, OfTwoClocksNeitherIsBlamed) {
  Status status = healthy({"lyon", "nice"});
  status.sites[1].clock_ahead_ms = Millis{5020};
  ASSERT_EQ(troubles(status).size(), 1u);
  EXPECT_EQ(troubles(status)[0].what, "the clocks of lyon and nice differ by 5 s; check both");
}

TEST(StatusText, NineCentresInTroubleFitTheScreen) {
  for (const std::size_t name_length : {4u, 16u, 60u}) {
    std::vector<std::string> centres;
    for (char c = 'a'; c < 'j'; ++c) centres.emplace_back(name_length, c);
    Status status = healthy(centres);
    for (CentreStatus& row : status.sites) {
      row.mode = replies::CentreMode::quarantined;
      row.service_problem = ServiceProblem::quarantined;
      row.quarantine = "the federation was recovered without this centre, and its data is older";
      row.raft = replies::RaftRole::pre_candidate;
      row.member = replies::MemberKind::learner;
      row.lag = 12'345'678;
      row.readers = 100;
      row.last_contact_ms = Millis{9'999'999'999};
      row.version = "0.1.0+abcdef0";
    }
    status.sites[0].version = "0.1.0+1234567";
    const std::string text = status_text(judged(status), false);
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 100u) << line;
    EXPECT_EQ(text.find("READERS") != std::string::npos, name_length <= 16) << text;
    EXPECT_NE(text.find("release 0.1.0+1234567: " + centres[0]), std::string::npos);
    EXPECT_NE(status_text(status, true).find("VERSION"), std::string::npos);
  }
}

TEST(IncidentText, UrgentReportsComeFirstWithTheReasonAndThePhoneNumber) {
  Status status = healthy();
  status.sites[2].service_problem = ServiceProblem::unreachable;
  const auto lines = incident_lines(*replies::parse<replies::Incidents>(R"({
      "late": [{"exam": "L", "urgency": "p0", "state": "READY"}],
      "centres": [{"site": "pau", "reachable": false}],
      "deliveries": [
        {"exam": "A", "urgency": "p2", "version": 1, "state": "pending"},
        {"exam": "N", "urgency": "p0", "version": 0, "state": "pending"},
        {"exam": "B", "urgency": "p1", "version": 1, "state": "failed", "recipient": "gap-ris",
         "establishment": "gap", "detail": "AR unknown order", "phone": "04 92"}],
      "kept": [{"exam": "K", "urgency": "p0", "site": "pau"}]})"),
                                    judged(status));
  ASSERT_EQ(lines.size(), 6u);
  EXPECT_TRUE(lines[0].starts_with("undelivered K p0")) << lines[0];
  EXPECT_TRUE(lines[0].ends_with("`vigie exam K` shows the number")) << lines[0];
  EXPECT_TRUE(lines[1].starts_with("undelivered B p1 gap")) << lines[1];
  EXPECT_TRUE(lines[1].ends_with(
      "gap-ris failed (AR unknown order) and is not retried; PHONE THE RESULT: 04 92"));
  EXPECT_EQ(lines[2], "pau: out of service: unreachable");
}

}  // namespace
}  // namespace vigie::cli
