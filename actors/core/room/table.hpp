// A table of records that can say its digest and be photographed while it changes.
//
// Digest: the sum modulo 2^128 of H(id, record), brought up to date when somebody asks: a record
// that changes often, or leaves before, is hashed once or never. Photograph: walk() hands out
// records in id order, a slice at a time; the first edit of a record that the walk has not reached
// yet keeps its old bytes, so that the slices together are the state at the moment of begin_walk().
// A table that says how many of its records are in use keeps the others packed.
#pragma once

#include <cstddef>
#include <deque>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "actors/core/room/canonical.hpp"
#include "actors/core/room/packed.hpp"
#include "messages/types/assert.hpp"

namespace vigie::room {

inline Bits128 plus(Bits128 a, Bits128 b) {
  Bits128 sum{a.high + b.high, a.low + b.low};
  if (sum.low < a.low) ++sum.high;
  return sum;
}
inline Bits128 minus(Bits128 a, Bits128 b) {
  Bits128 difference{a.high - b.high, a.low - b.low};
  if (a.low < b.low) --difference.high;
  return difference;
}

/// What of a record counts in digests: all of it, unless its type says otherwise by an overload.
template <class Record>
const Record& record_in_digest(const Record& record) {
  return record;
}

/// @param open_max How many records are in use at a time; those beyond that nobody has looked at
/// for longest are packed. 0: none is ever.
template <class Id, class Record, std::size_t open_max = 0>
class Table {
  static constexpr bool packs = open_max > 0;
  struct Cell {
    std::conditional_t<packs, Packed<Record>, Open<Record>> kept;
    Bits128 hash;              ///< what it adds to digest_
    bool is_edited = false;    ///< since the last settle()
    bool is_unhashed = false;  ///< `hash` is of before an edit
    bool is_used = false;      ///< looked at since it was last thought of packing it
    bool is_listed = false;    ///< in opened_
  };
  using Cells = std::map<Id, Cell>;

 public:
  /// What a loop over the table is shown: `for (const auto& [id, slot] : table.slots())`.
  struct Slot {
    const Record& record;
  };
  class Slots;

  /// The record stays where it is until the next settle().
  const Record* find(const Id& id) const {
    Cell* const cell = locate(id);
    return cell ? &use(id, *cell) : nullptr;
  }
  std::size_t size() const { return cells_.size(); }
  /// How many of them are not packed.
  std::size_t open_count() const { return packs ? open_ : size(); }
  Slots slots() const { return Slots(cells_); }

  /// The record, to be changed before the next settle(). Must exist.
  Record& edit(const Id& id) {
    Cell* const cell = locate(id);
    VIGIE_ASSERT(cell);
    if (!cell->is_edited) {
      keep_before_image(id, *cell);
      mark(id, *cell);
    }
    return use(id, *cell);
  }
  /// A new record. Must not exist.
  Record& insert(const Id& id, Record&& record) {
    const auto [at, is_fresh] = cells_.try_emplace(id, Cell{{std::move(record)}, {}});
    VIGIE_ASSERT(is_fresh);
    if (unreached(id)) before_images_.try_emplace(id, std::nullopt);
    mark(id, at->second);
    if constexpr (packs) note_open(id, at->second);
    return use(id, at->second);
  }
  /// A record of a photograph, with its bytes there. It is neither edited nor hashed again, and
  /// packed if it `can_wait` or enough others are in use. Must not exist.
  void load(const Id& id, Record&& record, std::string_view bytes, bool can_wait = false) {
    const std::size_t before = size();
    Cell& cell =
        cells_.try_emplace(cells_.end(), id, loaded(std::move(record), bytes, can_wait))->second;
    VIGIE_ASSERT(size() > before);
    digest_ = plus(digest_, cell.hash);
    if (packs && !cell.kept.is_packed()) note_open(id, cell);
  }
  void erase(const Id& id) {
    const auto at = cells_.find(id);
    VIGIE_ASSERT(at != cells_.end());
    keep_before_image(id, at->second);
    digest_ = minus(digest_, at->second.hash);
    if constexpr (packs) open_ -= at->second.kept.is_packed() ? 0 : 1;
    if (last_.cell == &at->second) last_.cell = nullptr;
    cells_.erase(at);
  }

  /// Ids edited or inserted since the last settle(), each once; erased ones may be among them.
  const std::vector<Id>& edited() const { return edited_; }
  /// Ends an entry: references to records are good no longer.
  void settle() {
    const std::size_t count = edited_.size();
    for (const Id& id : edited_) {
      if (Cell* const cell = locate(id)) cell->is_edited = false;
    }
    edited_.clear();
    if constexpr (packs) pack_some(32 + 2 * count);
  }

  /// Packs a record before its turn, if it is still there. Right after settle() only.
  void put_away(const Id& id) {
    VIGIE_ASSERT(edited_.empty());
    Cell* const cell = locate(id);
    if (cell && !cell->kept.is_packed()) pack(*cell);
  }

  /// Cost: linear in the records that were changed since it was last asked for.
  const Bits128& digest() const {
    for (const Id& id : unhashed_) {
      Cell* const cell = locate(id);
      if (cell && cell->is_unhashed) set_hash(*cell, hash(*cell));
    }
    unhashed_.clear();
    return digest_;
  }

  void begin_walk() {
    VIGIE_ASSERT(edited_.empty());
    is_walking_ = true;
    reached_.reset();
    before_images_.clear();
  }
  void end_walk() {
    is_walking_ = false;
    before_images_.clear();
  }
  /// Appends length-prefixed records to `out` until it holds `bytes_max` or the walk is over.
  /// @return true when the walk is over.
  bool walk(std::string& out, std::size_t bytes_max) {
    auto live = reached_ ? cells_.upper_bound(*reached_) : cells_.begin();
    while (out.size() < bytes_max) {
      const auto saved = before_images_.begin();
      const bool has_saved = saved != before_images_.end();
      if (live == cells_.end() && !has_saved) return true;
      if (has_saved && (live == cells_.end() || saved->first <= live->first)) {
        if (live != cells_.end() && saved->first == live->first) ++live;
        reached_ = saved->first;
        if (saved->second) append_block(out, *saved->second);
        before_images_.erase(saved);
      } else {
        reached_ = live->first;
        append_block(out, live->second.kept);
        ++live;
      }
    }
    return false;
  }

  /// The digest computed from nothing but the records: what digest() must equal.
  Bits128 recomputed_digest() const {
    Bits128 sum;
    for (const auto& [id, cell] : cells_) sum = plus(sum, hash(cell));
    return sum;
  }

 private:
  static void append_block(std::string& out, const std::string& bytes) {
    const auto size = static_cast<std::uint32_t>(bytes.size());
    out.append(reinterpret_cast<const char*>(&size), sizeof size).append(bytes);
  }
  template <class Kept>
  static void append_block(std::string& out, const Kept& kept) {
    if (kept.is_packed()) return append_block(out, kept.bytes());
    const std::size_t start = out.size();
    out.append(sizeof(std::uint32_t), '\0');
    Writer(out).put(kept.record());
    const auto size = static_cast<std::uint32_t>(out.size() - start - sizeof(std::uint32_t));
    std::memcpy(out.data() + start, &size, sizeof size);
  }

  Cell loaded(Record&& record, std::string_view bytes, bool can_wait) const {
    if constexpr (packs) {
      if (can_wait || open_ >= open_max) return {{bytes}, hash_of(bytes)};
    }
    return {{std::move(record)}, hash_of(bytes)};
  }
  static Bits128 hash(const Cell& cell) {
    return cell.kept.is_packed() ? hash_of(cell.kept.bytes())
                                 : hash_canonical(record_in_digest(cell.kept.record()));
  }
  void set_hash(Cell& cell, const Bits128& hash) const {
    digest_ = plus(minus(digest_, std::exchange(cell.hash, hash)), hash);
    cell.is_unhashed = false;
  }
  bool unreached(const Id& id) const { return is_walking_ && (!reached_ || *reached_ < id); }
  void keep_before_image(const Id& id, const Cell& cell) {
    if (!unreached(id) || before_images_.contains(id)) return;
    before_images_.emplace(
        id, cell.kept.is_packed() ? cell.kept.bytes() : canonical_bytes(cell.kept.record()));
  }
  void mark(const Id& id, Cell& cell) {
    cell.is_edited = true;
    edited_.push_back(id);
    if (!std::exchange(cell.is_unhashed, true)) unhashed_.push_back(id);
  }

  /// Who was looked for last. Who takes the table takes it along.
  struct Last {
    Last() = default;
    Last(Last&& other) noexcept : id(other.id), cell(std::exchange(other.cell, nullptr)) {}
    Last& operator=(Last&& other) noexcept {
      id = other.id;
      cell = std::exchange(other.cell, nullptr);
      return *this;
    }
    Id id{};
    Cell* cell = nullptr;
  };

  /// An entry is about few records, and asks for each many times.
  Cell* locate(const Id& id) const {
    if (last_.cell && last_.id == id) return last_.cell;
    const auto at = cells_.find(id);
    if (at == cells_.end()) return nullptr;
    last_.id = id;
    return last_.cell = &at->second;
  }
  Record& use(const Id& id, Cell& cell) const {
    if constexpr (packs) {
      cell.is_used = true;
      if (cell.kept.is_packed()) note_open(id, cell);
    }
    return cell.kept.open();
  }
  void note_open(const Id& id, Cell& cell) const {
    ++open_;
    if (!std::exchange(cell.is_listed, true)) opened_.push_back(id);
  }
  /// Looks at the records that were opened longest ago.
  void pack_some(std::size_t steps) {
    for (; steps > 0 && (open_ > open_max || opened_.size() > 2 * open_ + 64); --steps) {
      const Id id = opened_.front();
      opened_.pop_front();
      const auto at = cells_.find(id);
      if (at == cells_.end()) continue;
      Cell& cell = at->second;
      const bool was_used = std::exchange(cell.is_used, false);
      if (!cell.kept.is_packed() && !was_used && open_ > open_max) pack(cell);
      cell.is_listed = !cell.kept.is_packed();
      if (cell.is_listed) opened_.push_back(id);
    }
  }
  /// Its bytes are made once, for the digest too.
  void pack(Cell& cell) {
    Writer writer;
    writer.put(cell.kept.record());
    if (cell.is_unhashed) set_hash(cell, hash_of(writer.bytes()));
    cell.kept = {writer.bytes()};
    --open_;
  }

  // Looking at a record may unpack it, and digest() hashes what it finds changed: neither changes
  // what the table holds.
  mutable Cells cells_;
  mutable Bits128 digest_;
  mutable std::vector<Id> unhashed_;
  mutable std::deque<Id> opened_;
  mutable std::size_t open_ = 0;
  mutable Last last_;
  std::vector<Id> edited_;
  bool is_walking_ = false;
  std::optional<Id> reached_;
  std::map<Id, std::optional<std::string>> before_images_;
};

/// The records in id order. Does not unpack them for good: a loop's reference to a record ends with
/// the iterator.
template <class Id, class Record, std::size_t open_max>
class Table<Id, Record, open_max>::Slots {
 public:
  struct Item {
    Id first;
    Slot second;
  };
  class Iterator {
   public:
    using iterator_category = std::input_iterator_tag;
    using value_type = Item;
    using difference_type = std::ptrdiff_t;
    using reference = Item;
    struct pointer {
      Item item;
      const Item* operator->() const { return &item; }
    };

    Iterator() = default;
    explicit Iterator(typename Cells::const_iterator at) : at_(at) {}
    Item operator*() const {
      const auto& kept = at_->second.kept;
      if (!kept.is_packed()) return {at_->first, {kept.record()}};
      unpacked_ = std::make_shared<const Record>(kept.unpacked());
      return {at_->first, {*unpacked_}};
    }
    pointer operator->() const { return {**this}; }
    Iterator& operator++() {
      ++at_;
      return *this;
    }
    Iterator operator++(int) {
      Iterator before = *this;
      ++at_;
      return before;
    }
    bool operator==(const Iterator& o) const { return at_ == o.at_; }

   private:
    typename Cells::const_iterator at_;
    mutable std::shared_ptr<const Record> unpacked_;
  };

  explicit Slots(const Cells& cells) : cells_(&cells) {}
  Iterator begin() const { return Iterator(cells_->begin()); }
  Iterator end() const { return Iterator(cells_->end()); }
  Iterator lower_bound(const Id& id) const { return Iterator(cells_->lower_bound(id)); }
  std::size_t size() const { return cells_->size(); }
  bool empty() const { return cells_->empty(); }

 private:
  const Cells* cells_;
};

}  // namespace vigie::room
