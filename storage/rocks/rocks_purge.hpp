// Removes overwritten and deleted values from RocksDB's files. They stay in its write-ahead log
// until every column family is flushed, and in table files until those are compacted. Internal to
// storage/rocks.
#pragma once

#include <rocksdb/db.h>

#include <atomic>
#include <future>
#include <string>
#include <vector>

#include "messages/types/base/result.hpp"

namespace vigie::storage {

class RocksPurge {
 public:
  /// Starts on a thread of its own. `db` must outlive it.
  RocksPurge(rocksdb::DB& db, std::vector<rocksdb::ColumnFamilyHandle*> families,
             std::string folder);
  /// Cancels the compaction.
  ~RocksPurge();
  RocksPurge(const RocksPurge&) = delete;
  RocksPurge& operator=(const RocksPurge&) = delete;

  /// True once every table file that existed at the start has left the folder. Does not wait.
  Result<bool> is_done() const;

 private:
  Result<void> run();
  Result<void> list_tables();
  bool is_any_live() const;

  rocksdb::DB& db_;
  std::vector<rocksdb::ColumnFamilyHandle*> families_;
  std::string folder_;
  std::vector<std::string> old_tables_;  ///< "/000012.sst"; belongs to the thread until it ends
  std::atomic<bool> is_cancelled_ = false;
  std::shared_future<Result<void>> outcome_;
};

}  // namespace vigie::storage
