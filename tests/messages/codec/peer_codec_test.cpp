#include "messages/codec/peer_codec.hpp"

#include <gtest/gtest.h>

#include <cstring>

#include "messages/codec/directory_codec.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/messages/codec/samples.hpp"

namespace vigie::codec {
namespace {

namespace r = replica;

TEST(PeerFrame, KeepsEveryFieldOfEveryMessage) {
  const PeerFrame sent = samples::peer_frame();
  ASSERT_EQ(sent.raft.size(), std::variant_size_v<r::MessageBody>);
  const auto got = decode_peer(encode_peer(sent));
  ASSERT_TRUE(got) << got.error().what;
  EXPECT_TRUE(got->header == sent.header);
  ASSERT_EQ(got->raft.size(), sent.raft.size());
  for (std::size_t i = 0; i < sent.raft.size(); ++i) {
    EXPECT_TRUE(got->raft[i] == sent.raft[i]) << i;
  }
  EXPECT_TRUE(*got == sent);
  EXPECT_EQ(std::get<r::Append>(got->raft[2].body).entries[2].checksum, 0xc0ffeeu);
}

TEST(PeerFrame, MayHoldNothingButItsHeader) {
  PeerFrame sent;
  sent.header.site = {2};
  sent.header.generation = 3;
  const std::string frame = encode_peer(sent);
  EXPECT_LT(frame.size(), peer_fixed_bytes);
  const auto got = decode_peer(frame);
  ASSERT_TRUE(got) << got.error().what;
  EXPECT_TRUE(*got == sent);
}

TEST(PeerFrame, CarriesAWholeSnapshotChunkAndALargeEntry) {
  PeerFrame sent;
  sent.raft = {
      {{1}, {1}, r::SnapshotChunk{{}, 0, Payload(std::string(256 * 1024, 'c'))}},
      {{1},
       {1},
       r::Append{
           {},
           {},
           {},
           {{{1}, {1}, EntryKind::command, Payload(std::string(limits::entry_bytes, 'e'))}}}}};
  const auto got = decode_peer(encode_peer(sent));
  ASSERT_TRUE(got) << got.error().what;
  EXPECT_TRUE(*got == sent);
}

TEST(PeerFrame, CarriesTheLargestEntryOnlyAsATransfer) {
  const Payload largest(std::string(limits::large_entry_bytes, 'e'));
  PeerFrame sent;
  sent.raft = {{{1}, {1}, r::Append{{}, {}, {}, {{{1}, {1}, EntryKind::command, largest}}}}};
  const std::string frame = encode_peer(sent);
  EXPECT_EQ(decode_peer(frame).error().code, Errc::too_large);
  const auto got = decode_transfer(frame);
  ASSERT_TRUE(got) << got.error().what;
  EXPECT_TRUE(*got == sent);
}

TEST(PeerFrame, RefusesAPieceOfAnUnknownLaneOrAnOversizedTransfer) {
  PeerFrame f;
  f.piece.emplace().lane = static_cast<transport::Lane>(transport::lane_count);
  EXPECT_EQ(decode_peer(encode_peer(f)).error().code, Errc::bad_value);
  f.piece.emplace().size = transport::transfer_bytes_max + 1;
  EXPECT_EQ(decode_peer(encode_peer(f)).error().code, Errc::too_large);
}

// domain Q7
TEST(PeerFrame, IsNeverLongerThanItsBounds) {
  const PeerFrame f = samples::peer_frame();
  EXPECT_LE(encode_peer(f).size(), peer_bytes(f));
  PeerFrame status;
  status.flow = f.flow;
  EXPECT_LE(encode_peer(status).size(), peer_fixed_bytes);
  status.status = f.status;
  status.status->version.assign(limits::name_bytes, 'v');
  EXPECT_LE(encode_peer(status).size(), peer_bytes(status));
  for (std::size_t entries = 1; entries < 200; entries += 7) {
    for (std::size_t bytes = 0; bytes < 30; ++bytes) {
      PeerFrame one;
      r::Append append;
      append.entries.assign(entries,
                            {{1}, {1}, EntryKind::command, Payload(std::string(bytes, 'x'))});
      one.raft = {{{1}, {1}, append}};
      EXPECT_LE(encode_peer(one).size(), peer_fixed_bytes + peer_bytes(one.raft[0]));
    }
  }
}

TEST(PeerFrame, CarriesAFullArchiveChunkAndRefusesOneBeyondItsLimits) {
  PeerFrame sent;
  sent.archive_chunk.emplace();
  constexpr std::size_t share = limits::snapshot_chunk_bytes / archive_pieces_count;
  for (std::size_t i = 0; i < archive_pieces_count; ++i) {
    sent.archive_chunk->pieces.push_back({{1}, {i}, share, std::string(share, 'a')});
  }
  const std::string frame = encode_peer(sent);
  EXPECT_LE(frame.size(), peer_fixed_bytes + peer_bytes(*sent.archive_chunk));
  EXPECT_LE(frame.size(), limits::peer_frame_bytes);
  const auto got = decode_peer(frame);
  ASSERT_TRUE(got) << got.error().what;
  EXPECT_TRUE(*got == sent);
  sent.archive_chunk->pieces.push_back({});
  EXPECT_EQ(decode_peer(encode_peer(sent)).error().code, Errc::too_large);
  sent.archive_chunk->pieces = {{{1}, {1}, archive_record_bytes + 1, "x"}};
  EXPECT_EQ(decode_peer(encode_peer(sent)).error().code, Errc::too_large);
}

TEST(PeerFrame, RefusesATooLargeFrameAndAnEntryOfAnUnknownKind) {
  EXPECT_EQ(decode_peer(std::string(limits::peer_frame_bytes + 8, '\0')).error().code,
            Errc::too_large);
  PeerFrame f;
  f.raft = {{{1}, {1}, r::Append{{}, {}, {}, {{{1}, {1}, static_cast<EntryKind>(9), {}}}}}};
  EXPECT_EQ(decode_peer(encode_peer(f)).error().code, Errc::bad_value);
}

// domain N1
TEST(PeerFrame, TellsFederationsApart) {
  EXPECT_NE(federation_hash("vigie-demo"), federation_hash("vigie-dem0"));
  EXPECT_EQ(federation_hash(""), 0x2d06800538d394c2u) << "XXH3, 64 bits, seed 0";
}

TEST(DirectoryCodec, KeepsEveryField) {
  const auto got = decode_directory(encode_directory(samples::directory()));
  ASSERT_TRUE(got) << got.error().what;
  EXPECT_TRUE(*got == samples::directory());
}

TEST(DirectoryCodec, RefusesAKeyOfAnotherLength) {
  EXPECT_EQ(decode_directory("").error().code, Errc::malformed);
  std::string bytes = encode_directory(samples::directory());
  // The first key's bytes are 1, 2, ... 32; its pointer's length field is the only 32 << 3 | 2.
  bool seen = false;
  for (std::size_t at = 4; at + 4 <= bytes.size() && !seen; at += 8) {
    std::uint32_t upper = 0;
    std::memcpy(&upper, bytes.data() + at, 4);
    if (upper != ((32u << 3) | 2u)) continue;
    upper = (31u << 3) | 2u;
    std::memcpy(bytes.data() + at, &upper, 4);
    seen = true;
  }
  ASSERT_TRUE(seen);
  EXPECT_EQ(decode_directory(bytes).error().code, Errc::bad_value);
}

}  // namespace
}  // namespace vigie::codec
