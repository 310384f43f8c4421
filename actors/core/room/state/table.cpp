#include "actors/core/room/state/table.hpp"

#include <cstdint>
#include <cstring>
#include <memory>
#include <string>
#include <utility>

#include "actors/core/room/state/memos.hpp"
#include "actors/core/room/state/records.hpp"
#include "actors/core/room/state/unmatched.hpp"

namespace vigie::room {
namespace {

template <class Record>
Record decoded_from(const Block& block) {
  Record record;
  const bool is_whole = from_canonical(block.bytes(), record);
  VIGIE_ASSERT(is_whole);
  return record;
}

/// Appends what `write` appends, after its length.
template <class Write>
void append_sized(std::string& out, const Write& write) {
  const std::size_t start = out.size();
  out.append(sizeof(std::uint32_t), '\0');
  write();
  const auto size = static_cast<std::uint32_t>(out.size() - start - sizeof(std::uint32_t));
  std::memcpy(out.data() + start, &size, sizeof size);
}

template <class Id>
constexpr bool is_number = FixedBytes<Id>::count > 0;
/// The tables with other keys are rarely used, and cache only their last record.
template <class Id>
constexpr std::size_t recent_count = is_number<Id> ? 2039 : 1;  // a prime spreads strided ids

}  // namespace

template <class Id, class Record>
Table<Id, Record>::Table(std::size_t decoded_max)
    : recent_(recent_count<Id>), decoded_max_(decoded_max) {}

template <class Id, class Record>
Table<Id, Record>::Table(Table&& other) noexcept : Table() {
  *this = std::move(other);
}

template <class Id, class Record>
Table<Id, Record>& Table<Id, Record>::operator=(Table&& other) noexcept {
  cells_.swap(other.cells_);
  decoded_.swap(other.decoded_);
  std::swap(digest_, other.digest_);
  unhashed_.swap(other.unhashed_);
  recent_.swap(other.recent_);
  std::swap(decoded_max_, other.decoded_max_);
  std::swap(layout_, other.layout_);
  edited_.swap(other.edited_);
  std::swap(is_walking_, other.is_walking_);
  reached_.swap(other.reached_);
  before_images_.swap(other.before_images_);
  return *this;
}

template <class Id, class Record>
Table<Id, Record>::~Table() = default;

template <class Id, class Record>
const Record* Table<Id, Record>::find(const Id& id) const {
  if (Decoded* recent = find_recent(id)) {
    recent->is_used = true;
    return &recent->record;
  }
  const auto at = cells_.find(id);
  return at == cells_.end() ? nullptr : &use(id, at->second).record;
}

template <class Id, class Record>
bool Table<Id, Record>::contains(const Id& id) const {
  return !cells_.empty() && !(cells_.rbegin()->first < id) && cells_.contains(id);
}

template <class Id, class Record>
Record& Table<Id, Record>::edit(const Id& id) {
  Decoded* const recent = find_recent(id);
  if (recent && recent->is_edited) return recent->record;
  // An unhashed record has no block. Its cell is needed only if a walk has yet to reach it.
  if (recent && recent->is_unhashed && !is_unreached(id)) {
    recent->is_used = true;
    mark_edited(*recent);
    return recent->record;
  }
  const auto at = cells_.find(id);
  VIGIE_ASSERT(at != cells_.end());
  Decoded& decoded = use(id, at->second);
  if (!decoded.is_edited) {
    release_block(id, at->second);
    mark_edited(decoded);
  }
  return decoded.record;
}

template <class Id, class Record>
Record& Table<Id, Record>::insert(const Id& id, Record&& record) {
  const auto [at, is_new] = cells_.try_emplace(id);
  VIGIE_ASSERT(is_new);
  ++layout_;
  if (is_unreached(id)) before_images_.try_emplace(id);
  mark_edited(adopt(id, at->second, std::move(record), {}));
  return use(id, at->second).record;
}

template <class Id, class Record>
void Table<Id, Record>::load(const Id& id, Record&& record, std::string_view bytes,
                             const Bits128& hash, bool can_wait) {
  const std::size_t before = size();
  Cell& cell = cells_.try_emplace(cells_.end(), id)->second;
  VIGIE_ASSERT(size() > before);
  ++layout_;
  digest_ = plus(digest_, hash);
  if (decoded_max_ > 0 && (can_wait || decoded_.size() >= decoded_max_)) {
    cell.block = Block(bytes, hash);
  } else {
    adopt(id, cell, std::move(record), hash);
  }
}

template <class Id, class Record>
void Table<Id, Record>::erase(const Id& id) {
  const auto at = cells_.find(id);
  VIGIE_ASSERT(at != cells_.end());
  Cell& cell = at->second;
  digest_ = minus(digest_, cell.decoded ? cell.decoded->hash : cell.block.hash());
  release_block(id, cell);
  if (cell.decoded) drop(cell);
  cells_.erase(at);
  ++layout_;
}

template <class Id, class Record>
void Table<Id, Record>::settle() {
  const std::size_t count = edited_.size();
  for (const Id& id : edited_) {
    if (Decoded* decoded = already_decoded(id)) decoded->is_edited = false;
  }
  edited_.clear();
  if (decoded_max_ > 0) evict_some(32 + 2 * count);
}

template <class Id, class Record>
void Table<Id, Record>::evict(const Id& id) {
  VIGIE_ASSERT(edited_.empty());
  const auto at = cells_.find(id);
  if (at != cells_.end() && at->second.decoded) evict_cell(at->second);
}

template <class Id, class Record>
Block Table<Id, Record>::block_of(const Id& id) const {
  const auto at = cells_.find(id);
  VIGIE_ASSERT(edited_.empty() && at != cells_.end());
  build_block(at->second);
  return at->second.block;
}

template <class Id, class Record>
const Bits128& Table<Id, Record>::digest() const {
  for (const Id& id : unhashed_) {
    Decoded* const decoded = already_decoded(id);
    if (!decoded || !decoded->is_unhashed) continue;
    set_hash(*decoded, hash_canonical(record_in_digest(decoded->record)));
  }
  unhashed_.clear();
  return digest_;
}

template <class Id, class Record>
Bits128 Table<Id, Record>::recomputed_digest() const {
  Bits128 sum;
  for (const auto& [id, cell] : cells_) {
    sum = plus(sum, cell.decoded ? hash_canonical(record_in_digest(cell.decoded->record))
                                 : hash_of(cell.block.bytes()));
  }
  return sum;
}

template <class Id, class Record>
void Table<Id, Record>::begin_walk() {
  VIGIE_ASSERT(edited_.empty());
  is_walking_ = true;
  reached_.reset();
  before_images_.clear();
}

template <class Id, class Record>
void Table<Id, Record>::end_walk() {
  is_walking_ = false;
  before_images_.clear();
}

template <class Id, class Record>
bool Table<Id, Record>::walk(std::string& out, std::size_t bytes_max) {
  auto live = reached_ ? cells_.upper_bound(*reached_) : cells_.begin();
  while (out.size() < bytes_max) {
    const auto saved = before_images_.begin();
    const bool has_saved = saved != before_images_.end();
    if (live == cells_.end() && !has_saved) return true;
    if (has_saved && (live == cells_.end() || saved->first <= live->first)) {
      if (live != cells_.end() && saved->first == live->first) ++live;
      reached_ = saved->first;
      if (saved->second) append_sized(out, [&] { saved->second.append_to(out); });
      before_images_.erase(saved);
    } else {
      const Cell& cell = live->second;
      append_sized(out, [&] {
        cell.block ? cell.block.append_to(out) : Writer(out).put(cell.decoded->record);
      });
      reached_ = (live++)->first;
    }
  }
  return false;
}

template <class Id, class Record>
auto Table<Id, Record>::adopt(const Id& id, Cell& cell, Record&& record, const Bits128& hash) const
    -> Decoded& {
  const auto at = decoded_.emplace(decoded_.end(), id, std::move(record), hash);
  at->self = at;
  cell.decoded = &*at;
  return *at;
}

template <class Id, class Record>
auto Table<Id, Record>::recent_slot(const Id& id) const -> Decoded*& {
  if constexpr (is_number<Id>) return recent_[id.value % recent_count<Id>];
  return recent_.front();
}

template <class Id, class Record>
auto Table<Id, Record>::find_recent(const Id& id) const -> Decoded* {
  Decoded* const recent = recent_slot(id);
  return recent && recent->id == id ? recent : nullptr;
}

template <class Id, class Record>
auto Table<Id, Record>::already_decoded(const Id& id) const -> Decoded* {
  if (Decoded* recent = find_recent(id)) return recent;
  const auto at = cells_.find(id);
  return at == cells_.end() ? nullptr : at->second.decoded;
}

template <class Id, class Record>
auto Table<Id, Record>::use(const Id& id, Cell& cell) const -> Decoded& {
  if (!cell.decoded) adopt(id, cell, decoded_from<Record>(cell.block), cell.block.hash());
  cell.decoded->is_used = true;
  recent_slot(id) = cell.decoded;
  return *cell.decoded;
}

template <class Id, class Record>
void Table<Id, Record>::drop(Cell& cell) {
  if (find_recent(cell.decoded->id)) recent_slot(cell.decoded->id) = nullptr;
  decoded_.erase(std::exchange(cell.decoded, nullptr)->self);
}

template <class Id, class Record>
void Table<Id, Record>::build_block(Cell& cell) const {
  if (cell.block) return;
  Writer writer;
  writer.put(cell.decoded->record);
  if (cell.decoded->is_unhashed) set_hash(*cell.decoded, hash_of(writer.bytes()));
  cell.block = Block(writer.bytes(), cell.decoded->hash);
}

template <class Id, class Record>
void Table<Id, Record>::evict_cell(Cell& cell) {
  build_block(cell);
  drop(cell);
}

/// A record that was used since its last turn goes to the back of the list instead.
template <class Id, class Record>
void Table<Id, Record>::evict_some(std::size_t steps) {
  for (; steps > 0 && decoded_.size() > decoded_max_; --steps) {
    if (std::exchange(decoded_.front().is_used, false)) {
      decoded_.splice(decoded_.end(), decoded_, decoded_.begin());
    } else {
      evict_cell(cells_.find(decoded_.front().id)->second);
    }
  }
}

template <class Id, class Record>
void Table<Id, Record>::mark_edited(Decoded& decoded) {
  decoded.is_edited = true;
  edited_.push_back(decoded.id);
  if (!std::exchange(decoded.is_unhashed, true)) unhashed_.push_back(decoded.id);
}

template <class Id, class Record>
void Table<Id, Record>::set_hash(Decoded& decoded, const Bits128& hash) const {
  digest_ = plus(minus(digest_, std::exchange(decoded.hash, hash)), hash);
  decoded.is_unhashed = false;
}

/// Before a record changes or leaves: its block goes to a walk that still needs it, or is freed.
template <class Id, class Record>
void Table<Id, Record>::release_block(const Id& id, Cell& cell) {
  Block block = std::exchange(cell.block, {});
  if (!is_unreached(id) || before_images_.contains(id)) return;
  if (!block) block = Block(canonical_bytes(cell.decoded->record), cell.decoded->hash);
  before_images_.emplace(id, std::move(block));
}

template <class Id, class Record>
Table<Id, Record>::Iterator::Iterator(const Table& table, typename Cells::const_iterator at)
    : table_(&table) {
  move_to(at);
}

template <class Id, class Record>
void Table<Id, Record>::Iterator::move_to(typename Cells::const_iterator at) {
  at_ = at;
  layout_ = table_->layout_;
  id_ = at == table_->cells_.cend() ? std::nullopt : std::optional(at->first);
}

template <class Id, class Record>
auto Table<Id, Record>::Iterator::operator*() const -> Item {
  const Cell& cell = layout_ == table_->layout_ ? at_->second : table_->cells_.at(*id_);
  if (cell.decoded) return {*id_, {cell.decoded->record}};
  temporary_ = std::make_shared<const Record>(decoded_from<Record>(cell.block));
  return {*id_, {*temporary_}};
}

template <class Id, class Record>
auto Table<Id, Record>::Iterator::operator++() -> Iterator& {
  const Cells& cells = table_->cells_;
  move_to(layout_ == table_->layout_ ? std::next(at_) : cells.upper_bound(*id_));
  return *this;
}

template <class Id, class Record>
auto Table<Id, Record>::Slots::begin() const -> Iterator {
  return {*table_, table_->cells_.cbegin()};
}

template <class Id, class Record>
auto Table<Id, Record>::Slots::lower_bound(const Id& id) const -> Iterator {
  return {*table_, std::as_const(table_->cells_).lower_bound(id)};
}

template class Table<ExamId, Exam>;
template class Table<SessionId, Session>;
template class Table<ExamId, OrderRecord>;
template class Table<ReportId, ParkedReport>;
template class Table<PublicKey, StoredAccount>;
template class Table<Bits128, Unmatched>;
template class Table<ExamId, ImportRecord>;
template class Table<PatientKey, Objection>;
template class Table<MemoKey, Memo>;
template class Table<Bits128, StoredLink>;

}  // namespace vigie::room
