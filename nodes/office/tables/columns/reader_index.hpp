// Finds readers by the names that rosters give them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "messages/types/directory.hpp"
#include "nodes/office/tables/cells/table_row.hpp"

namespace vigie::tables {

struct NamedReader {
  std::string name;
  std::vector<ClockHours> hours = {};  ///< as in "Dr Bouleau (20h-8h)"
};

class ReaderIndex {
 public:
  using Readers = std::vector<const Person*>;

  /// @param directory Must outlive this object, with the same people.
  explicit ReaderIndex(const Directory& directory);

  /// Those with that RPPS number or that exact name; else those with the same words in any order
  /// and case, without a title such as "Dr".
  Readers matches(const std::string& name_or_rpps) const;
  /// Failing those, all for whom a surname, with or without initials, or initials alone may stand.
  Readers meant_by(const std::string& name) const;
  /// At least one: the cell's text, or its parts between separators such as "/" and "et".
  std::vector<NamedReader> names_in(const sheets::Cell& cell) const;
  /// A row with a name and a number must have a name that fits it. Null: the row was refused.
  const Person* find(const TableRow& row) const;
  /// Whether a word of the text is a reader's surname.
  bool is_mentioned_in(const std::string& text) const;

 private:
  void add_short_forms(const Person& person);
  const Person* find_by_rpps(const TableRow& row, const std::string& rpps) const;
  std::string nearest_to(const std::string& name) const;

  Readers all_;
  std::map<std::string, Readers> exact_, by_words_, by_short_form_, by_initials_, by_word_;
  mutable std::map<std::string, std::string> nearest_;
};

}  // namespace vigie::tables
