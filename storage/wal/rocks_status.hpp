// What RocksDB's calls answer, in the journal's words. Internal to storage/rocks.
#pragma once

#include <rocksdb/status.h>

#include <string>

#include "messages/types/base/result.hpp"

namespace vigie::storage {

inline Error to_error(const rocksdb::Status& status) {
  const std::string text = status.ToString();
  if (status.IsNoSpace()) return {Errc::disk_full, text};
  if (status.IsCorruption()) return {Errc::corrupt, text};
  return {Errc::io_error, text};
}

inline Result<void> to_result(const rocksdb::Status& status) {
  return status.ok() ? Result<void>{} : Result<void>{to_error(status)};
}

}  // namespace vigie::storage
