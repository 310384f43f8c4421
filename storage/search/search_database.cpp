#include "storage/search/search_database.hpp"

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <tuple>

#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {
namespace {

/// RocksDB's log quotes keys, which hold patients' names.
class DiscardedLog final : public rocksdb::Logger {
 public:
  using rocksdb::Logger::Logv;
  void Logv(const char*, va_list) override {}
};

rocksdb::Options index_options() {
  constexpr std::size_t mebibyte = 1024 * 1024;
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = rocksdb::NewLRUCache(4 * mebibyte, 0);
  rocksdb::Options options;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  options.create_if_missing = true;
  options.compression = rocksdb::kLZ4Compression;
  options.write_buffer_size = 4 * mebibyte;
  options.arena_block_size = 64 * 1024;
  options.target_file_size_base = 16 * mebibyte;
  options.max_bytes_for_level_base = 16 * mebibyte;
  options.max_open_files = 64;
  options.allow_fallocate = false;
  // The memtable starts each search from the last key of the same kind. It needs a single writer.
  options.allow_concurrent_memtable_write = false;
  options.memtable_insert_with_hint_prefix_extractor.reset(rocksdb::NewCappedPrefixTransform(1));
  options.bytes_per_sync = mebibyte;  // so that the journal's syncs do not wait behind a whole file
  options.max_bgerror_resume_count = 0;
  options.stats_dump_period_sec = options.stats_persist_period_sec = 0;
  options.info_log = std::make_shared<DiscardedLog>();
  // The manifest holds each file's first and last key. A new one at each change forgets old files.
  options.max_manifest_file_size = 1;
  // The thread pools are shared. The index compacts on one thread, which leaves one to the journal.
  options.max_background_jobs = 2;
  options.env->IncBackgroundThreadsIfNeeded(2, rocksdb::Env::Priority::LOW);
  return options;
}

/// Sorts as the key's first eight bytes do, which decides most comparisons.
std::uint64_t sort_prefix(std::string_view key) {
  std::uint64_t prefix = 0;
  for (std::size_t i = 0; i < sizeof prefix; ++i) {
    prefix = prefix << 8 | (i < key.size() ? static_cast<std::uint8_t>(key[i]) : 0);
  }
  return prefix;
}

}  // namespace

SearchDatabase::Cursor::Cursor(const SearchDatabase& database) {
  rocksdb::ReadOptions options;
  options.fill_cache = false;  // a scan would evict the blocks that get() needs
  iterator_.reset(database.db_->NewIterator(options));
}

SearchDatabase::Cursor::~Cursor() = default;
void SearchDatabase::Cursor::seek(std::string_view target) { iterator_->Seek(target); }
void SearchDatabase::Cursor::next() { iterator_->Next(); }
std::string_view SearchDatabase::Cursor::key() const {
  return iterator_->Valid() ? iterator_->key().ToStringView() : std::string_view{};
}
std::string_view SearchDatabase::Cursor::value() const { return iterator_->value().ToStringView(); }
Result<void> SearchDatabase::Cursor::status() const { return to_result(iterator_->status()); }

Result<std::unique_ptr<SearchDatabase>> SearchDatabase::open(const std::filesystem::path& folder) {
  rocksdb::DB* db = nullptr;
  const auto status = rocksdb::DB::Open(index_options(), folder.string(), &db);
  if (!status.ok()) return to_error(status);
  return std::make_unique<SearchDatabase>(std::unique_ptr<rocksdb::DB>(db));
}

SearchDatabase::SearchDatabase(std::unique_ptr<rocksdb::DB> db) : db_(std::move(db)) {}

SearchDatabase::~SearchDatabase() {
  if (!compaction_.valid()) return;
  db_->DisableManualCompaction();
  compaction_.wait();
}

Result<std::string> SearchDatabase::get(std::string_view key) const {
  std::string value;
  const auto status = db_->Get({}, key, &value);
  if (!status.ok() && !status.IsNotFound()) return to_error(status);
  return value;
}

// The changes are sorted first: the memtable inserts ascending keys at a fraction of the cost of
// scattered ones.
Result<void> SearchDatabase::commit() {
  std::vector<std::tuple<std::uint64_t, std::string_view, std::size_t>> order;
  order.reserve(changes_.size());
  for (const Change& change : changes_) {
    order.emplace_back(sort_prefix(change.key), change.key, order.size());
  }
  std::sort(order.begin(), order.end());
  rocksdb::WriteBatch batch;
  for (const auto& [prefix, key, position] : order) {
    const std::optional<std::string>& value = changes_[position].value;
    value ? batch.Put(key, *value) : batch.Delete(key);
  }
  changes_.clear();
  rocksdb::WriteOptions options;
  options.disableWAL = true;
  return to_result(db_->Write(options, &batch));
}

void SearchDatabase::begin_compaction() {
  compaction_ = std::async(std::launch::async, [db = db_.get()] {
    rocksdb::CompactRangeOptions options;
    options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
    return to_result(db->CompactRange(options, nullptr, nullptr));
  });
}

std::optional<Result<void>> SearchDatabase::finish_compaction() {
  if (compaction_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return {};
  return compaction_.get();
}

Result<void> SearchDatabase::flush() { return to_result(db_->Flush({})); }

}  // namespace vigie::storage
