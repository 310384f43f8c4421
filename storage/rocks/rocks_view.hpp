// A data folder as it was at one moment, for whoever only reads: its node may write there
// meanwhile, and RocksDB's own way of reading beside a writer takes what comes between for damage.
//
// The view is a private folder of links to files that are held open, so that none goes away while
// it is read; of the few that grow (the write-ahead log, the list of files) it has copies in
// memory. Nothing is written to the data folder, and nothing of it to another disk.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/base/result.hpp"

namespace vigie::storage {

class RocksView {
 public:
  /// @errors Errc::busy: the folder changed each time that it was looked at; try again.
  /// Errc::io_error: names the file.
  static Result<std::unique_ptr<RocksView>> take(const std::string& path);
  ~RocksView();
  RocksView(const RocksView&) = delete;
  RocksView& operator=(const RocksView&) = delete;

  /// What RocksDB is to open, for reading.
  const std::string& folder() const { return folder_; }
  /// `error` with the data folder's own name in the place of the view's.
  Error in_folder(Error error) const;

 private:
  explicit RocksView(std::string path) : path_(std::move(path)) {}

  std::string path_;
  std::string folder_;
  std::vector<int> files_;
};

}  // namespace vigie::storage
