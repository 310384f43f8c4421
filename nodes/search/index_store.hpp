// The search index's own RocksDB database. It has no write-ahead log: each commit() includes the
// mark, so a crash leaves an earlier consistent state, and the archive supplies the rest.
#pragma once

#include <filesystem>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>

#include "actors/core/search/index.hpp"
#include "messages/types/result.hpp"
#include "storage/search/pending_writes.hpp"

namespace rocksdb {
class DB;
}  // namespace rocksdb

namespace vigie::storage {

/// Change it whenever keys, entries or terms change: every node then rebuilds its index.
inline constexpr std::uint32_t index_format = 3;

/// Which archive the index is of, and how far it has followed it.
struct IndexMark {
  std::uint32_t format = index_format;
  InstanceId instance;
  Generation generation;
  LogIndex index;  ///< the next record is at or after (index, exam)
  ExamId exam;
  std::uint64_t records = 0;
  LogIndex erased;  ///< Forgotten::changed of the last erasure that has left the files
};

class IndexStore {
 public:
  /// Creates the folder if it is missing.
  static Result<std::unique_ptr<IndexStore>> open(const std::filesystem::path& folder);
  explicit IndexStore(std::unique_ptr<rocksdb::DB> db);
  ~IndexStore();

  /// Nothing: the database is new.
  Result<std::optional<IndexMark>> mark() const;

  // These changes take effect with the next commit().
  /// Replaces the exam's earlier entry, if there is one.
  Result<void> put(const search::Entry& entry, const std::optional<kpi::Outcome>& outcome);
  Result<void> remove(const search::Entry& entry);
  void put_order(std::string_view number, const search::Position& at, EstablishmentId hospital);
  void put_erased(const search::Position& at, EstablishmentId hospital);
  Result<void> commit(const IndexMark& mark);

  // As in search::Index, but these know nothing of erasures.
  Result<void> scan(const search::Selection& selection,
                    const std::function<bool(const search::Row&)>& visit) const;
  Result<std::optional<search::Entry>> entry(ExamId exam) const;
  /// @param visit Also gets the index of the exam's archive record.
  Result<void> scan_outcomes(FedTime from, search::Position below,
                             const std::function<bool(const kpi::Outcome&, LogIndex)>& visit) const;
  Result<void> find_order(std::string_view number,
                          const std::function<bool(ExamId, EstablishmentId)>& visit) const;
  /// Those of put_erased().
  Result<void> scan_erased(EstablishmentId hospital, FedTime from, FedTime until,
                           const std::function<void(const search::Position&)>& visit) const;
  /// All entries, by descending exam id, from `first` on.
  Result<void> scan_entries(ExamId first,
                            const std::function<bool(const search::Entry&)>& visit) const;

  /// Starts to rewrite every file without what was removed, on RocksDB's threads.
  void begin_compaction();
  /// Nothing while the compaction runs; then its outcome, once.
  std::optional<Result<void>> finish_compaction();
  /// Writes what was committed to the disk, and starts a manifest that names only today's files.
  Result<void> flush();

 private:
  /// Replaces the row at `at` in its block. @param row Empty: removes it.
  Result<void> set_row(const search::Position& at, std::string_view row);

  std::unique_ptr<rocksdb::DB> db_;
  PendingWrites pending_;
  std::map<ExamId, std::string> entries_;      ///< changed since the last commit(); empty: removed
  std::map<std::string, std::string> blocks_;  ///< changed since the last commit(), by key
  std::future<Result<void>> compaction_;
};

}  // namespace vigie::storage
