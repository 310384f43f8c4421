// A table of records that has a digest, and can be written to a snapshot while it changes.
//
// Storage: a record is a Block, a decoded value, or both. Looking at a record decodes it and keeps
// the block; editing it drops the block. A table with a limit drops the values that were not used
// for longest, after it has built the blocks that they lack.
// Digest: the sum modulo 2^128 of the records' hashes, brought up to date on request, so a record
// that changes often, or leaves early, is hashed once or never.
// Snapshot: walk() writes the records in id order, a slice at a time. The first edit of a record
// that it has not reached sets the old block aside, so the slices are the state at begin_walk().
#pragma once

#include <absl/container/btree_map.h>

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/core/room/state/block.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "messages/types/base/assert.hpp"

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

/// table.cpp instantiates it for the room's records.
template <class Id, class Record>
class Table {
  struct Decoded {
    Decoded(const Id& key, Record&& value, const Bits128& known)
        : id(key), hash(known), record(std::move(value)) {}
    Id id;
    Bits128 hash;              ///< what it adds to digest_
    bool is_edited = false;    ///< since the last settle()
    bool is_unhashed = false;  ///< `hash` is of before an edit
    bool is_used = false;      ///< since evict_some() last considered it
    typename std::list<Decoded>::iterator self;
    Record record;
  };
  /// Has at least one of the two.
  struct Cell {
    Block block;
    Decoded* decoded = nullptr;
  };
  using Cells = absl::btree_map<Id, Cell>;

 public:
  /// What a loop over the table is shown: `for (const auto& [id, slot] : table.slots())`.
  struct Slot {
    const Record& record;
  };
  struct Item {
    Id first;
    Slot second;
  };
  class Iterator;
  class Slots;

  /// @param decoded_max How many records stay decoded between entries; 0: all.
  explicit Table(std::size_t decoded_max = 0);
  Table(Table&& other) noexcept;
  Table& operator=(Table&& other) noexcept;
  ~Table();

  /// The record stays where it is until the next settle().
  const Record* find(const Id& id) const;
  /// Decodes nothing.
  bool contains(const Id& id) const;
  std::size_t size() const { return cells_.size(); }
  std::size_t decoded_count() const { return decoded_.size(); }
  Slots slots() const { return Slots(*this); }

  /// The record, to be changed before the next settle(). Must exist.
  Record& edit(const Id& id);
  /// A new record. Must not exist.
  Record& insert(const Id& id, Record&& record);
  /// A record of a snapshot, with its bytes there and their hash. Only its block is kept if it
  /// `can_wait`, or if enough others are decoded. Must not exist.
  void load(const Id& id, Record&& record, std::string_view bytes, const Bits128& hash,
            bool can_wait = false);
  void erase(const Id& id);

  /// Ids edited or inserted since the last settle(), each once; erased ones may be among them.
  const std::vector<Id>& edited() const { return edited_; }
  /// Ends an entry: references to records are good no longer.
  void settle();
  /// Keeps only the block of a record, if it is still there. Right after settle() only.
  void evict(const Id& id);
  /// The record as it is now, sharing the table's memory. Must exist. Between entries only.
  Block block_of(const Id& id) const;

  /// Cost: linear in the records that were changed since it was last asked for.
  const Bits128& digest() const;
  /// The digest computed from nothing but the records: what digest() must equal.
  Bits128 recomputed_digest() const;

  void begin_walk();
  void end_walk();
  /// Appends length-prefixed records to `out` until it holds `bytes_max` or the walk is over.
  /// @return true when the walk is over.
  bool walk(std::string& out, std::size_t bytes_max);

 private:
  Decoded& adopt(const Id& id, Cell& cell, Record&& record, const Bits128& hash) const;
  Decoded*& recent_slot(const Id& id) const;
  Decoded* find_recent(const Id& id) const;
  /// Null if the record does not exist or is not decoded.
  Decoded* already_decoded(const Id& id) const;
  Decoded& use(const Id& id, Cell& cell) const;
  void drop(Cell& cell);
  void build_block(Cell& cell) const;
  void evict_cell(Cell& cell);
  void evict_some(std::size_t steps);
  void mark_edited(Decoded& decoded);
  void set_hash(Decoded& decoded, const Bits128& hash) const;
  bool is_unreached(const Id& id) const { return is_walking_ && (!reached_ || *reached_ < id); }
  void release_block(const Id& id, Cell& cell);

  // Looking at a record may decode it, and digest() hashes what it finds changed: neither changes
  // what the table holds.
  mutable Cells cells_;
  mutable std::list<Decoded> decoded_;  ///< the next to be evicted first
  mutable Bits128 digest_;
  mutable std::vector<Id> unhashed_;
  /// A direct-mapped cache before `cells_`: entries ask for the same few records many times.
  mutable std::vector<Decoded*> recent_;
  std::size_t decoded_max_ = 0;
  std::uint64_t layout_ = 0;  ///< counts insertions and removals, which move cells
  std::vector<Id> edited_;
  bool is_walking_ = false;
  std::optional<Id> reached_;
  std::map<Id, Block> before_images_;  ///< an empty block: the record did not exist
};

/// Stays valid while other records are inserted or erased. A record that is not decoded stays so,
/// and the reference to it ends with the iterator.
template <class Id, class Record>
class Table<Id, Record>::Iterator {
 public:
  using iterator_category = std::input_iterator_tag;
  using value_type = Item;
  using difference_type = std::ptrdiff_t;
  using reference = Item;
  struct pointer {
    Item item;
    const Item* operator->() const { return &item; }
  };

  /// The end.
  Iterator() = default;
  Item operator*() const;
  pointer operator->() const { return {**this}; }
  Iterator& operator++();
  Iterator operator++(int) {
    Iterator before = *this;
    ++*this;
    return before;
  }
  bool operator==(const Iterator& other) const { return id_ == other.id_; }

 private:
  friend class Slots;
  Iterator(const Table& table, typename Cells::const_iterator at);
  void move_to(typename Cells::const_iterator at);

  const Table* table_ = nullptr;
  std::optional<Id> id_;
  typename Cells::const_iterator at_;  ///< valid while layout_ is the table's
  std::uint64_t layout_ = 0;
  mutable std::shared_ptr<const Record> temporary_;
};

/// The records in id order.
template <class Id, class Record>
class Table<Id, Record>::Slots {
 public:
  explicit Slots(const Table& table) : table_(&table) {}
  Iterator begin() const;
  Iterator end() const { return {}; }
  Iterator lower_bound(const Id& id) const;
  std::size_t size() const { return table_->size(); }
  bool empty() const { return size() == 0; }

 private:
  const Table* table_;
};

}  // namespace vigie::room
