#include <gtest/gtest.h>

#include "actors/host/queries/audit_queries.hpp"

namespace vigie::actors::test {
namespace {

TEST(LoginEvents, AnEventNamesItsPersonAndCannotForgeAnItemOfTheDetail) {
  const auto events = parse_login_events(
      R"({"events":[{"at":1795435200000,"event":"login","outcome":"wrong_code","person":104,"key":17,
                     "address":"192.0.2.7","detail":"totp address=other"}]})",
      KeyId{9});
  ASSERT_TRUE(events);
  const LoginEvent& event = events->at(0);
  EXPECT_EQ(event.who.person, PersonId{104});
  EXPECT_EQ(event.what + ' ' + event.outcome, "login wrong_code");
  EXPECT_EQ(event.detail,
            "board_key=9 at=2026-11-23T12:00:00.000Z address=192.0.2.7 note=totp_address=other");
}

TEST(LoginEvents, OneBadEventRefusesAllOfThem) {
  const std::string good = R"({"event":"login","outcome":"ok")";
  for (const std::string& bad :
       {std::string("7"), std::string(R"({"event":"Log in","outcome":"ok"})"),
        good + R"(,"person":-1})", good + R"(,"at":"now"})",
        good + R"(,"address":")" + std::string(65, 'x') + "\"}"}) {
    EXPECT_FALSE(parse_login_events(R"({"events":[)" + good + "}," + bad + "]}", KeyId{9})) << bad;
  }
  for (const char* bad : {"", "[]", "{}", R"({"events":[]})"}) {
    EXPECT_FALSE(parse_login_events(bad, KeyId{9})) << bad;
  }
}

}  // namespace
}  // namespace vigie::actors::test
