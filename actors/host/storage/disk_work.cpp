#include "actors/host/storage/disk_work.hpp"

#include <chrono>
#include <cstdlib>
#include <utility>

#include "actors/core/replica/checksum.hpp"
#include "actors/core/room/state/blank.hpp"
#include "actors/host/storage/archive_fetch.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

using Steady = std::chrono::steady_clock;

constexpr std::size_t archive_slice = 1024 * 1024;  ///< votes must not wait long
// See hold().
constexpr std::size_t many_entries = 8;  ///< in one write: others wait meanwhile
constexpr std::size_t closed_held_max = 256 * 1024;

/// Adds `more` to `batch` as if they had been written one after the other; but for what is to be
/// archived.
void gather(storage::WriteBatch& batch, storage::WriteBatch&& more) {
  if (more.hard) batch.hard = more.hard;
  if (!more.entries.empty()) {
    const LogIndex first = more.entries.front().index;
    while (!batch.entries.empty() && batch.entries.back().index >= first) batch.entries.pop_back();
    for (LogEntry& entry : more.entries) batch.entries.push_back(std::move(entry));
  }
  for (auto& value : more.values) batch.values.push_back(std::move(value));
  if (more.generation) batch.generation = more.generation;
}

bool is_empty(const storage::WriteBatch& batch) {
  return !batch.hard && batch.entries.empty() && batch.archive.empty() && batch.values.empty() &&
         !batch.generation;
}

/// The failpoints beside a write of the node's own values.
void pass_values(const storage::WriteBatch& batch, bool after) {
  for (const auto& [name, value] : batch.values) {
    if (name == clock_value) {
      failpoint(after ? Failpoint::clock_mark_after : Failpoint::clock_mark_before);
    } else if (name == "commit") {
      failpoint(after ? Failpoint::commit_seen_after : Failpoint::commit_seen_before);
    } else if (name == "checkpoint") {
      failpoint(after ? Failpoint::checkpoint_after : Failpoint::checkpoint_before);
    }
  }
}

}  // namespace

/// A failed write is fatal: the process leaves, the journal brings it back (design D17). So is a
/// damaged record, but no start mends that: the node stays out until it rejoins.
template <class T>
void DiskWork::must(const Result<T>& result, const char* operation) const {
  if (result) return;
  telemetry::log_error(
      "disk_failed",
      {{"operation", operation}, {"code", result.error().code}, {"what", result.error().what}});
  if (result.error().code == Errc::corrupt) {
    telemetry::log_error("journal_damaged", {{"advice", errc_info(Errc::corrupt).advice}});
    leave_(exit_unusable_data);
  }
  leave_(74);  // EX_IOERR
}

void DiskWork::write(const storage::WriteBatch& batch) {
  for (const LogEntry& entry : batch.entries) {
    if (replica::is_intact(entry)) continue;  // else the journal would certify the damage
    telemetry::log_error("entry_damaged", {{"index", entry.index}, {"advice", checksum_advice}});
    leave_(exit_begin_anew);
  }
  pass_values(batch, false);
  must(journal_.write(batch), "write");
  pass_values(batch, true);
}

void DiskWork::work(std::deque<DiskJob>& jobs) {
  failpoint(Failpoint::jobs_taken);
  storage::WriteBatch batch;
  DiskDone done;
  std::size_t entries = 0;
  for (DiskJob& job : jobs) {
    if (std::holds_alternative<std::monostate>(job.then)) {
      entries += job.batch.entries.size();
      hold(job.batch.archive);
      gather(batch, std::move(job.batch));
      done.write_no = std::max(done.write_no, job.write_no);
      done.stored_reports_write_no =
          std::max(done.stored_reports_write_no, job.stored_reports_write_no);
      continue;
    }
    flush(batch, std::exchange(done, {}), std::exchange(entries, 0));
    batch = {};
    work_apart(job);
  }
  flush(batch, std::move(done), entries);
  if (entries < many_entries || closed_bytes_ > closed_held_max) write_closed();
}

/// Closed exams are in no hurry: the log has them until the next snapshot. Under load they are kept
/// until they are many, which costs the store half as much.
void DiskWork::hold(std::vector<storage::ArchiveRecord>& records) {
  for (storage::ArchiveRecord& record : records) {
    closed_bytes_ += record.bytes.size();
    closed_.archive.push_back(std::move(record));
  }
  records.clear();
}

void DiskWork::write_closed() {
  if (closed_.archive.empty()) return;
  write(closed_);
  closed_.archive.clear();
  closed_bytes_ = 0;
}

void DiskWork::flush(const storage::WriteBatch& batch, DiskDone done, std::size_t entries) {
  if (!is_empty(batch)) {
    const auto begun = Steady::now();
    write(batch);
    metrics_.storage.sync_seconds.observe(
        std::chrono::duration<double>(Steady::now() - begun).count());
    metrics_.storage.synced_entries.add(entries);
  }
  if (done.write_no == 0 && done.stored_reports_write_no == 0) return;
  failpoint(Failpoint::write_untold);
  done_(std::move(done));
  failpoint(Failpoint::write_told);
}

/// Order within one job: hard state, what it asks for, entries (replica/output.hpp).
void DiskWork::work_apart(DiskJob& job) {
  DiskDone done;
  done.write_no = job.write_no;
  hold(job.batch.archive);
  write_closed();  // it may be read, or a snapshot may count on it
  storage::WriteBatch entries;
  entries.entries = std::exchange(job.batch.entries, {});
  // Stored first, the commit index would make a restart apply the tail that this job replaces.
  if (!entries.entries.empty()) entries.values = std::exchange(job.batch.values, {});
  if (!is_empty(job.batch)) write(job.batch);
  std::visit([&](auto& what) { carry_out(what, done); }, job.then);
  if (!is_empty(entries)) write(entries);
  done_(std::move(done));
}

void DiskWork::carry_out(ReceiveSnapshot& received, DiskDone& done) {
  trial_ = {};  // an own snapshot that was under way is abandoned
  for (const replica::WriteSnapshotChunk& chunk : received.chunks) {
    if (chunk.number == 0) must(journal_.abandon_snapshot(), "abandon_snapshot");
    failpoint(Failpoint::received_chunk_before);
    must(journal_.write_snapshot_chunk(chunk.number, chunk.bytes.bytes()), "snapshot_chunk");
    failpoint(Failpoint::received_chunk_after);
  }
  if (!received.whole) return;
  failpoint(Failpoint::install_before);
  must(journal_.finish_snapshot(*received.whole), "install_snapshot");
  failpoint(Failpoint::install_after);
  done.then = SnapshotInstalled{*received.whole};
}

void DiskWork::carry_out(const WriteOwnChunk& chunk, DiskDone&) {
  failpoint(Failpoint::own_chunk_before);
  must(journal_.write_snapshot_chunk(chunk.number, chunk.bytes), "own_chunk");
  failpoint(Failpoint::own_chunk_after);
  if (chunk.number == 0) trial_ = {};
  trial_.feed(chunk.bytes);
}

/// The disk may have a lot to catch up with: meanwhile votes and entries go on.
void DiskWork::carry_out(FinishOwnSnapshot& own, DiskDone& done) {
  if (const auto& loaded = trial_.finish(); !loaded) {
    must(journal_.abandon_snapshot(), "abandon_snapshot");
    done.then = OwnSnapshotUnreadable{loaded.error()};
    return;
  }
  const auto settles = journal_.settles_snapshot();
  must(settles, "settles_snapshot");
  if (!*settles) {
    done.then = own;
    return;
  }
  const auto chain = journal_.chain(own.meta.index);
  must(chain, "chain");
  own.meta.chain = *chain;
  failpoint(Failpoint::own_finish_before);
  must(journal_.finish_snapshot(own.meta), "finish_snapshot");
  failpoint(Failpoint::own_finish_after);
  done.then = OwnSnapshotFinished{own.meta};
}

void DiskWork::carry_out(const CompactLog& log, DiskDone&) {
  must(journal_.compact(log.to), "compact");
}

void DiskWork::carry_out(const ReadSnapshotChunk& read, DiskDone& done) {
  auto bytes = journal_.read_snapshot_chunk(read.wish.number);
  must(bytes, "read_chunk");
  failpoint(Failpoint::chunk_read);
  const auto stored = journal_.snapshot();
  SnapshotChunkRead chunk{read.wish, std::nullopt};
  if (stored && stored->index == read.wish.meta.index) chunk.bytes = Payload(std::move(*bytes));
  done.then = std::move(chunk);
}

void DiskWork::carry_out(const DropStagedArchive&, DiskDone&) {
  must(journal_.drop_staged_archive(), "drop_staged_archive");
}

void DiskWork::carry_out(const StageArchive& staged, DiskDone&) {
  must(journal_.stage_archive(staged.records), "stage_archive");
}

void DiskWork::carry_out(const PromoteArchive&, DiskDone& done) {
  const auto more = journal_.promote_archive(archive_slice);
  must(more, "promote_archive");
  done.then = ArchivePromoted{*more};
}

void DiskWork::carry_out(ArchiveCheck& check, DiskDone& done) {
  if (const auto read = go_on(journal_, check, archive_slice); !read) {
    telemetry::log_error("archive_unreadable",
                         {{"code", read.error().code}, {"what", read.error().what}});
    check.over = check.is_unreadable = true;
  }
  done.then = check;
}

void DiskWork::carry_out(ArchiveRepair& repair, DiskDone& done) {
  const auto repaired = journal_.repair_archived(repair.record, repair.is_agreed);
  must(repaired, "repair_archived");
  repair.is_done = *repaired;
  done.then = std::move(repair);
}

void DiskWork::carry_out(ErasureJob& job, DiskDone& done) {
  must(go_on(journal_, job, archive_slice / 4), "erase");
  done.then = std::move(job);
}

void DiskWork::carry_out(ExpiryScan& scan, DiskDone& done) {
  go_on(journal_, scan, archive_slice);
  done.then = std::move(scan);
}

void DiskWork::carry_out(const ReadArchive& read, DiskDone& done) {
  done.then = ArchiveRead{read.to, archived(read.wish)};
}

codec::ArchiveChunk DiskWork::archived(const codec::ArchiveWish& wish) {
  auto chunk = read_archive(journal_, wish);
  failpoint(Failpoint::archive_read);
  if (chunk) return std::move(*chunk);
  // A damaged archive is a reason to ask another node, not to end this one.
  telemetry::log_error("archive_unreadable",
                       {{"code", chunk.error().code}, {"what", chunk.error().what}});
  return {wish, false, false, {}};
}

/// Small, and once a second: votes wait for it.
void DiskWork::carry_out(const Scrub& scrub, DiskDone& done) {
  constexpr std::size_t slice = 256 * 1024;
  using Part = storage::ScrubPlace::Part;
  storage::ScrubPlace place = scrub.from;
  auto damage = journal_.scrub(place, slice, [&](LogIndex index, ExamId exam, auto bytes) {
    return index > scrub.snapshot || !room::is_stray_blank(*scrub.forgotten, index, exam, bytes);
  });
  telemetry::StorageMetrics& disk = metrics_.storage;
  const bool is_damaged = !damage && damage.error().code == Errc::corrupt;
  if (is_damaged && place.part == Part::log) disk.checksum_errors.of("log").add();
  if (is_damaged && place.part == Part::snapshot) disk.checksum_errors.of("snapshot").add();
  if (is_damaged && place.part == Part::node) disk.checksum_errors.of("node").add();
  must(damage, "scrub");
  if (*damage) disk.checksum_errors.of("archive").add();
  done.then = Scrubbed{place, std::move(*damage)};
}

}  // namespace vigie::actors
