#include "storage/rocks/folder_store.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "messages/types/node/failpoint.hpp"
#include "storage/journal/bytes.hpp"
#include "storage/journal/node_record.hpp"
#include "storage/journal/record.hpp"
#include "storage/journal/stored_journal.hpp"
#include "storage/rocks/rocks_store.hpp"
#include "storage/wal/framed_columns.hpp"

namespace vigie::storage {
namespace {

constexpr std::size_t bytes_at_once = 1024 * 1024;

class FolderStore final : public Store {
 public:
  FolderStore(std::shared_ptr<RocksStore> rocks, std::unique_ptr<FramedColumns> framed)
      : rocks_(std::move(rocks)), framed_(std::move(framed)) {}

  Result<void> write(std::vector<Change> changes) override {
    failpoint(Failpoint::store_before_sync);
    auto written = write_both(std::move(changes));
    failpoint(Failpoint::store_after_sync);
    return written;
  }
  Result<void> write_later(std::vector<Change> changes) override {
    return rocks_->write_later(std::move(changes));
  }
  Result<void> settle(Column column) override { return rocks_->settle(column); }
  Result<bool> settles(Column column, bool begins) override {
    return rocks_->settles(column, begins);
  }

  Result<void> scan(Column column, std::string_view key, From from,
                    const Visit& visit) const override {
    if (!FramedColumns::has(column)) return rocks_->scan(column, key, from, visit);
    return named(framed_->scan(column, key, from, visit));
  }
  Result<std::optional<std::string>> get(Column column, std::string_view key) const override {
    if (!FramedColumns::has(column)) return rocks_->get(column, key);
    return named(framed_->get(column, key));
  }
  void reclaim(Column column, std::string_view end) override {
    if (!FramedColumns::has(column)) return rocks_->reclaim(column, end);
    framed_->reclaim(column, end);
  }
  Result<void> rewrite_log(std::vector<Change> changes) override {
    return framed_->rewrite(changes);
  }
  Result<bool> purges(bool begins) override { return rocks_->purges(begins); }
  Result<bool> verify_part(std::uint32_t& part) const override {
    return named(framed_->verify_part(part));
  }
  Result<void> verify() const override {
    if (auto framed = named(framed_->verify()); !framed) return framed;
    return rocks_->verify();
  }
  Usage usage() const override { return rocks_->usage(); }

 private:
  /// What a frame names is in RocksDB before it. What it makes needless there is erased after it,
  /// and may be back after a crash: the next start or the next snapshot erases it again.
  Result<void> write_both(std::vector<Change> changes) {
    const auto is_framed = [](const Change& change) { return FramedColumns::has(change.column); };
    if (std::ranges::none_of(changes, is_framed)) return rocks_->write(std::move(changes));
    std::vector<Change> before, after;
    for (Change& change : changes) {
      if (is_framed(change)) continue;
      auto& part = change.kind == Change::Kind::put ? before : after;
      part.push_back(std::move(change));
    }
    if (!before.empty()) {
      if (auto written = rocks_->write(std::move(before)); !written) return written;
    }
    if (auto written = framed_->write(changes); !written || after.empty()) return written;
    return rocks_->write_later(std::move(after));
  }

  template <class T>
  Result<T> named(Result<T> result) const {
    return result ? std::move(result) : Result<T>{rocks_->named(result.error())};
  }

  std::shared_ptr<RocksStore> rocks_;
  std::unique_ptr<FramedColumns> framed_;
};

/// 0: there is no journal yet.
Result<std::uint16_t> format_of(const RocksStore& rocks) {
  const auto identity = rocks.get(Column::node, key::identity);
  if (!identity) return identity.error();
  if (!*identity) return std::uint16_t{0};
  const auto content = unseal(key::identity, **identity);
  const auto format = content ? decode_format(*content) : Result<std::uint16_t>(content.error());
  return format ? format : at_place("identity", format.error());
}

/// The log from `first` on, and at the end the node's values.
Result<void> copy(const RocksStore& from, LogIndex first, FramedColumns& to) {
  std::vector<Change> changes;
  std::size_t bytes = 0;
  Result<void> outcome;
  for (const Column column : {Column::log, Column::node}) {
    const auto visit = [&](std::string_view key, std::string_view value) {
      changes.push_back(Change::put(column, std::string{key}, std::string{value}));
      bytes += value.size();
      if (bytes < bytes_at_once) return true;
      outcome = to.write(std::exchange(changes, {}));
      bytes = 0;
      return static_cast<bool>(outcome);
    };
    const std::string begin = column == Column::log ? key::batch(first) : std::string{};
    if (auto scanned = from.scan(column, begin, From::at_or_after, visit); !scanned) return scanned;
    if (!outcome) return outcome;
  }
  return to.write(changes);
}

/// Leaves an identity of today's format, and of the two columns nothing else. Not in the
/// write-ahead log alone, whose end may be lost without a word.
Result<void> leave_mark(RocksStore& rocks) {
  const std::string all_logs = key::batch(LogIndex{std::numeric_limits<std::uint64_t>::max()});
  std::string format;
  put_little(format, journal_format);
  std::vector<Change> changes;
  changes.push_back(Change::erase(Column::node, {}, "\xff"));
  changes.push_back(
      Change::put(Column::node, std::string{key::identity}, seal(key::identity, format)));
  changes.push_back(Change::erase(Column::log, {}, all_logs));
  if (auto written = rocks.write(std::move(changes)); !written) return written;
  for (const Column column : {Column::node, Column::log}) {
    if (auto settled = rocks.settle(column); !settled) return settled;
  }
  rocks.reclaim(Column::log, all_logs);
  return {};
}

/// Makes today's format of one before it, or of nothing. Whoever dies in it leaves what was there.
Result<void> upgrade(const std::shared_ptr<RocksStore>& rocks, const Identity& wanted,
                     rocksdb::Env* disk) {
  const auto found = open_journal(rocks, OpenMode::read, wanted);
  const bool is_new = !found && found.error().code == Errc::not_found;
  if (!found && !is_new) return found.error();
  if (is_new) {
    FramedColumns left(disk, rocks->folder(), OpenMode::read);
    if (auto read = left.recover(); !read) return read;
    const auto identity = left.get(Column::node, key::identity);
    if (!identity || *identity)
      return Error{Errc::corrupt, "there are log files, but the RocksDB database is empty"};
  }
  if (auto removed = FrameFiles::remove_all(disk, rocks->folder()); !removed) return removed;
  FramedColumns framed(disk, rocks->folder(), OpenMode::write);
  if (auto made = framed.recover(); !made) return made;
  const auto copied = found ? copy(*rocks, (*found)->first_index(), framed) : framed.write({});
  return copied ? leave_mark(*rocks) : copied;
}

}  // namespace

Result<std::shared_ptr<Store>> open_store(const std::string& path, OpenMode mode,
                                          const Identity& wanted, rocksdb::Env* disk) {
  auto rocks = RocksStore::open(path, mode, disk);
  if (!rocks) return rocks.error();
  const auto format = format_of(**rocks);
  if (!format) return format.error();
  if (*format < journal_format) {
    if (mode == OpenMode::read) return std::shared_ptr<Store>{std::move(*rocks)};
    if (auto moved = upgrade(*rocks, wanted, disk); !moved) return moved.error();
  }
  auto framed = std::make_unique<FramedColumns>(disk, (*rocks)->folder(), mode);
  if (auto recovered = framed->recover(); !recovered) return (*rocks)->named(recovered.error());
  if (framed->is_new()) return Error{Errc::corrupt, path + ": the log files are missing"};
  return std::shared_ptr<Store>{
      std::make_shared<FolderStore>(std::move(*rocks), std::move(framed))};
}

}  // namespace vigie::storage
