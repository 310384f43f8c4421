// The RocksDB database under the search index: ordered keys and values, whose meaning only
// nodes/search knows. It has no write-ahead log, so a crash leaves the state of an earlier commit.
// Keys may hold patients' names: an erased key is in no file after a compaction and a flush().
#pragma once

#include <filesystem>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/types/result.hpp"

namespace rocksdb {
class DB;
class Iterator;
}  // namespace rocksdb

namespace vigie::storage {

class SearchDatabase {
 public:
  /// Visits the committed keys in ascending order.
  class Cursor {
   public:
    explicit Cursor(const SearchDatabase& database);
    ~Cursor();

    /// Moves to the first key that is not less than `target`.
    void seek(std::string_view target);
    void next();
    /// Empty before the first seek(), after the last key and after a failure.
    std::string_view key() const;
    /// Valid until the cursor moves.
    std::string_view value() const;
    Result<void> status() const;

   private:
    std::unique_ptr<rocksdb::Iterator> iterator_;
  };

  /// Creates the folder if it is missing.
  static Result<std::unique_ptr<SearchDatabase>> open(const std::filesystem::path& folder);
  explicit SearchDatabase(std::unique_ptr<rocksdb::DB> db);
  ~SearchDatabase();

  /// The committed value; empty if the key is absent.
  Result<std::string> get(std::string_view key) const;

  void put(std::string key, std::string value) {
    changes_.push_back({std::move(key), std::move(value)});
  }
  void erase(std::string key) { changes_.push_back({std::move(key), std::nullopt}); }
  /// Applies all of those changes or none, and forgets them. The last change of a key counts.
  Result<void> commit();

  /// Starts to rewrite every file without the erased keys, on RocksDB's threads.
  void begin_compaction();
  /// Nothing while the compaction runs; then its outcome, once.
  std::optional<Result<void>> finish_compaction();
  /// Writes what was committed to the disk, and starts a manifest that names only current files.
  Result<void> flush();

 private:
  struct Change {
    std::string key;
    std::optional<std::string> value;  ///< nothing: the key is erased
  };

  std::unique_ptr<rocksdb::DB> db_;
  std::vector<Change> changes_;
  std::future<Result<void>> compaction_;
};

}  // namespace vigie::storage
