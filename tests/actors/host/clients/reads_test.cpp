#include "actors/host/clients/reads.hpp"

#include <gtest/gtest.h>

#include "tests/actors/host/part_rig.hpp"

namespace vigie::actors::test {
namespace {

class ReadsAlone : public ::testing::Test {
 protected:
  static Wish status(std::uint64_t number) {
    Query query;
    query.query = number;
    query.kind = QueryKind::status;
    return {4, key_of(p_support), query};
  }

  PartRig rig_;
  Peers peers_{rig_.shell};
  std::vector<std::uint64_t> served_;
  Reads reads_{rig_.shell, peers_, [this](Now, const Wish& wish) {
                 served_.push_back(std::get<Query>(wish.what).query);
               }};
};

TEST_F(ReadsAlone, WhatIsAheadOfThisNodeIsServedOnceItHasAppliedThat) {
  reads_.defer(rig_.now, status(1), {3});
  reads_.defer(rig_.now, status(2), {2});
  rig_.apply_up_to({2});
  reads_.applied(rig_.now);
  EXPECT_EQ(served_, std::vector<std::uint64_t>{2});
  rig_.apply_up_to({3});
  reads_.applied(rig_.now);
  EXPECT_EQ(served_, (std::vector<std::uint64_t>{2, 1}));
}

TEST_F(ReadsAlone, WhoWaitsTooLongOrIsGoneIsNotServed) {
  reads_.defer(rig_.now, status(1), {3});
  rig_.pass(10_s);
  reads_.expire(rig_.now);
  const auto replies = rig_.sent_to_clients();
  ASSERT_EQ(replies.size(), 1u);
  EXPECT_EQ(std::get<QueryReply>(replies[0].second).code, Errc::timeout);
  reads_.defer(rig_.now, status(2), {3});
  reads_.lose(4);
  rig_.apply_up_to({3});
  reads_.applied(rig_.now);
  EXPECT_TRUE(served_.empty());
}

}  // namespace
}  // namespace vigie::actors::test
