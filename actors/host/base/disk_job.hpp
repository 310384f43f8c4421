// What the room's shell asks of the disk thread, and what that answers: a write, then at most one
// piece of other work. Jobs are done in order; several writes may share a sync.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/host/base/archive_check.hpp"
#include "actors/host/base/retention_jobs.hpp"
#include "messages/codec/peer_codec.hpp"
#include "messages/types/node/entry.hpp"
#include "messages/types/node/raft.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::actors {

// Snapshots.

/// The leader's, as far as it has come. It goes between the job's hard state and its entries.
struct ReceiveSnapshot {
  std::vector<replica::WriteSnapshotChunk> chunks;
  std::optional<SnapshotMeta> whole;  ///< that was all of it
};
struct SnapshotInstalled {
  SnapshotMeta meta;
};
struct WriteOwnChunk {
  std::uint32_t number = 0;
  std::string bytes;
};
struct FinishOwnSnapshot {
  SnapshotMeta meta;  ///< the disk fills in the chain
};
struct OwnSnapshotFinished {
  SnapshotMeta meta;
};
/// The new snapshot does not load, and is discarded.
struct OwnSnapshotUnreadable {
  Error why;
};
struct CompactLog {
  LogIndex to;
};
struct ReadSnapshotChunk {
  replica::SendSnapshotChunk wish;
};
struct SnapshotChunkRead {
  replica::SendSnapshotChunk wish;
  std::optional<Payload> bytes;  ///< nothing: another snapshot has taken its place
};

// The archive.

struct DropStagedArchive {};
struct StageArchive {
  std::vector<storage::ArchiveRecord> records;
};
struct PromoteArchive {};  ///< the next slice
struct ArchivePromoted {
  bool more = false;
};
struct ReadArchive {
  SiteId to;  ///< 0: for this node
  codec::ArchiveWish wish;
};
struct ArchiveRead {
  SiteId to;
  codec::ArchiveChunk chunk;
};
/// ArchiveCheck: read on; and how far it is read then.

/// Called on the disk thread, once the archive records of all earlier jobs can be read.
struct AfterArchive {
  std::function<void()> call;
};

/// A damaged record of the archive, as a peer has it.
struct ArchiveRepair {
  storage::ArchiveRecord record;
  bool is_agreed = false;  ///< two peers have it alike
  bool is_done = false;    ///< else it is not to be believed
};
/// The next slice of a reading of all that is stored.
struct Scrub {
  storage::ScrubPlace from;
  /// Must cover every blank with an index up to `snapshot`. Later blanks came with a snapshot that
  /// is not installed yet.
  std::shared_ptr<const room::Forgotten> forgotten = {};
  LogIndex snapshot = {};
};
struct Scrubbed {
  storage::ScrubPlace place;
  std::optional<storage::ArchiveDamage> damage;
};

struct DiskJob {
  std::uint64_t write_no = 0;  ///< confirmed by Host::on_disk_done; 0: nothing waits for it
  std::uint64_t stored_reports_write_no = 0;  ///< the same, of what is kept for readers
  storage::WriteBatch batch;
  std::variant<std::monostate, ReceiveSnapshot, WriteOwnChunk, FinishOwnSnapshot, CompactLog,
               ReadSnapshotChunk, DropStagedArchive, StageArchive, PromoteArchive, ReadArchive,
               ArchiveCheck, ArchiveRepair, Scrub, ErasureJob, ExpiryScan, AfterArchive>
      then;
};

struct DiskDone {
  /// Nothing but the log's and the node's own.
  bool is_write() const {
    return stored_reports_write_no == 0 && std::holds_alternative<std::monostate>(then);
  }

  std::uint64_t write_no = 0;
  std::uint64_t stored_reports_write_no = 0;
  /// FinishOwnSnapshot: not yet, ask again.
  std::variant<std::monostate, SnapshotInstalled, OwnSnapshotFinished, OwnSnapshotUnreadable,
               FinishOwnSnapshot, SnapshotChunkRead, ArchivePromoted, ArchiveRead, ArchiveCheck,
               ArchiveRepair, Scrubbed, ErasureJob, ExpiryScan>
      then;
};

/// A job that is nothing but that.
template <class Work>
DiskJob disk_job(Work work) {
  DiskJob job;
  job.then = std::move(work);
  return job;
}

}  // namespace vigie::actors
