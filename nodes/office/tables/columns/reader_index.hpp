// Finds the reader that a roster names, by RPPS number or by name.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "messages/types/directory.hpp"
#include "nodes/office/tables/cells/table_row.hpp"

namespace vigie::tables {

class ReaderIndex {
 public:
  /// @param directory Must outlive this object, with the same people.
  explicit ReaderIndex(const Directory& directory);

  /// Those with that RPPS number or that exact name; else those with the same words in any order
  /// and case, without a title such as "Dr".
  std::vector<const Person*> matches(const std::string& name_or_rpps) const;
  /// A row with both must have a name that fits the number. Null: the row was refused.
  const Person* find(const TableRow& row) const;

 private:
  const Person* find_by_rpps(const TableRow& row, const std::string& rpps) const;

  std::multimap<std::string, const Person*> exact_, by_words_;
};

}  // namespace vigie::tables
