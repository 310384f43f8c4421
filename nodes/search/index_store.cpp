#include "nodes/search/index_store.hpp"

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>

#include <utility>

#include "actors/core/kpi/timeline.hpp"
#include "actors/core/room/canonical.hpp"
#include "nodes/search/index_keys.hpp"
#include "nodes/search/row_scan.hpp"
#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {

template <class F, room::Is<IndexMark> T>
void fields(F&& f, T& x) {
  f(x.format, x.instance, x.generation, x.index, x.exam, x.records, x.erased);
}

/// With what decides whether it is erased.
struct StoredOutcome {
  kpi::Outcome outcome;
  LogIndex archived_at;
};
template <class F, room::Is<StoredOutcome> T>
void fields(F&& f, T& x) {
  f(x.outcome, x.archived_at);
}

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

/// The keys of all postings of `entry`.
std::vector<std::string> posting_keys(const search::Entry& entry) {
  const std::string position = index_key::position(entry.position());
  std::vector<std::string> keys;
  for (const search::Term& term : search::terms_of(entry)) {
    keys.push_back(index_key::postings(term) + position);
  }
  return keys;
}

Error undecodable(const std::string& what) { return {Errc::corrupt, what + " cannot be decoded"}; }

}  // namespace

Result<std::unique_ptr<IndexStore>> IndexStore::open(const std::filesystem::path& folder) {
  rocksdb::DB* db = nullptr;
  const auto status = rocksdb::DB::Open(index_options(), folder.string(), &db);
  if (!status.ok()) return to_error(status);
  return std::make_unique<IndexStore>(std::unique_ptr<rocksdb::DB>(db));
}

IndexStore::IndexStore(std::unique_ptr<rocksdb::DB> db) : db_(std::move(db)) {}

IndexStore::~IndexStore() {
  if (!compaction_.valid()) return;
  db_->DisableManualCompaction();
  compaction_.wait();
}

Result<std::optional<IndexMark>> IndexStore::mark() const {
  std::string bytes;
  const auto status = db_->Get({}, index_key::mark, &bytes);
  if (status.IsNotFound()) return std::optional<IndexMark>{};
  if (!status.ok()) return to_error(status);
  IndexMark mark;
  if (!room::from_canonical(bytes, mark)) return undecodable("the mark");
  return std::optional{mark};
}

Result<std::optional<search::Entry>> IndexStore::entry(ExamId exam) const {
  std::string bytes;
  if (const auto changed = entries_.find(exam); changed != entries_.end()) {
    bytes = changed->second;
  } else if (const auto status = db_->Get({}, index_key::entry(exam), &bytes);
             !status.ok() && !status.IsNotFound()) {
    return to_error(status);
  }
  if (bytes.empty()) return std::optional<search::Entry>{};
  auto found = search::decode_entry(bytes);
  if (!found) return undecodable("an entry");
  return found;
}

Result<void> IndexStore::put(const search::Entry& added,
                             const std::optional<kpi::Outcome>& outcome) {
  const auto earlier = entry(added.exam.id);
  if (!earlier) return earlier.error();
  if (*earlier) {
    if (auto removed = remove(**earlier); !removed) return removed;
  }
  if (kpi::first_of(added.exam, EventKind::exam_reopened)) {  // its earlier record may be erased
    pending_.erase(index_key::erased(added.exam.request.establishment) +
                   index_key::position(added.position()));
  }
  entries_[added.exam.id] = search::encode(added);
  for (std::string& key : posting_keys(added)) pending_.put(std::move(key), {});
  if (outcome) {
    pending_.put(index_key::outcome(added.position()),
                 room::canonical_bytes(StoredOutcome{*outcome, added.archived_at}));
  }
  return set_row(added.position(), search::encode_row(added));
}

Result<void> IndexStore::remove(const search::Entry& removed) {
  entries_[removed.exam.id].clear();
  pending_.erase(index_key::outcome(removed.position()));
  for (const std::string& key : posting_keys(removed)) pending_.erase(key);
  return set_row(removed.position(), {});
}

Result<void> IndexStore::set_row(const search::Position& at, std::string_view row) {
  const auto [changed, is_first] = blocks_.try_emplace(index_key::block(index_key::place_of(at)));
  std::string& block = changed->second;
  if (is_first) {
    const auto status = db_->Get({}, changed->first, &block);
    if (!status.ok() && !status.IsNotFound()) return to_error(status);
  }
  std::size_t start = 0, replaced = 0;
  for (std::string_view rest = block; !rest.empty(); start = block.size() - rest.size()) {
    search::Row other;
    if (!search::take_row(rest, other)) return undecodable("a block of rows");
    if (other.exam == at.exam) replaced = block.size() - rest.size() - start;
    if (other.exam <= at.exam) break;
  }
  block.replace(start, replaced, row);
  return {};
}

void IndexStore::put_order(std::string_view number, const search::Position& at,
                           EstablishmentId hospital) {
  pending_.put(index_key::orders(number) + index_key::position(at),
               room::canonical_bytes(hospital));
}

void IndexStore::put_erased(const search::Position& at, EstablishmentId hospital) {
  pending_.put(index_key::erased(hospital) + index_key::position(at), {});
}

Result<void> IndexStore::commit(const IndexMark& mark) {
  const auto set = [this](std::string key, std::string& value) {
    value.empty() ? pending_.erase(std::move(key)) : pending_.put(std::move(key), std::move(value));
  };
  for (auto& [exam, bytes] : std::exchange(entries_, {})) set(index_key::entry(exam), bytes);
  for (auto& [key, block] : std::exchange(blocks_, {})) set(key, block);
  pending_.put(std::string(index_key::mark), room::canonical_bytes(mark));
  return pending_.write_to(*db_);
}

Result<void> IndexStore::scan(const search::Selection& selection,
                              const std::function<bool(const search::Row&)>& visit) const {
  return scan_rows(*db_, selection, visit);
}

Result<void> IndexStore::scan_outcomes(
    FedTime from, search::Position below,
    const std::function<bool(const kpi::Outcome&, LogIndex)>& visit) const {
  rocksdb::ReadOptions options;
  options.fill_cache = false;
  const std::unique_ptr<rocksdb::Iterator> it(db_->NewIterator(options));
  // A position followed by a zero byte sorts right after that position.
  it->Seek(index_key::outcome(below) + '\0');
  for (; it->Valid() && it->key().starts_with(index_key::outcomes); it->Next()) {
    StoredOutcome stored;
    if (!room::from_canonical(it->value().ToStringView(), stored)) return undecodable("an outcome");
    if (stored.outcome.received_at < from || !visit(stored.outcome, stored.archived_at)) break;
  }
  return to_result(it->status());
}

Result<void> IndexStore::scan_erased(
    EstablishmentId hospital, FedTime from, FedTime until,
    const std::function<void(const search::Position&)>& visit) const {
  const std::string prefix = index_key::erased(hospital);
  const std::unique_ptr<rocksdb::Iterator> it(db_->NewIterator({}));
  it->Seek(prefix + index_key::position({until, {}}));
  for (; it->Valid() && it->key().starts_with(prefix); it->Next()) {
    const search::Position at = index_key::position_in(it->key().ToStringView());
    if (at.received_at < from) break;
    visit(at);
  }
  return to_result(it->status());
}

Result<void> IndexStore::find_order(
    std::string_view number, const std::function<bool(ExamId, EstablishmentId)>& visit) const {
  const std::string prefix = index_key::orders(number);
  const std::unique_ptr<rocksdb::Iterator> it(db_->NewIterator({}));
  for (it->Seek(prefix); it->Valid() && it->key().starts_with(prefix); it->Next()) {
    EstablishmentId hospital;
    if (!room::from_canonical(it->value().ToStringView(), hospital)) return undecodable("an order");
    if (!visit(index_key::position_in(it->key().ToStringView()).exam, hospital)) break;
  }
  return to_result(it->status());
}

Result<void> IndexStore::scan_entries(
    ExamId first, const std::function<bool(const search::Entry&)>& visit) const {
  rocksdb::ReadOptions options;
  options.fill_cache = false;
  const std::unique_ptr<rocksdb::Iterator> it(db_->NewIterator(options));
  it->Seek(index_key::entry(first));
  for (; it->Valid() && it->key().starts_with(index_key::entries); it->Next()) {
    const auto found = search::decode_entry(it->value().ToStringView());
    if (!found) return undecodable("an entry");
    if (!visit(*found)) break;
  }
  return to_result(it->status());
}

void IndexStore::begin_compaction() {
  compaction_ = std::async(std::launch::async, [db = db_.get()] {
    rocksdb::CompactRangeOptions options;
    options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
    return to_result(db->CompactRange(options, nullptr, nullptr));
  });
}

std::optional<Result<void>> IndexStore::finish_compaction() {
  if (compaction_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return {};
  return compaction_.get();
}

Result<void> IndexStore::flush() { return to_result(db_->Flush({})); }

}  // namespace vigie::storage
