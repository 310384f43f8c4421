// What somebody has to look at, and the page that says how.
#include "nodes/vigie/query/status_problems.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace vigie::cli {
namespace {

/// Two centres that are well.
Json status() {
  const auto row = [](const char* site) {
    return Json{{"site", site}, {"mode", "CONNECTED"}, {"clock_ahead_ms", 20}};
  };
  return {{"has_leader", true}, {"sites", {row("lyon"), row("nice")}}};
}

/// With `value` for the first centre: "WHAT -> PAGE".
std::string told(const char* key, const Json& value) {
  Json changed = status();
  changed["sites"][0][key] = value;
  std::string all;
  for (const StatusProblem& t : troubles(changed)) all += t.what + " -> " + t.page;
  return all;
}

TEST(Troubles, OfAFederationThatIsWellThereAreNone) { EXPECT_TRUE(troubles(status()).empty()); }

TEST(Troubles, EachNamesTheCentreAndItsPage) {
  EXPECT_EQ(told("mode", "QUARANTINED"), "lyon: QUARANTINED -> ops/docs/runbook-rejoin.md");
  EXPECT_EQ(told("mode", "UNREACHABLE"),
            "lyon: UNREACHABLE -> ops/docs/runbook-alerts.md#vigienodedown");
  EXPECT_EQ(told("intake_stopped", true),
            "lyon: disk full, takes no requests -> ops/docs/runbook-disk-full.md");
  EXPECT_EQ(told("undelivered", 2),
            "lyon: reports not delivered: 2 -> ops/docs/runbook-alerts.md#vigiereportundelivered");
  EXPECT_EQ(told("clock_ahead_ms", -700),
            "lyon: its clock is 700 ms behind -> ops/docs/runbook-alerts.md#vigieclockwrong");
}

TEST(Troubles, WithoutALeaderNothingElseComesFirst) {
  Json lost = status();
  lost["has_leader"] = false;
  lost["sites"][1]["mode"] = "UNREACHABLE";
  ASSERT_EQ(troubles(lost).size(), 2u);
  EXPECT_EQ(troubles(lost).front().page, "ops/docs/runbook-alerts.md#vigienoleader");
}

}  // namespace
}  // namespace vigie::cli
