#include "nodes/link/batch_scheduling.hpp"

#include <gtest/gtest.h>

#include <future>

namespace vigie::link {
namespace {

int policy_of_a_new_thread() {
  return std::async(std::launch::async, ::sched_getscheduler, 0).get();
}

bool choose_policy(int policy) {
  const sched_param none{};
  return ::sched_setscheduler(0, policy, &none) == 0 && ::sched_getscheduler(0) == policy;
}

TEST(BatchScheduling, AreThoseStartedMeanwhile) {
  if (!choose_policy(SCHED_BATCH) || !choose_policy(SCHED_OTHER))
    GTEST_SKIP() << "not allowed here";
  {
    const BatchScheduling patient;
    EXPECT_EQ(policy_of_a_new_thread(), SCHED_BATCH);
  }
  EXPECT_EQ(policy_of_a_new_thread(), SCHED_OTHER);
}

TEST(BatchScheduling, LeaveAChosenPolicyAsItIs) {
  if (!choose_policy(SCHED_BATCH)) GTEST_SKIP() << "not allowed here";
  {
    const BatchScheduling patient;
  }
  EXPECT_EQ(policy_of_a_new_thread(), SCHED_BATCH);
  choose_policy(SCHED_OTHER);
}

}  // namespace
}  // namespace vigie::link
