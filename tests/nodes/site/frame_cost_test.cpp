#include "nodes/site/frame_cost.hpp"

#include <gtest/gtest.h>

#include "messages/types/base/limits.hpp"
#include "nodes/link/link.hpp"

namespace vigie::site {
namespace {

const std::int64_t burst_us = link::LinkSettings{}.budget_burst.value * 1000;

TEST(FrameCost, TheLargestDirectoryIsUploadedWithinOneBurst) {
  const std::int64_t parts = limits::upload_bytes / limits::upload_part_bytes;
  EXPECT_LT(parts * frame_cost_us({UploadPart{}}, limits::upload_part_bytes + 128, false),
            burst_us);
}

TEST(FrameCost, AConcentratorHasMoreCommandsButNoMoreQueries) {
  EXPECT_EQ(frame_cost_us({ClientRequest{}}, 0, false),
            400 * frame_cost_us({ClientRequest{}}, 0, true));
  EXPECT_EQ(frame_cost_us({Query{}}, 0, false), frame_cost_us({Query{}}, 0, true));
}

}  // namespace
}  // namespace vigie::site
