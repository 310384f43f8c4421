#include "actors/host/base/proposals.hpp"

#include <gtest/gtest.h>

#include "tests/actors/host/part_rig.hpp"

namespace vigie::actors::test {
namespace {

class ProposalsAlone : public ::testing::Test {
 protected:
  Proposal attach(Connection connection, Pending& pending) const {
    pending.connection = connection;
    pending.session = {9};
    pending.incarnation = {1};
    Proposal proposal;
    proposal.command = Attach{{9}, {1}, p_anne, Role::reader, {}, {}};
    return proposal;
  }

  PartRig rig_;
  Halting halting_{rig_.shell};
  std::vector<std::pair<Connection, Errc>> answers_;
  Proposals proposals_{rig_.shell, halting_, [this](Pending& pending, const Answer& answer) {
                         answers_.emplace_back(pending.connection, answer.code);
                       }};
};

TEST_F(ProposalsAlone, ALongWaitEndsWithNoLeader) {
  Pending pending;
  Proposal proposal = attach(4, pending);
  proposals_.propose(rig_.now, std::move(proposal), std::move(pending));
  rig_.pass(9_s);
  proposals_.expire(rig_.now, Errc::ok);
  EXPECT_TRUE(answers_.empty());
  rig_.pass(1_s);
  proposals_.expire(rig_.now, Errc::ok);
  ASSERT_EQ(answers_.size(), 1u);
  EXPECT_EQ(answers_[0], (std::pair<Connection, Errc>{4, Errc::no_leader}));
  EXPECT_EQ(proposals_.count(), 0u);
}

TEST_F(ProposalsAlone, AnAttachThatIsAskedAgainWaitsOnceAndSinceTheFirst) {
  Pending first;
  Proposal proposal = attach(4, first);
  const Attach again = std::get<Attach>(proposal.command);
  proposals_.propose(rig_.now, std::move(proposal), std::move(first));
  const BootTime since = rig_.now.boot;
  rig_.pass(2_s);
  EXPECT_EQ(proposals_.forget_attaches(again), since);
  EXPECT_EQ(proposals_.count(), 0u);
  EXPECT_EQ(proposals_.forget_attaches(again), BootTime{});
}

TEST_F(ProposalsAlone, WhatALeaderFoundIsNotLeftToTheNext) {
  proposals_.propose_own(rig_.now, ExpireSession{{9}, {1}});
  Pending pending;
  Proposal proposal = attach(4, pending);
  proposals_.propose(rig_.now, std::move(proposal), std::move(pending));
  ASSERT_EQ(proposals_.count(), 2u);
  proposals_.end_leadership();
  EXPECT_EQ(proposals_.count(), 1u);
}

TEST_F(ProposalsAlone, ThatFitNoEntryAreRefusedAtOnce) {
  Pending pending;
  Errc code = Errc::ok;
  pending.done = [&code](const Answer& answer) { code = answer.code; };
  Proposal proposal;
  proposal.command = Reopen{{1}, "again", std::string(limits::entry_bytes, 'x')};
  proposals_.propose(rig_.now, std::move(proposal), std::move(pending));
  EXPECT_EQ(code, Errc::too_large);
  EXPECT_EQ(proposals_.count(), 0u);
}

}  // namespace
}  // namespace vigie::actors::test
