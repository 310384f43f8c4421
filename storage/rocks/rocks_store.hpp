// A journal's columns in RocksDB: all four in a folder of format 1, snapshot and archive since
// (folder_store.hpp). Internal to storage/rocks.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <array>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "storage/journal/store.hpp"
#include "storage/rocks/background_error.hpp"
#include "storage/rocks/rocks_purge.hpp"
#include "storage/rocks/rocks_view.hpp"
#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {

class RocksStore final : public Store {
 public:
  /// @errors as open_rocks().
  static Result<std::shared_ptr<RocksStore>> open(const std::string& path, OpenMode mode,
                                                  rocksdb::Env* disk);

  /// @param view What `db` reads, where it only reads.
  RocksStore(std::string path, std::unique_ptr<RocksView> view, std::unique_ptr<rocksdb::DB> db,
             std::vector<rocksdb::ColumnFamilyHandle*> families,
             std::shared_ptr<const BackgroundError> background_error)
      : path_(std::move(path)),
        view_(std::move(view)),
        db_(std::move(db)),
        families_(std::move(families)),
        background_error_(std::move(background_error)) {}
  ~RocksStore() override {
    await_reclaim();
    purge_.reset();
    for (auto* family : families_) db_->DestroyColumnFamilyHandle(family).PermitUncheckedError();
    db_->Close().PermitUncheckedError();  // all that was promised is synced already
  }
  RocksStore(const RocksStore&) = delete;
  RocksStore& operator=(const RocksStore&) = delete;

  Result<void> write(std::vector<Change> changes) override;
  Result<void> write_later(std::vector<Change> changes) override;
  Result<void> settle(Column column) override;
  Result<bool> settles(Column column, bool begins) override;
  Result<void> scan(Column column, std::string_view name, From from,
                    const Visit& visit) const override;
  Result<std::optional<std::string>> get(Column column, std::string_view name) const override;
  void reclaim(Column column, std::string_view end) override;
  Result<bool> purges(bool begins) override;
  Result<void> verify() const override { return result_of(db_->VerifyChecksum()); }
  Usage usage() const override;

  /// Where its files are to be found: in a view of the folder, where it only reads.
  const std::string& folder() const { return view_ ? view_->folder() : path_; }
  /// `error` as it is to be told: with the folder's own name.
  Error named(Error error) const { return view_ ? view_->in_folder(std::move(error)) : error; }

 private:
  rocksdb::ColumnFamilyHandle* family(Column column) const {
    return families_[static_cast<std::size_t>(column) + 1];
  }

  /// Of what was read.
  Result<void> result_of(const rocksdb::Status& status) const {
    return status.ok() ? Result<void>{} : Result<void>{named(to_error(status))};
  }

  void await_reclaim() const {
    if (reclaim_.valid()) reclaim_.wait();
  }

  /// Any thread; does not wait. @return false: RocksDB has stopped writes, and did not begin.
  Result<bool> begin_flush(Column column);
  Result<void> apply(const std::vector<Change>& changes, const rocksdb::WriteOptions& options);

  std::string path_;
  std::unique_ptr<RocksView> view_;  ///< outlives what reads it
  std::unique_ptr<rocksdb::DB> db_;
  std::vector<rocksdb::ColumnFamilyHandle*> families_;
  std::shared_ptr<const BackgroundError> background_error_;
  std::array<bool, column_count> is_flush_due_{};  ///< settles() has yet to begin it
  rocksdb::WriteBatch batch_;                      ///< kept for its memory
  std::future<void> reclaim_;
  std::unique_ptr<RocksPurge> purge_;
};

}  // namespace vigie::storage
