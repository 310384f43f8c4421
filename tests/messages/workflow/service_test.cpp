#include "messages/workflow/service.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace vigie::presentation {
namespace {

TEST(ServiceKeys, AreDerivedForThePreviousRelease) {
  Json status = Json::parse(
      R"({"has_leader": true, "sites": [{"mode": "CONNECTED"}, {"mode": "UNREACHABLE"}]})");
  Json cut_off = status;
  add_missing_service_keys(status);
  EXPECT_EQ(status["in_service"], true);
  EXPECT_EQ(status["hospitals_trying"], Json::array());
  EXPECT_EQ(status["sites"][0]["in_service"], true);
  EXPECT_EQ(status["sites"][1]["service_problem"], "unreachable");
  cut_off["has_leader"] = false;
  add_missing_service_keys(cut_off);
  EXPECT_EQ(cut_off["sites"][0]["service_problem"], "no_leader");
}

TEST(ServiceKeys, ANodesOwnAnswerStays) {
  const Json sent =
      Json::parse(R"({"has_leader": true, "in_service": false, "hospitals_trying": [1],
      "sites": [{"mode": "CONNECTED", "in_service": false, "service_problem": "not_committing"}]})");
  Json status = sent;
  add_missing_service_keys(status);
  EXPECT_EQ(status, sent);
}

}  // namespace
}  // namespace vigie::presentation
