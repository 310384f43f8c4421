// Erasure in a StoredJournal: overwriting archive records, and removing old bytes from the files.
#include "storage/journal/stored_journal.hpp"

namespace vigie::storage {

/// The lookup by exam stays as it is: a reopened exam's must keep pointing at its latest record.
Result<void> StoredJournal::replace_archived(const std::vector<ArchiveRecord>& records) {
  if (auto ready = writable(); !ready || records.empty()) return ready;
  std::vector<Change> changes;
  for (const ArchiveRecord& record : records) {
    std::string name = key::archived(record.index, record.exam);
    std::string value = seal(name, record.bytes);
    changes.push_back(Change::put(Column::archive, std::move(name), std::move(value)));
  }
  return commit_later(std::move(changes));
}

/// compact() cannot do this: it keeps whole batches, and whole files.
Result<void> StoredJournal::purge_log() {
  constexpr std::size_t batch_bytes = 256 * 1024;
  if (auto ready = writable(); !ready) return ready;
  const LogIndex start = snapshot_ ? next(snapshot_->meta.index) : first_;
  std::vector<Change> changes;
  changes.push_back(
      Change::put(Column::node, std::string{key::log_start}, seal(key::log_start, encode(start))));
  changes.push_back(Change::erase(Column::log, key::batch(LogIndex{0}), key::batch(next(last_))));
  for (LogIndex from = start; from <= last_;) {
    const auto entries = read(from, last_, batch_bytes);
    if (!entries) return entries.error();
    auto hash = chain(previous(from));
    if (!hash) return hash.error();
    std::string batch;
    for (const LogEntry& entry : *entries) {
      hash = chain_step(*hash, entry);
      append_record(batch, entry, *hash);
    }
    changes.push_back(Change::put(Column::log, key::batch(from), std::move(batch)));
    from = next(entries->back().index);
  }
  if (auto written = store_->rewrite_log(std::move(changes)); !written) {
    failed_ = written.error();
    return written;
  }
  first_ = start;
  return {};
}

Result<bool> StoredJournal::purges(bool begins) {
  if (auto ready = writable(); !ready) return ready.error();
  if (begins && snapshot_) {  // a crash can bring back the chunks of earlier snapshots
    std::vector<Change> changes;
    changes.push_back(
        Change::erase(Column::snapshot, key::chunk(0, 0), key::chunk(snapshot_->generation, 0)));
    if (auto written = commit_later(std::move(changes)); !written) return written.error();
  }
  return store_->purges(begins);
}

}  // namespace vigie::storage
