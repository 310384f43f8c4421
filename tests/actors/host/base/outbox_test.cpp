#include "actors/host/base/outbox.hpp"

#include <gtest/gtest.h>

#include "messages/types/base/limits.hpp"
#include "tests/actors/host/part_rig.hpp"

namespace vigie::actors::test {
namespace {

TEST(Outbox, MessagesToOneSiteUseAsFewFramesAsPossible) {
  PartRig rig;
  Outbox& outbox = rig.shell.outbox;
  constexpr std::size_t count = limits::peer_frame_bytes / 3 / codec::peer_read_bytes;
  for (int i = 0; i < 3; ++i)
    outbox.to(bordeaux, count * codec::peer_read_bytes).reads.push_back(1);
  outbox.to(marseille, codec::peer_read_bytes).reads.push_back(7);
  outbox.flush_peers(rig.now.boot, rig);
  ASSERT_EQ(rig.frames.size(), 3u);
  std::size_t reads = 0;
  for (const auto& [site, bytes] : rig.frames) {
    EXPECT_LE(bytes.size(), limits::peer_frame_bytes);
    const auto frame = codec::decode_peer(bytes);
    ASSERT_TRUE(frame);
    EXPECT_EQ(frame->header.site, lyon);
    EXPECT_EQ(frame->reads.at(0), site == marseille ? 7u : 1u);
    reads += frame->reads.size();
  }
  EXPECT_EQ(reads, 4u);
  rig.frames.clear();
  outbox.flush_peers(rig.now.boot, rig);
  EXPECT_TRUE(rig.frames.empty());
}

TEST(Outbox, SmallDataSharesOneFrameWithTheRestAndLargeDataIsOvertaken) {
  for (const std::size_t size : {500u, 500'000u}) {
    PartRig rig;
    const std::string proposal(size, 'x');
    rig.shell.outbox.to(bordeaux, codec::peer_bytes(proposal)).proposals.push_back(proposal);
    rig.shell.outbox.to(bordeaux, codec::peer_read_bytes).reads.push_back(7);
    rig.shell.outbox.flush_peers(rig.now.boot, rig);
    const auto first = codec::decode_peer(rig.frames.at(0).second);
    ASSERT_TRUE(first);
    EXPECT_EQ(first->reads.size(), 1u);
    EXPECT_EQ(first->proposals.size(), size == 500 ? 1u : 0u);
    EXPECT_EQ(rig.frames.size() == 1, size == 500);
    std::size_t sent = 0;
    for (const auto& [site, bytes] : rig.frames) sent += bytes.size();
    EXPECT_LT(sent, 20'000u) << "the rest waits for an acknowledgement";
  }
}

}  // namespace
}  // namespace vigie::actors::test
