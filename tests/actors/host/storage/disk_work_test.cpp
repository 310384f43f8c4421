// How the disk thread ends its process: a disk that fails, and a record that is damaged.
#include "actors/host/storage/disk_work.hpp"

#include <gtest/gtest.h>

#include "actors/core/replica/checksum.hpp"
#include "storage/memory/memory_disk.hpp"

namespace vigie::actors {
namespace {

struct Left {
  int code;
};

class DiskWorkEnds : public ::testing::Test {
 protected:
  void SetUp() override {
    auto opened =
        storage::open_memory(disk_, storage::OpenMode::write, {"test", "lyon", {0, 1}, {}});
    ASSERT_TRUE(opened) << opened.error().what;
    journal_ = std::move(*opened);
    storage::WriteBatch batch;
    batch.entries = {{{1}, {1}, EntryKind::noop, {}}};
    ASSERT_TRUE(journal_->write(batch));
    ASSERT_TRUE(journal_->write_snapshot_chunk(0, "state"));
    meta_ = {{1}, {1}, *journal_->chain({1}), 5};
    ASSERT_TRUE(journal_->finish_snapshot(meta_));
  }
  /// The code with which the process ends of `job`; 0: it does not.
  int code_of(DiskJob job) {
    telemetry::NodeMetrics metrics(telemetry::no_metrics(), {});
    DiskWork work(*journal_, metrics, [](const DiskDone&) {}, [](int code) { throw Left{code}; });
    std::deque<DiskJob> jobs;
    jobs.push_back(std::move(job));
    try {
      work.work(jobs);
    } catch (const Left& left) {
      return left.code;
    }
    return 0;
  }
  DiskJob reading() {
    replica::SendSnapshotChunk wish{};
    wish.meta = meta_;
    return disk_job(ReadSnapshotChunk{wish});
  }

  storage::MemoryDisk disk_;
  std::unique_ptr<storage::Journal> journal_;
  SnapshotMeta meta_;
};

TEST_F(DiskWorkEnds, WithTheDisksCodeWhenAWriteFails) {
  disk_.fail_once();
  DiskJob job;
  job.write_no = 1;
  job.batch.hard = HardState{{2}, {1}};
  EXPECT_EQ(code_of(std::move(job)), 74);
}

TEST_F(DiskWorkEnds, BeforeItStoresAnEntryThatChangedInMemory) {
  LogEntry entry{{2}, {1}, EntryKind::command, Payload("left")};
  entry.checksum = replica::checksum_of(entry);
  entry.payload = Payload("lift");
  DiskJob job;
  job.batch.entries = {entry};
  EXPECT_EQ(code_of(std::move(job)), 75) << "a restart helps";
  EXPECT_EQ(journal_->last_index(), LogIndex{1});
}

TEST_F(DiskWorkEnds, WithoutTheCommitIndexOfEntriesThatItDidNotStore) {
  LogEntry entry{{2}, {2}, EntryKind::command, Payload("left")};
  entry.checksum = replica::checksum_of(entry);
  entry.payload = Payload("lift");  // ends the process between the chunk and the entry
  ReceiveSnapshot received;
  received.chunks.push_back({meta_, 0, Payload("state")});
  DiskJob job = disk_job(std::move(received));
  job.batch.entries = {entry};
  job.batch.values.emplace_back("commit", "2");
  ASSERT_EQ(code_of(std::move(job)), 75);
  const auto commit = journal_->value("commit");
  ASSERT_TRUE(commit);
  EXPECT_FALSE(*commit);
}

TEST_F(DiskWorkEnds, WithUnusableDataWhenWhatItReadsIsDamaged) {
  EXPECT_EQ(code_of(reading()), 0);
  ASSERT_TRUE(disk_.rot_snapshot(0, 2));
  EXPECT_EQ(code_of(reading()), 65) << "another start would not help: it must rejoin";
}

}  // namespace
}  // namespace vigie::actors
