#include "nodes/board/store/token_checks.hpp"

#include <gtest/gtest.h>

namespace vigie::board {
namespace {

struct TokenQueue : ::testing::Test {
  bool join(int token, const std::string& address = "192.0.2.1") {
    return checks.join(std::to_string(token), address, now, [this](const Result<void>& outcome) {
      ++replies[outcome ? Errc::ok : outcome.error().code];
    });
  }
  TokenChecks checks;
  BootTime now;
  std::map<Errc, int> replies;
};

TEST_F(TokenQueue, RequestsWithOneTokenShareOneCheck) {
  for (int i = 0; i < 100; ++i) EXPECT_EQ(join(1), i == 0);
  checks.finish("1", {}, now);
  EXPECT_EQ(replies[Errc::ok], 100);
}

TEST_F(TokenQueue, RefusedTokensLeaveRoomForNewOnesAndMayBecomeValid) {
  for (int token = 0; token < 100; ++token) {
    ASSERT_TRUE(join(token));
    checks.finish(std::to_string(token), Error{Errc::unauthorised, ""}, now);
    EXPECT_FALSE(join(token));
  }
  EXPECT_EQ(replies[Errc::unauthorised], 200);
  now = now + TokenChecks::refusal_lasts;
  for (int token = 0; token < 100; ++token)
    EXPECT_EQ(join(token), token < TokenChecks::repeated_max);
  EXPECT_TRUE(join(100));
  checks.finish("0", {}, now);
  EXPECT_EQ(replies[Errc::ok], 1);
  EXPECT_EQ(replies[Errc::busy], 0);
}

TEST_F(TokenQueue, OneAddressCannotTakeEveryPlace) {
  for (int token = 0; token < 100; ++token)
    EXPECT_EQ(join(token), token < TokenChecks::running_from_one_max);
  EXPECT_TRUE(join(100, "192.0.2.2"));
}

TEST_F(TokenQueue, AnOutageIsNotRememberedAsARefusal) {
  ASSERT_TRUE(join(1));
  checks.finish("1", Error{Errc::unreachable, ""}, now);
  EXPECT_TRUE(join(1));
}

}  // namespace
}  // namespace vigie::board
