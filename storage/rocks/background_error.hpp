// Keeps the cause of a failed flush or compaction. RocksDB stops all writes after one, but its
// properties only count the failures. Internal to storage/rocks.
#pragma once

#include <rocksdb/listener.h>

#include <mutex>
#include <optional>

#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {

class BackgroundError final : public rocksdb::EventListener {
 public:
  void OnBackgroundError(rocksdb::BackgroundErrorReason, rocksdb::Status* status) override {
    const std::lock_guard lock(mutex_);
    if (!first_) first_ = to_error(*status);
  }
  /// Any thread.
  std::optional<Error> first() const {
    const std::lock_guard lock(mutex_);
    return first_;
  }

 private:
  mutable std::mutex mutex_;
  std::optional<Error> first_;
};

}  // namespace vigie::storage
