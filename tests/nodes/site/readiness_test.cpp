// /readyz and systemd's status line follow the one definition of "in service".
#include "nodes/site/readiness.hpp"

#include <gtest/gtest.h>

namespace vigie::site {
namespace {

using actors::ServiceProblem;

bool body_has(const Readiness& node, const std::string& text) {
  return readiness(node).body.find(text) != std::string::npos;
}

TEST(Readiness, OnlyANodeInServiceIsReady) {
  for (int number = 0; number <= static_cast<int>(ServiceProblem::halted); ++number) {
    const Readiness node{static_cast<ServiceProblem>(number)};
    const bool in_service = node.problem == ServiceProblem::none;
    EXPECT_EQ(readiness(node).status, in_service ? 200 : 503) << number;
    EXPECT_EQ(body_has(node, "\"in_service\":true"), in_service) << number;
    EXPECT_EQ(body_has(node, "CONNECTED"), in_service) << number;
    EXPECT_EQ(body_has(node, "\"reason\""), !in_service) << number;
    EXPECT_EQ(in_words(node).starts_with("In service"), in_service) << number;
  }
  EXPECT_EQ(readiness({}).status, 503) << "the room did not answer";
}

TEST(Readiness, KeepsTheReleasedModesAndReasons) {
  EXPECT_TRUE(body_has({ServiceProblem::halted}, R"("mode":"HALTED","reason":"apply_halted")"));
  EXPECT_TRUE(body_has({ServiceProblem::quarantined, true, true},
                       R"("mode":"QUARANTINED","reason":"refused_by_peers")"));
  EXPECT_TRUE(body_has({ServiceProblem::none, false}, R"("reason":"disk_full")"));
  EXPECT_EQ(readiness({ServiceProblem::none, false}).status, 503);
}

TEST(Readiness, TellsACutOffNodeFromANewOne) {
  EXPECT_TRUE(body_has({ServiceProblem::no_leader}, R"("mode":"CUT_OFF")"));
  EXPECT_TRUE(body_has({ServiceProblem::not_founded}, R"("mode":"STARTING")"));
}

TEST(Readiness, ARelayedNodeIsReadyAndNamesItsRelay) {
  const Readiness node{ServiceProblem::none, true, false, "bordeaux"};
  EXPECT_EQ(readiness(node).status, 200);
  EXPECT_EQ(in_words(node), "In service, relayed through bordeaux");
}

TEST(Readiness, ACentreThatWorksAloneIsReadyOnlyForOrders) {
  Readiness node{actors::ServiceProblem::no_leader};
  node.local_room = LocalState::awaiting;
  EXPECT_EQ(order_readiness(node).status, 503);
  node.local_room = LocalState::open;
  EXPECT_EQ(readiness(node).status, 503);
  EXPECT_EQ(order_readiness(node).status, 200);
  EXPECT_TRUE(in_words(node).starts_with("Working alone"));
  node.is_local_room_usable = false;
  EXPECT_EQ(order_readiness(node).status, 503);
  node.is_local_room_usable = true;
  node.intake_open = false;
  EXPECT_EQ(order_readiness(node).status, 503);
}

}  // namespace
}  // namespace vigie::site
