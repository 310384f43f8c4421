// The liveness mode: it finds nothing in the product, and it finds each wait that is hidden from
// it.
#include <gtest/gtest.h>

#include "tests/sim/report.hpp"
#include "tests/sim/simulation.hpp"

namespace vigie::sim {
namespace {

constexpr std::uint64_t liveness_seeds = 60;
/// The search ends at its first find. Few runs depend on the wait `colleague` alone.
constexpr std::uint64_t searched_seeds_max = 300;

Options liveness_options(std::uint64_t seed, const std::string& hidden_wait = {}) {
  Options options;
  options.seed = seed;
  options.people_stop = true;
  options.hidden_wait = hidden_wait;
  return options;
}

/// @return Their coverage.
std::map<std::string, std::uint64_t> expect_live_seeds(std::uint64_t last) {
  std::map<std::string, std::uint64_t> coverage;
  for (std::uint64_t seed = 1; seed <= last; ++seed) {
    const Outcome outcome = run(liveness_options(seed));
    for (const Violation& v : outcome.violations)
      ADD_FAILURE() << v.what << "\nreplay: " << replay_command(liveness_options(seed));
    for (const auto& [name, count] : outcome.coverage) coverage[name] += count;
  }
  return coverage;
}

bool misses_a_page_without(const std::string& wait, const std::string& step) {
  for (std::uint64_t seed = 1; seed <= searched_seeds_max; ++seed) {
    for (const Violation& v : run(liveness_options(seed, wait)).violations) {
      if (v.what.find("left at " + step + " has neither advanced nor paged") != std::string::npos)
        return run(liveness_options(seed)).violations.empty();
    }
  }
  return false;
}

TEST(StoppedPeople, AFewSeedsAreCleanUnlessAWaitIsHidden) {
  expect_live_seeds(3);
  EXPECT_TRUE(misses_a_page_without("regulator", "requested"));
}

TEST(StoppedPeople, AResentReportEscalatesWhileItsExamAwaitsItsImport) {
  EXPECT_TRUE(run(liveness_options(132264264)).violations.empty());
}

TEST(StoppedPeople, AManualResendOfAReceivedReportRestartsItsWait) {
  EXPECT_TRUE(run(liveness_options(135050057)).violations.empty());
}

TEST(StoppedPeople, ALocalChangeOfUrgencyThatIsNotImportedDelaysNoPage) {
  EXPECT_TRUE(run(liveness_options(3282011639)).violations.empty());
}

TEST(StoppedPeople, AnUnopenedReportPagesInTimeAfterItsExamIsTakenBack) {
  EXPECT_TRUE(run(liveness_options(142002894)).violations.empty());
}

TEST(StoppedPeople, AnImportedPreliminaryReportDoesNotDelayTheTaskForAPendingOne) {
  EXPECT_TRUE(run(liveness_options(142015931)).violations.empty());
}

TEST(StoppedPeople, ALateCriticalMarkDoesNotDelayThePageForAnUnopenedReport) {
  EXPECT_TRUE(run(liveness_options(142016298)).violations.empty());
}

TEST(StoppedPeople, ExamsEscalateFromEveryStepInBothRooms) {
  auto coverage = expect_live_seeds(liveness_seeds);
  for (const std::string step :
       {"requested", "needs_info", "protocolled", "acquiring", "more_images", "held", "ready",
        "reading", "preliminary", "submitted", "signed"}) {
    for (const char* kind : {"paged.", "paged_locally.", "duty_head."})
      EXPECT_GT(coverage[kind + step], 0u) << kind << step;
  }
  for (const char* name :
       {"paged.critical", "paged_locally.critical", "paged_locally.moved", "stopped.person",
        "stopped.role", "stopped.hospital", "stopped.everybody"})
    EXPECT_GT(coverage[name], 0u) << name;
}

TEST(StoppedPeople, TheCheckerFindsEachRemovedRow) {
  const std::pair<const char*, const char*> rows[] = {
      {"regulator", "requested"}, {"protocol", "requested"},       {"answer", "needs_info"},
      {"scan", "protocolled"},    {"images", "acquiring"},         {"more_images", "more_images"},
      {"hold", "held"},           {"transfer", "moved"},           {"reader", "ready"},
      {"report", "reading"},      {"final_report", "preliminary"}, {"colleague", "submitted"},
      {"delivery", "signed"},     {"call_hospital", "signed"},     {"critical_result", "critical"}};
  for (const auto& [wait, step] : rows) EXPECT_TRUE(misses_a_page_without(wait, step)) << wait;
}

}  // namespace
}  // namespace vigie::sim
