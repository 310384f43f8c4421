// Finds the items of the directory by the names that people type.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/directory.hpp"
#include "nodes/office/tables/cells/table_row.hpp"

namespace vigie::tables {

/// The ids of one kind of item. An exact name comes before one that differs in case or accents.
class NameIndex {
 public:
  /// @param kind "centre", for messages.
  explicit NameIndex(Message kind) : kind_(std::move(kind)) {}

  /// The name that an export writes.
  void add(const std::string& name, std::uint32_t id);
  void add_synonym(std::string_view name, std::uint32_t id);

  const std::set<std::uint32_t>& matches(const std::string& name) const;
  /// Refuses the cell unless exactly one item has that name. 0: `name` is empty, or was refused.
  std::uint32_t find(const TableRow& row, Column column, const std::string& name) const;
  template <class Id>
  Id find(const TableRow& row, Column column) const {
    return Id{static_cast<typename Id::rep>(find(row, column, row.text(column)))};
  }

 private:
  Message kind_;
  std::map<std::string, std::set<std::uint32_t>> exact_, similar_;
};

/// By name, display name or three-letter code.
NameIndex centre_index(const Directory& directory);
/// By code, display name or FINESS number.
NameIndex hospital_index(const Directory& directory);

template <class Item>
NameIndex index_of(const std::vector<Item>& items, Message kind) {
  NameIndex index(std::move(kind));
  for (const Item& item : items) index.add(item.name, item.id.value);
  return index;
}

/// Empty for null.
template <class Item>
std::string name_or_nothing(const Item* item) {
  return item ? item->name : std::string();
}

using NameWords = std::vector<std::string>;

/// Of a person's name: folded and sorted, without titles such as "Dr".
NameWords name_words(std::string_view name);
/// Of a hospital's name: the same, without words such as "centre hospitalier de" or "CH".
NameWords place_words(std::string_view name);
/// Whether each word of `part` is one of `whole`, or an initial.
bool is_part_of_name(const NameWords& part, const NameWords& whole);
/// Initials and particles such as "de" do not count.
bool share_a_word(const NameWords& one, const NameWords& other);

/// person_label() of everybody, without its quadratic cost.
std::map<PersonId, std::string> person_labels(const Directory& directory);

}  // namespace vigie::tables
