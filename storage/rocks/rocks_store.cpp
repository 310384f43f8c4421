#include "storage/rocks/rocks_store.hpp"

#include <rocksdb/convenience.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include <filesystem>

#include "storage/rocks/rocks_options.hpp"

namespace vigie::storage {
namespace {

namespace fs = std::filesystem;

/// Asked before each write: Debian's RocksDB has its assertions on, and aborts in one of them when
/// its log's file could not grow, before it can say that the disk is full (seen with 7.8.3).
Result<void> has_space(const std::string& path) {
  constexpr std::uint64_t least_bytes = 1024 * 1024;
  struct statvfs space{};
  if (::statvfs(path.c_str(), &space) != 0) return Error{Errc::io_error, path + ": statvfs"};
  const std::uint64_t free_bytes = std::uint64_t{space.f_bavail} * space.f_frsize;
  if (free_bytes >= least_bytes) return {};
  return Error{Errc::disk_full, path + ": " + std::to_string(free_bytes) + " bytes left"};
}

Error open_error(const std::string& path, const rocksdb::Status& status) {
  Error error = to_error(status);
  // RocksDB has no code for these two.
  const bool locked = error.what.contains("While lock file") || error.what.contains("lock hold by");
  if (status.IsIOError() && locked) error.code = Errc::locked;
  const bool missing = error.what.contains("does not exist");
  if (status.IsInvalidArgument() && missing) error.code = Errc::corrupt;
  error.what = path + ": " + error.what;
  return error;
}

rocksdb::Slice slice(std::string_view bytes) { return {bytes.data(), bytes.size()}; }
std::string_view view(const rocksdb::Slice& bytes) { return {bytes.data(), bytes.size()}; }

}  // namespace

Result<void> RocksStore::apply(const std::vector<Change>& changes,
                               const rocksdb::WriteOptions& options) {
  if (const auto space = has_space(path_); !space) return space;
  batch_.Clear();
  for (const Change& change : changes) {
    auto* const into = family(change.column);
    const auto status = change.kind == Change::Kind::put
                            ? batch_.Put(into, change.key, change.value_or_end)
                            : batch_.DeleteRange(into, change.key, change.value_or_end);
    if (!status.ok()) return to_error(status);
  }
  return to_result(db_->Write(options, &batch_));
}

Result<void> RocksStore::write(std::vector<Change> changes) {
  rocksdb::WriteOptions options;
  options.sync = true;
  return apply(changes, options);
}

/// Past the write-ahead log: the bytes are written once, and become durable by settle()'s flush.
/// One write goes into one table in memory, and with it into one file.
Result<void> RocksStore::write_later(std::vector<Change> changes) {
  rocksdb::WriteOptions options;
  options.disableWAL = true;
  return apply(changes, options);
}

Result<void> RocksStore::settle(Column column) {
  return to_result(db_->Flush(rocksdb::FlushOptions{}, family(column)));
}

Result<bool> RocksStore::begin_flush(Column column) {
  rocksdb::FlushOptions options;
  options.wait = false;
  options.allow_write_stall = true;  // else it may wait before it begins
  const auto status = db_->Flush(options, family(column));
  if (status.IsTryAgain()) return false;
  if (!status.ok()) return to_error(status);
  return true;
}

Result<bool> RocksStore::settles(Column column, bool begins) {
  // Errc::corrupt if a compaction met a damaged table, which the text names.
  if (const auto failure = background_error_->first()) return *failure;
  bool& is_due = is_flush_due_[static_cast<std::size_t>(column)];
  if (begins || is_due) {
    const auto begun = begin_flush(column);
    is_due = !begun || !*begun;
    if (is_due) return begun;
  }
  std::uint64_t waiting = 0;
  db_->GetIntProperty(family(column), rocksdb::DB::Properties::kNumImmutableMemTable, &waiting);
  return waiting == 0;
}

Result<void> RocksStore::scan(Column column, std::string_view name, From from,
                              const Visit& visit) const {
  rocksdb::ReadOptions options;
  options.fill_cache = false;
  const std::unique_ptr<rocksdb::Iterator> it{db_->NewIterator(options, family(column))};
  if (from == From::at_or_before) {
    it->SeekForPrev(slice(name));
    if (!it->Valid() && it->status().ok()) it->SeekToFirst();
  } else {
    it->Seek(slice(name));
  }
  while (it->Valid() && visit(view(it->key()), view(it->value()))) it->Next();
  return result_of(it->status());
}

Result<std::optional<std::string>> RocksStore::get(Column column, std::string_view name) const {
  std::string value;
  const auto status = db_->Get(rocksdb::ReadOptions{}, family(column), slice(name), &value);
  if (status.IsNotFound()) return std::optional<std::string>{};
  if (!status.ok()) return result_of(status).error();
  return std::optional{std::move(value)};
}

/// Whole files first, on a thread apart: votes must not wait for a hundred removals. What is
/// left goes with the next compactions. A failure only leaves bytes behind.
void RocksStore::reclaim(Column column, std::string_view end) {
  await_reclaim();
  reclaim_ = std::async([this, column, last = std::string{end}] {
    const rocksdb::Slice limit = slice(last);
    rocksdb::DeleteFilesInRange(db_.get(), family(column), nullptr, &limit, false)
        .PermitUncheckedError();
    // What erased them gets a file of its own: in one with later keys it would span all between,
    // and have that written again.
    (void)begin_flush(column);
  });
}

Result<bool> RocksStore::purges(bool begins) {
  if (begins) {
    purge_.reset();
    // A compaction that fills the disk would stop the node.
    const Usage now = usage();
    std::uint64_t needed = 0;
    db_->GetAggregatedIntProperty(rocksdb::DB::Properties::kLiveSstFilesSize, &needed);
    needed = needed * 5 / 4 + 16 * 1024 * 1024;
    if (now.free_bytes < needed) {
      return Error{Errc::disk_full, path_ + ": rewriting the archive needs " +
                                        std::to_string(needed) + " free bytes, there are " +
                                        std::to_string(now.free_bytes)};
    }
    await_reclaim();
    purge_ = std::make_unique<RocksPurge>(*db_, families_, path_);
  }
  return purge_ ? purge_->is_done() : Error{Errc::bad_value, "no purge was begun"};
}

Usage RocksStore::usage() const {
  Usage usage;
  std::error_code ignored;
  for (const auto& file : fs::directory_iterator{path_, ignored}) {
    struct stat info{};
    if (::stat(file.path().c_str(), &info) == 0) {
      usage.bytes += static_cast<std::uint64_t>(info.st_blocks) * 512;
    }
  }
  const fs::space_info space = fs::space(path_, ignored);
  if (!ignored) usage.free_bytes = space.available;
  return usage;
}

Result<std::shared_ptr<RocksStore>> RocksStore::open(const std::string& path, OpenMode mode,
                                                     rocksdb::Env* disk) {
  std::vector<rocksdb::ColumnFamilyHandle*> families;
  rocksdb::DB* db = nullptr;
  auto options = rocks_options(mode);
  options.env = disk;
  const auto background_error = std::make_shared<BackgroundError>();
  options.listeners.push_back(background_error);
  std::unique_ptr<RocksView> view;
  if (mode == OpenMode::read) {
    auto taken = RocksView::take(path);
    if (!taken) return taken.error();
    view = std::move(*taken);
  }
  const auto status =
      view ? rocksdb::DB::OpenForReadOnly(options, view->folder(), rocks_families(), &families, &db)
           : rocksdb::DB::Open(options, path, rocks_families(), &families, &db);
  if (!status.ok()) {
    const Error error = open_error(path, status);
    return view ? view->in_folder(error) : error;
  }
  std::unique_ptr<rocksdb::DB> owned{db};
  return std::make_shared<RocksStore>(path, std::move(view), std::move(owned), std::move(families),
                                      background_error);
}

}  // namespace vigie::storage
