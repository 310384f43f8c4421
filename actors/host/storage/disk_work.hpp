// What the disk thread does with the jobs that wait: one write and one sync for as many as can be
// gathered, then word of what is durable. Any failed write ends the process: nothing after it could
// be trusted (design D17). No thread of its own, so that a simulator can call it.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <deque>
#include <functional>

#include "actors/core/room/snapshot_trial.hpp"
#include "actors/host/base/disk_job.hpp"
#include "actors/host/base/ports.hpp"
#include "ops/telemetry/node_metrics.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::actors {

class DiskWork {
 public:
  /// Ends the process, sysexits.h: no destructor may touch the journal any more. Must not return.
  using Leave = std::function<void(int code)>;

  /// @param done Called by work(), in the order of the jobs.
  DiskWork(
      storage::Journal& journal, telemetry::NodeMetrics& metrics,
      std::function<void(DiskDone)> done, Leave leave = [](int code) { std::_Exit(code); })
      : journal_(journal), metrics_(metrics), done_(std::move(done)), leave_(std::move(leave)) {}

  /// Does them in order. What it has done is synced when `done` says so.
  void work(std::deque<DiskJob>& jobs);
  /// Writes what it still holds back; the last call.
  void finish() { write_closed(); }

 private:
  void hold(std::vector<storage::ArchiveRecord>& records);
  void write_closed();
  void write(const storage::WriteBatch& batch);
  void flush(const storage::WriteBatch& batch, DiskDone done, std::size_t entries);
  void work_apart(DiskJob& job);
  void carry_out(std::monostate, DiskDone&) {}
  void carry_out(ReceiveSnapshot& received, DiskDone& done);
  void carry_out(const WriteOwnChunk& chunk, DiskDone& done);
  void carry_out(FinishOwnSnapshot& own, DiskDone& done);
  void carry_out(const CompactLog& log, DiskDone& done);
  void carry_out(const ReadSnapshotChunk& read, DiskDone& done);
  void carry_out(const DropStagedArchive& drop, DiskDone& done);
  void carry_out(const StageArchive& staged, DiskDone& done);
  void carry_out(const PromoteArchive& promote, DiskDone& done);
  void carry_out(const ReadArchive& read, DiskDone& done);
  void carry_out(ArchiveCheck& check, DiskDone& done);
  void carry_out(ArchiveRepair& repair, DiskDone& done);
  void carry_out(const Scrub& scrub, DiskDone& done);
  void carry_out(ErasureJob& job, DiskDone& done);
  void carry_out(ExpiryScan& scan, DiskDone& done);
  void carry_out(const AfterArchive& after, DiskDone&) { after.call(); }
  codec::ArchiveChunk archived(const codec::ArchiveWish& wish);
  template <class T>
  void must(const Result<T>& result, const char* operation) const;

  storage::Journal& journal_;
  telemetry::NodeMetrics& metrics_;
  std::function<void(DiskDone)> done_;
  Leave leave_;
  room::SnapshotTrial trial_;   ///< of the own snapshot that is being written
  storage::WriteBatch closed_;  ///< exams that left the room: to be archived
  std::size_t closed_bytes_ = 0;
};

}  // namespace vigie::actors
