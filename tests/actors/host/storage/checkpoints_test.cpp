#include "actors/host/storage/checkpoints.hpp"

#include <gtest/gtest.h>

#include "tests/actors/host/part_rig.hpp"

namespace vigie::actors::test {
namespace {

class CheckpointsAlone : public ::testing::Test {
 protected:
  CheckpointsAlone() {
    rig_.apply_up_to({1});
    ours_ = rig_.shell.room.digest();
  }
  void report_digest(SiteId by, const Bits128& digest) {
    LogEntry entry;
    entry.index = next(rig_.shell.room.applied());
    checkpoints_.check(rig_.now, entry, by, Checkpoint{rig_.shell.room.applied(), digest});
  }

  PartRig rig_;
  Halting halting_{rig_.shell};
  Proposals proposals_{rig_.shell, halting_, [](Pending&, const Answer&) {}};
  Checkpoints checkpoints_{rig_.shell, halting_, proposals_};
  Bits128 ours_, theirs_{1, 2};
};

TEST_F(CheckpointsAlone, OneThatDiffersReportsItOnceAndGoesOn) {
  report_digest(bordeaux, theirs_);
  EXPECT_EQ(proposals_.count(), 1u);
  report_digest(bordeaux, theirs_);
  EXPECT_EQ(proposals_.count(), 1u);
}

TEST_F(CheckpointsAlone, TheMajorityStopsWhoDiffersFromIt) {
  report_digest(bordeaux, theirs_);
  int code = 0;
  try {
    report_digest(marseille, theirs_);
  } catch (const Node::Left& left) {
    code = left.code;
  }
  EXPECT_EQ(code, exit_unusable_data);
}

TEST_F(CheckpointsAlone, TheMajorityGoesOnBesideOneThatDiffers) {
  report_digest(lyon, ours_);
  report_digest(bordeaux, ours_);
  EXPECT_NO_THROW(report_digest(marseille, theirs_));
}

}  // namespace
}  // namespace vigie::actors::test
