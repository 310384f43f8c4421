#include "actors/host/base/outbox.hpp"

#include <gtest/gtest.h>

#include "messages/types/limits.hpp"
#include "tests/actors/host/part_rig.hpp"

namespace vigie::actors::test {
namespace {

TEST(Outbox, WhatIsSaidToOneSiteGoesInOneFrameOrInAsFewAsHoldIt) {
  PartRig rig;
  Outbox& outbox = rig.shell.outbox;
  const std::string proposal(limits::peer_frame_bytes / 3, 'x');
  for (int i = 0; i < 3; ++i) {
    outbox.to(bordeaux, codec::peer_bytes(proposal)).proposals.push_back(proposal);
  }
  outbox.to(marseille, codec::peer_read_bytes).reads.push_back(7);
  outbox.flush_peers(rig);
  ASSERT_EQ(rig.frames.size(), 3u);
  std::size_t proposals = 0;
  for (const auto& [site, bytes] : rig.frames) {
    EXPECT_LE(bytes.size(), limits::peer_frame_bytes);
    const auto frame = codec::decode_peer(bytes);
    ASSERT_TRUE(frame);
    EXPECT_EQ(frame->header.site, lyon);
    EXPECT_EQ(frame->reads.size(), site == marseille ? 1u : 0u);
    proposals += frame->proposals.size();
  }
  EXPECT_EQ(proposals, 3u);
  rig.frames.clear();
  outbox.flush_peers(rig);
  EXPECT_TRUE(rig.frames.empty());
}

}  // namespace
}  // namespace vigie::actors::test
