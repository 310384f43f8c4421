// The RocksDB database under the search index: ordered keys and values, whose meaning only
// nodes/search knows. It has no write-ahead log, so a crash leaves the state of an earlier commit.
// A replaced value is in no file after a compaction and a flush(). A key may stay in the manifest,
// so it must hold no patient data.
#pragma once

#include <filesystem>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "messages/types/base/result.hpp"

namespace rocksdb {
class DB;
class Iterator;
}  // namespace rocksdb

namespace vigie::storage {

class SearchDatabase {
 public:
  /// Visits the committed keys in order.
  class Cursor {
   public:
    explicit Cursor(const SearchDatabase& database);
    ~Cursor();

    /// Moves to the first key that is not less than `target`.
    void seek(std::string_view target);
    void next();
    /// Moves to the last key that is not greater than `target`.
    void seek_back(std::string_view target);
    void previous();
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

  /// With the changes that await commit(); empty if the key is absent.
  Result<std::string> get(const std::string& key) const;

  /// The whole value, to be changed in place before commit().
  Result<std::string*> edit(const std::string& key);
  /// An empty value erases the key.
  void put(const std::string& key, std::string value) { changes_[key] = {std::move(value), true}; }
  /// What the caller appends to this is appended to the key's value, which is not read for that.
  std::string& tail(const std::string& key) { return changes_[key].bytes; }
  /// Applies all of those changes or none. Cost: one write for each key, however often it changed.
  Result<void> commit();

  /// Starts to rewrite every file without the replaced values, on RocksDB's threads.
  void begin_compaction();
  /// Nothing while the compaction runs; then its outcome, once.
  std::optional<Result<void>> finish_compaction();
  /// Writes what was committed to the disk.
  Result<void> flush();

 private:
  struct Change {
    std::string bytes;
    bool is_whole = false;  ///< else they follow the stored value
  };

  std::unique_ptr<rocksdb::DB> db_;
  std::unordered_map<std::string, Change> changes_;
  std::future<Result<void>> compaction_;
};

}  // namespace vigie::storage
