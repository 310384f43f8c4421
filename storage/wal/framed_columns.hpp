// The columns `node` and `log` of a journal in a folder, kept in frames: one for each write, with
// its changes (ops/docs/format-journal.md). The node's values are few and small: all are in memory,
// and each new file begins with them. Of the log only the places of its batches are, so that old
// files are needed for batches alone, and go with them.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "storage/journal/store.hpp"
#include "storage/wal/frame_files.hpp"

namespace vigie::storage {

/// One thread. What it answers is as Store says.
class FramedColumns {
 public:
  static bool has(Column column) { return column == Column::node || column == Column::log; }

  /// @param disk,folder,mode As for FrameFiles.
  FramedColumns(rocksdb::Env* disk, std::string folder, OpenMode mode, FrameFileSizes sizes = {});
  /// To be called once, before anything else. @errors Errc::corrupt: names file and byte.
  Result<void> recover();
  /// There is no frame yet, not even an empty one.
  bool is_new() const { return is_new_; }

  /// Of `changes`, those of the two columns.
  Result<void> write(const std::vector<Change>& changes);
  /// As Store::rewrite_log().
  Result<void> rewrite(const std::vector<Change>& changes);
  Result<void> scan(Column column, std::string_view key, From from,
                    const Store::Visit& visit) const;
  Result<std::optional<std::string>> get(Column column, std::string_view key) const;
  void reclaim(Column column, std::string_view end);
  Result<bool> verify_part(std::uint32_t& part) const { return files_.verify_part(part); }
  Result<void> verify() const { return files_.verify(); }

 private:
  struct Batch {
    LogIndex first;
    FramePlace place;
  };
  using Batches = std::deque<Batch>;

  Result<void> take(std::string_view content, FramePlace at);
  void put_batch(LogIndex first, FramePlace place);
  Batches::const_iterator batch_from(LogIndex first) const;

  FrameFiles files_;
  std::map<std::string, std::string, std::less<>> values_;  ///< of the node
  Batches batches_;                                         ///< by their first index
  std::string frame_;                                       ///< kept for its memory
  bool is_new_ = true;
};

}  // namespace vigie::storage
