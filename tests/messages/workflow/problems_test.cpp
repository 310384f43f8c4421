#include "messages/workflow/problems.hpp"

#include <gtest/gtest.h>

namespace vigie::presentation {
namespace {

class ProblemListTest : public testing::Test {
 protected:
  ProblemListTest() {
    facts.status.served_by = "lyon";
    facts.status.has_leader = facts.status.in_service = true;
    for (const char* name : {"lyon", "pau"}) facts.status.sites.emplace_back().site = name;
  }

  replies::DeliveryIncident report(const std::string& hospital, Urgency urgency, Millis age) const {
    replies::DeliveryIncident row;
    row.establishment = hospital;
    row.phone = "phone of " + hospital;
    row.urgency = urgency;
    row.version = ReportVersion{1};
    row.since = facts.now - age;
    row.exam = row.detail = "PATIENT";
    return row;
  }

  /// "KIND SUBJECT SCOPE;" for each problem.
  std::string listed() const {
    std::string text;
    for (const auto& row : problems(facts))
      text += row.kind + ' ' + row.subject + ' ' + row.scope + ';';
    return text;
  }

  ProblemFacts facts{{}, replies::Incidents{}, UtcTime{} + 24_h};
};

TEST_F(ProblemListTest, MissingFactsAreNeverHealth) {
  EXPECT_EQ(listed(), "");
  facts.incidents->findings = {{"of_a_newer_release", "pau", "pau"}};
  EXPECT_EQ(listed(), "unrecognised pau pau;");
  facts.incidents.reset();
  facts.status.in_service = false;
  EXPECT_EQ(listed(), "no_service lyon lyon;list_incomplete lyon federation;");
}

TEST_F(ProblemListTest, EachHospitalHasOneRowWithItsPhoneAndOldestReportButNoPatient) {
  facts.incidents->deliveries = {report("gap", Urgency::p2, 6_min),
                                 report("dax", Urgency::p2, 11_min),
                                 report("gap", Urgency::p3, 20_min)};
  facts.local_incidents.emplace().deliveries = {report("gap", Urgency::p0, 1_min)};
  ASSERT_EQ(listed(),
            "urgent_undelivered gap lyon;report_undelivered gap federation;report_undelivered dax "
            "federation;");
  EXPECT_EQ(problems(facts)[1].since, facts.now - 20_min);
  EXPECT_EQ(problems(facts)[2].phone, "phone of dax");
  EXPECT_EQ(to_json(problems(facts)).dump().find("PATIENT"), std::string::npos);
}

TEST_F(ProblemListTest, AnUndeliveredProtocolIsNoStuckReport) {
  auto& row = facts.incidents->deliveries.emplace_back(report("gap", Urgency::p0, 1_h));
  row.version = {};
  row.kind = replies::MessageKind::protocol;
  EXPECT_EQ(listed(), "");
  for (const auto kind : {replies::MessageKind::chart_withdrawal, replies::MessageKind::recall}) {
    row.kind = kind;
    EXPECT_EQ(listed(), "report_undelivered gap federation;");
  }
}

TEST_F(ProblemListTest, ACentreThatSeveralRefuseIsListedOnce) {
  facts.incidents->findings = {{"peer_refused", "metz", "lyon"}, {"peer_refused", "metz", "pau"}};
  EXPECT_EQ(listed(), "peer_refused metz federation;");
}

TEST_F(ProblemListTest, WithoutIncidentsTheAgesDecideAndTheReadersOfALostCentreDoNotCount) {
  facts.incidents.reset();
  facts.may_list_incidents = false;
  for (auto& row : facts.status.sites)
    row.oldest_wait_ms = {{Urgency::p0, 6_min}, {Urgency::p1, 14_min}, {Urgency::p2, 3_h}};
  facts.status.sites[1].readers = 2;
  EXPECT_EQ(listed(), "exam_waits  federation;");
  facts.status.sites[1].service_problem = replies::ServiceProblem::unreachable;
  EXPECT_EQ(listed(), "exam_waits  federation;node_down pau federation;nobody_reads  federation;");
}

TEST_F(ProblemListTest, EveryKindIsWordedInBothLanguages) {
  for (int number = 0; number <= static_cast<int>(ProblemKind::paging_fails); ++number) {
    const auto kind = static_cast<ProblemKind>(number);
    const auto english = describe_problem(kind, "{9}", "pau", "{", Language::english);
    const auto french = describe_problem(kind, "{9}", "pau", "{", Language::french);
    EXPECT_EQ(problem_kind(english.kind), kind);
    EXPECT_NE(english.what, french.what);
    EXPECT_NE(english.step, french.step);
  }
  EXPECT_EQ(prometheus_only_kind("VigieNodeRestarts"), ProblemKind::node_restarts);
  EXPECT_FALSE(prometheus_only_kind("VigieNodeDown"));
}

}  // namespace
}  // namespace vigie::presentation
