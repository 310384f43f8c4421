#include "storage/search/pending_writes.hpp"

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <tuple>
#include <vector>

#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {
namespace {

/// Sorts as the key's first eight bytes do, which decides most comparisons.
std::uint64_t sort_prefix(std::string_view key) {
  std::uint64_t prefix = 0;
  for (std::size_t i = 0; i < sizeof prefix; ++i) {
    prefix = prefix << 8 | (i < key.size() ? static_cast<std::uint8_t>(key[i]) : 0);
  }
  return prefix;
}

}  // namespace

Result<void> PendingWrites::write_to(rocksdb::DB& db) {
  std::vector<std::tuple<std::uint64_t, std::string_view, std::size_t>> order;
  order.reserve(changes_.size());
  for (const Change& change : changes_) {
    order.emplace_back(sort_prefix(change.key), change.key, order.size());
  }
  std::sort(order.begin(), order.end());
  rocksdb::WriteBatch batch;
  for (const auto& [prefix, key, position] : order) {
    const std::optional<std::string>& value = changes_[position].value;
    value ? batch.Put(key, *value) : batch.Delete(key);
  }
  changes_.clear();
  rocksdb::WriteOptions options;
  options.disableWAL = true;
  return to_result(db.Write(options, &batch));
}

}  // namespace vigie::storage
