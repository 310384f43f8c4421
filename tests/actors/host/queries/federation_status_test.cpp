// The reply to QueryKind::federation, from three nodes on a virtual clock.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

QueryReply federation_reply(Cluster& c, SiteId site, PersonId asker = p_head) {
  const std::size_t before = c.heard<QueryReply>(41).size();
  c.say(site, 41, asker, Query{before + 1, QueryKind::federation, {}, {}, false});
  c.require([&] { return c.heard<QueryReply>(41).size() > before; });
  return c.heard<QueryReply>(41).back().second;
}

nlohmann::ordered_json federation_at(Cluster& c, SiteId site) {
  return nlohmann::ordered_json::parse(federation_reply(c, site).json);
}

TEST(FederationStatus, MeasuresTheRoundTripToEachOtherCentre) {
  Cluster c;
  c.throttle(marseille, 10'000'000, 40_ms);
  c.elect();
  c.run(5_s);
  const auto centres = federation_at(c, lyon)["centres"];
  EXPECT_TRUE(centres[0]["round_trip_ms"].is_null());
  EXPECT_LT(centres[1]["round_trip_ms"].get<int>(), 20);
  EXPECT_NEAR(centres[2]["round_trip_ms"].get<int>(), 80, 5);
}

TEST(FederationStatus, ShowsALostCentreAndItsReturnFromBothSides) {
  Cluster c;
  c.require([&] { return all_in_service(c); });
  c.cut(marseille);
  c.run(20_s);
  const auto lost = federation_at(c, lyon)["centres"][2];
  EXPECT_EQ(lost["service_problem"].get<std::string>(), "unreachable");
  EXPECT_TRUE(lost["round_trip_ms"].is_null());
  EXPECT_FALSE(federation_at(c, marseille)["in_service"].get<bool>());
  c.heal(marseille);
  c.require([&] { return all_in_service(c); }, 30_s);
  EXPECT_TRUE(federation_at(c, lyon)["centres"][2]["in_service"].get<bool>());
}

TEST(FederationStatus, CountsExamsWithoutNamingThemAndIsNotForAnAgency) {
  Cluster c;
  c.elect();
  Client requester(c, p_requester, Role::requester);
  ASSERT_TRUE(requester.attach(lyon));
  ASSERT_EQ(requester.ask(one("ORDER-17")).code, Errc::ok);
  const auto reply = federation_at(c, lyon);
  int open = 0;
  for (const auto& row : reply["waiting"]) {
    for (const char* stage : {"in_regulation", "awaiting_images", "awaiting_reader"}) {
      open += row[stage].get<int>();
    }
  }
  EXPECT_EQ(open, 1);
  for (const char* secret : {"ORDER-17", "LYS-", "timone", "requester"}) {
    EXPECT_EQ(reply.dump().find(secret), std::string::npos) << secret;
  }
  EXPECT_EQ(federation_reply(c, lyon, p_agency).code, Errc::unauthorised);
}

}  // namespace
}  // namespace vigie::actors::test
