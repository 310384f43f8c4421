// A node never replaces its snapshot by one that it cannot load.
#include <gtest/gtest.h>

#include "actors/host/storage/chunk_compression.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

class UnreadableSnapshot : public ::testing::Test {
 protected:
  void SetUp() override {
    c_.elect();
    submit_orders();
  }
  void commit(Command command) {
    const auto answers = c_.local(c_.leader(), std::move(command));
    c_.require([&] { return !answers->empty(); }, 1_s);
    ASSERT_EQ(answers->front().code, Errc::ok);
  }
  void submit_orders() {
    for (int i = 0; i < 50; ++i) commit(one(std::to_string(++orders_)));
    c_.run(1_s);
  }
  /// Without the client codec's bound, as through an entry node of 0.3.0.
  void set_quiet(Millis quiet) {
    Directory changed = c_.host(c_.leader()).directory();
    ++changed.version;
    changed.protocols.front().quiet = quiet;
    commit(ApplyDirectory{changed});
  }
  bool is_reported() {
    const auto findings = c_.host(lyon).node().health.own_findings();
    return std::ranges::count(findings, "snapshot_unreadable", &replies::HealthFinding::kind) > 0;
  }

  Cluster c_{{.trailing_bytes = 1024, .snapshot_log_entries = 20}};
  std::size_t orders_ = 0;
};

TEST_F(UnreadableSnapshot, IsDiscardedAndReportedUntilItsCauseIsCorrected) {
  const LogIndex last_good = c_.at(lyon).snapshot_on_disk();
  ASSERT_TRUE(last_good);
  EXPECT_FALSE(is_reported());
  set_quiet({INT64_MAX});
  submit_orders();
  EXPECT_TRUE(is_reported());

  for (const SiteId site : three_sites) c_.kill(site);
  for (const SiteId site : three_sites) c_.start(site);
  c_.elect();
  submit_orders();
  EXPECT_EQ(c_.host(lyon).room().state().exams().size(), orders_);
  EXPECT_EQ(c_.at(lyon).snapshot_on_disk(), last_good);
  EXPECT_TRUE(is_reported());

  set_quiet(1_min);
  EXPECT_TRUE(c_.run_until([&] { return !is_reported(); }, 70_s));
  EXPECT_GT(c_.at(lyon).snapshot_on_disk(), last_good);
}

TEST(ChunkCompression, RestoresAChunkAndRejectsATruncatedOrOversizedOne) {
  const auto compressed = [](std::size_t size) {
    replica::SnapshotChunk chunk{{}, 0, Payload(std::string(size, 'x'))};
    compress_chunk(chunk);
    return chunk;
  };
  EXPECT_FALSE(compressed(1).is_compressed);
  auto whole = compressed(limits::snapshot_chunk_bytes), cut = whole;
  cut.bytes = Payload(whole.bytes.bytes().substr(0, 20));
  auto oversized = compressed(limits::snapshot_chunk_bytes + 1);
  EXPECT_FALSE(expand_chunk(cut) || expand_chunk(oversized));
  ASSERT_TRUE(expand_chunk(whole));
  EXPECT_EQ(whole.bytes.bytes(), std::string(limits::snapshot_chunk_bytes, 'x'));
}

TEST_F(UnreadableSnapshot, OfTheLeaderLeavesTheStoredOneInPlace) {
  const SiteId behind = c_.follower();
  const LogIndex last_good = c_.at(behind).snapshot_on_disk();
  c_.kill(behind);
  submit_orders();
  // The last block's length grows, which the loader notices only at the snapshot's end.
  c_.on_delivery = [](SiteId, SiteId, codec::PeerFrame& frame) {
    const std::string seal_length("\x10\0\0\0", 4);
    for (replica::Message& message : frame.raft) {
      auto* chunk = std::get_if<replica::SnapshotChunk>(&message.body);
      if (!chunk) continue;
      ASSERT_TRUE(chunk->is_compressed && expand_chunk(*chunk));
      std::string bytes = chunk->bytes.bytes();
      ++bytes[bytes.rfind(seal_length)];
      chunk->bytes = Payload(std::move(bytes));
    }
  };
  c_.whole_transfers = {behind};  // its chunks travel whole
  c_.start(behind);
  ASSERT_TRUE(c_.run_until([&] { return !c_.at(behind).is_up(); }));
  EXPECT_EQ(c_.at(behind).left_with, exit_begin_anew);
  c_.on_delivery = {};
  c_.start(behind);
  EXPECT_EQ(c_.at(behind).snapshot_on_disk(), last_good);
  EXPECT_TRUE(c_.agrees());
}

}  // namespace
}  // namespace vigie::actors::test
