#include "storage/search/search_database.hpp"

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/merge_operator.h>
#include <rocksdb/table.h>
#include <rocksdb/write_batch.h>

#include <chrono>
#include <deque>
#include <map>

#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {
namespace {

/// RocksDB's log may quote stored data, and no erasure would reach it.
class DiscardedLog final : public rocksdb::Logger {
 public:
  using rocksdb::Logger::Logv;
  void Logv(const char*, va_list) override {}
};

class Concatenation final : public rocksdb::MergeOperator {
 public:
  const char* Name() const override { return "vigie.concatenation"; }
  bool FullMergeV2(const MergeOperationInput& in, MergeOperationOutput* out) const override {
    out->new_value = in.existing_value ? in.existing_value->ToStringView() : "";
    for (const rocksdb::Slice& part : in.operand_list) out->new_value += part.ToStringView();
    return true;
  }
  bool PartialMergeMulti(const rocksdb::Slice&, const std::deque<rocksdb::Slice>& parts,
                         std::string* joined, rocksdb::Logger*) const override {
    joined->clear();
    for (const rocksdb::Slice& part : parts) *joined += part.ToStringView();
    return true;
  }
};

rocksdb::Options index_options() {
  constexpr std::size_t mebibyte = 1024 * 1024;
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = rocksdb::NewLRUCache(4 * mebibyte, 0);
  table.block_size = 16 * 1024;
  table.format_version = 5;  // the newest that Debian 12's RocksDB reads
  rocksdb::Options options;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  options.create_if_missing = true;
  options.compression = rocksdb::kNoCompression;  // a total or a sort reads every row
  options.write_buffer_size = 4 * mebibyte;
  options.arena_block_size = 64 * 1024;
  options.target_file_size_base = 16 * mebibyte;
  options.max_bytes_for_level_base = 16 * mebibyte;
  options.max_open_files = 64;
  options.table_cache_numshardbits = 0;  // small shards would evict open files long before that
  options.allow_fallocate = false;
  options.merge_operator = std::make_shared<Concatenation>();
  options.bytes_per_sync = mebibyte;  // so that the journal's syncs do not wait behind a whole file
  options.max_bgerror_resume_count = 0;
  options.stats_dump_period_sec = options.stats_persist_period_sec = 0;
  options.info_log = std::make_shared<DiscardedLog>();
  options.max_manifest_file_size = mebibyte;
  // The thread pools are shared. The index compacts on one thread, which leaves two to the journal.
  options.max_background_jobs = 2;
  options.env->IncBackgroundThreadsIfNeeded(3, rocksdb::Env::Priority::LOW);
  return options;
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
void SearchDatabase::Cursor::seek_back(std::string_view target) { iterator_->SeekForPrev(target); }
void SearchDatabase::Cursor::previous() { iterator_->Prev(); }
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

Result<std::string> SearchDatabase::get(const std::string& key) const {
  const auto changed = changes_.find(key);
  if (changed != changes_.end() && changed->second.is_whole) return changed->second.bytes;
  std::string value;
  const auto status = db_->Get({}, key, &value);
  if (!status.ok() && !status.IsNotFound()) return to_error(status);
  if (changed != changes_.end()) value += changed->second.bytes;
  return value;
}

Result<std::string*> SearchDatabase::edit(const std::string& key) {
  Change& change = changes_[key];
  if (change.is_whole) return &change.bytes;
  auto value = get(key);
  if (!value) return value.error();
  change = {std::move(*value), true};
  return &change.bytes;
}

Result<void> SearchDatabase::commit() {
  std::map<std::string_view, const Change*> sorted;  // the memtable inserts ascending keys faster
  for (const auto& [key, change] : changes_) sorted.emplace(key, &change);
  rocksdb::WriteBatch batch;
  for (const auto& [key, change] : sorted) {
    if (!change->is_whole) {
      batch.Merge(key, change->bytes);
    } else if (change->bytes.empty()) {
      batch.Delete(key);
    } else {
      batch.Put(key, change->bytes);
    }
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
