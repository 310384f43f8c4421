#include "storage/rocks/rocks_purge.hpp"

#include <rocksdb/env.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {

RocksPurge::RocksPurge(rocksdb::DB& db, std::vector<rocksdb::ColumnFamilyHandle*> families,
                       std::string folder)
    : db_(db), families_(std::move(families)), folder_(std::move(folder)) {
  outcome_ = std::async(std::launch::async, [this] { return run(); });
}

RocksPurge::~RocksPurge() {
  is_cancelled_ = true;
  outcome_.wait();
}

Result<void> RocksPurge::run() {
  auto status = db_.Flush(rocksdb::FlushOptions{}, families_);
  if (!status.ok()) return to_error(status);
  if (auto listed = list_tables(); !listed) return listed;
  rocksdb::CompactRangeOptions options;
  options.exclusive_manual_compaction = false;
  options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
  options.canceled = &is_cancelled_;
  // A compaction may only move a file to the last level; the next one then rewrites it.
  constexpr int rounds_max = 3;
  for (int round = 0; round < rounds_max; ++round) {
    for (auto* family : families_) {
      status = db_.CompactRange(options, family, nullptr, nullptr);
      if (!status.ok()) return to_error(status);
    }
    if (!is_any_live()) return {};
  }
  return Error{Errc::io_error, folder_ + ": compaction left an old table file in use"};
}

Result<void> RocksPurge::list_tables() {
  std::vector<std::string> names;
  if (auto s = db_.GetEnv()->GetChildren(folder_, &names); !s.ok()) return to_error(s);
  for (const std::string& name : names) {
    if (name.ends_with(".sst")) old_tables_.push_back("/" + name);
  }
  return {};
}

bool RocksPurge::is_any_live() const {
  std::vector<rocksdb::LiveFileMetaData> live;
  db_.GetLiveFilesMetaData(&live);
  return std::ranges::any_of(live, [&](const rocksdb::LiveFileMetaData& file) {
    return std::ranges::contains(old_tables_, file.name);
  });
}

/// RocksDB deletes a replaced file only when the last iterator over it has ended.
Result<bool> RocksPurge::is_done() const {
  if (outcome_.wait_for(std::chrono::seconds{0}) != std::future_status::ready) return false;
  if (const Result<void>& outcome = outcome_.get(); !outcome) return outcome.error();
  rocksdb::Env& disk = *db_.GetEnv();
  const auto exists = [&](const std::string& name) { return disk.FileExists(folder_ + name).ok(); };
  if (std::ranges::any_of(old_tables_, exists)) return false;
  std::unique_ptr<rocksdb::Directory> names;
  auto status = disk.NewDirectory(folder_, &names);
  if (status.ok()) status = names->Fsync();
  if (!status.ok()) return to_error(status);
  return true;
}

}  // namespace vigie::storage
