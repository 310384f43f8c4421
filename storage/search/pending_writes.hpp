// The changes of one commit to the search index. They reach RocksDB sorted by key: its memtable
// inserts ascending keys at a fraction of the cost of scattered ones.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/result.hpp"

namespace rocksdb {
class DB;
}  // namespace rocksdb

namespace vigie::storage {

class PendingWrites {
 public:
  void put(std::string key, std::string value) {
    changes_.push_back({std::move(key), std::move(value)});
  }
  void erase(std::string key) { changes_.push_back({std::move(key), std::nullopt}); }

  /// Writes all changes or none, without a write-ahead log, and forgets them. The last change of a
  /// key counts.
  Result<void> write_to(rocksdb::DB& db);

 private:
  struct Change {
    std::string key;
    std::optional<std::string> value;  ///< nothing: the key is erased
  };
  std::vector<Change> changes_;
};

}  // namespace vigie::storage
