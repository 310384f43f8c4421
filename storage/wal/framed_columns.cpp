#include "storage/wal/framed_columns.hpp"

#include <algorithm>
#include <iterator>
#include <limits>

#include "storage/journal/bytes.hpp"
#include "storage/journal/node_record.hpp"

namespace vigie::storage {
namespace {

constexpr std::size_t retained_frame_bytes = 256 * 1024;  ///< of its memory, after a large one

enum class Kind : std::uint8_t { put_value, erase_values, put_batch, erase_batches };

Kind kind_of(const Change& change) {
  const bool is_put = change.kind == Change::Kind::put;
  if (change.column == Column::node) return is_put ? Kind::put_value : Kind::erase_values;
  return is_put ? Kind::put_batch : Kind::erase_batches;
}

void put_change(std::string& frame, Kind kind, std::string_view key, std::string_view value) {
  put_little(frame, static_cast<std::uint8_t>(kind));
  put_text(frame, key);
  put_little(frame, static_cast<std::uint32_t>(value.size()));
  frame += value;
}

}  // namespace

FramedColumns::FramedColumns(rocksdb::Env* disk, std::string folder, OpenMode mode,
                             FrameFileSizes sizes)
    : files_(disk, std::move(folder), mode, sizes) {}

Result<void> FramedColumns::recover() {
  return files_.recover([this](auto content, auto at) { return take(content, at); });
}

Result<void> FramedColumns::write(const std::vector<Change>& changes) {
  frame_.assign(FrameFiles::head_bytes, '\0');
  const auto put_changes = [&] {
    for (const Change& change : changes) {
      if (has(change.column)) put_change(frame_, kind_of(change), change.key, change.value_or_end);
    }
  };
  put_changes();
  if (files_.begins_file(frame_.size())) {
    frame_.resize(FrameFiles::head_bytes);
    for (const auto& [name, value] : values_) put_change(frame_, Kind::put_value, name, value);
    put_changes();
  }
  const auto written = files_.append(frame_);
  if (!written) return written.error();
  auto taken =
      take(std::string_view{frame_}.substr(FrameFiles::head_bytes, written->length), *written);
  if (frame_.capacity() > retained_frame_bytes) std::string{}.swap(frame_);
  return taken;
}

/// A crash may have left the last file without a frame, and only the last may be so: hence the
/// empty write.
Result<void> FramedColumns::rewrite(const std::vector<Change>& changes) {
  if (auto written = write({}); !written) return written;
  if (auto ended = files_.end_file(); !ended) return ended;
  if (auto written = write(changes); !written) return written;
  return files_.delete_earlier();
}

/// The changes of a frame, as written just now or found at a start.
Result<void> FramedColumns::take(std::string_view content, FramePlace at) {
  is_new_ = false;
  ByteReader reader{content};
  while (!reader.at_end()) {
    const auto kind = static_cast<Kind>(reader.little<std::uint8_t>());
    const std::string_view key = reader.text();
    const std::string_view value = reader.take(reader.little<std::uint32_t>());
    if (!reader.ok()) return Error{Errc::corrupt, "a frame's change is cut short"};
    const auto length = static_cast<std::uint32_t>(value.size());
    const auto offset = static_cast<std::uint32_t>(at.offset + (value.data() - content.data()));
    switch (kind) {
      case Kind::put_value:
        values_.insert_or_assign(std::string{key}, std::string{value});
        break;
      case Kind::erase_values:
        values_.erase(values_.lower_bound(key), values_.lower_bound(value));
        break;
      case Kind::put_batch:
        put_batch(decode_batch_key(key), {at.file, offset, length});
        break;
      case Kind::erase_batches:
        batches_.erase(batch_from(decode_batch_key(key)), batch_from(decode_batch_key(value)));
        break;
      default:
        return Error{Errc::wrong_version, "a frame has a change of a later version"};
    }
  }
  return {};
}

/// The first batch that begins at or after `first`.
FramedColumns::Batches::const_iterator FramedColumns::batch_from(LogIndex first) const {
  return std::ranges::lower_bound(batches_, first, {}, &Batch::first);
}

void FramedColumns::put_batch(LogIndex first, FramePlace place) {
  const auto at = batch_from(first);
  if (at != batches_.end() && at->first == first) {
    batches_[static_cast<std::size_t>(at - batches_.begin())].place = place;
  } else {
    batches_.insert(at, {first, place});
  }
}

Result<void> FramedColumns::scan(Column column, std::string_view key, From from,
                                 const Store::Visit& visit) const {
  const auto first_of = [&](const auto& all, auto at, bool is_exact) {
    return from == From::at_or_before && !is_exact && at != all.begin() ? std::prev(at) : at;
  };
  if (column == Column::node) {
    const auto found = values_.lower_bound(key);
    const bool is_exact = found != values_.end() && found->first == key;
    for (auto at = first_of(values_, found, is_exact); at != values_.end(); ++at) {
      if (!visit(at->first, at->second)) break;
    }
    return {};
  }
  const LogIndex first = decode_batch_key(key);
  const auto found = batch_from(first);
  const bool is_exact = found != batches_.end() && found->first == first;
  for (auto at = first_of(batches_, found, is_exact); at != batches_.end(); ++at) {
    const auto batch = files_.read(at->place);
    if (!batch) return batch.error();
    if (!visit(key::batch(at->first), *batch)) break;
  }
  return {};
}

Result<std::optional<std::string>> FramedColumns::get(Column column, std::string_view key) const {
  std::optional<std::string> value;
  auto scanned = scan(column, key, From::at_or_after, [&](auto name, auto found) {
    if (name == key) value = found;
    return false;
  });
  if (!scanned) return scanned.error();
  return value;
}

/// What a file that goes had erased or replaced lay in it or in those before.
void FramedColumns::reclaim(Column column, std::string_view end) {
  if (column != Column::log) return;
  batches_.erase(batches_.begin(), batch_from(decode_batch_key(end)));
  std::uint32_t needed = std::numeric_limits<std::uint32_t>::max();
  for (const Batch& batch : batches_) needed = std::min(needed, batch.place.file);
  files_.drop_before(needed);
}

}  // namespace vigie::storage
